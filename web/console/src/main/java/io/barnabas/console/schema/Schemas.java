package io.barnabas.console.schema;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import io.barnabas.console.registry.ShownRegistry;
import io.barnabas.console.registry.SubjectEncoder;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.console.web.Request;
import io.barnabas.environment.real.FileRules;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.observability.status.Permit;
import io.barnabas.schema.value.AvroDecoder;
import io.barnabas.schema.value.ProtobufDecoder;
import io.barnabas.schema.value.ValueDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Knows by which schema the values of a topic are read, and keeps that in a file. Any thread. */
public final class Schemas {
  private final Path file;
  private final SavedFormats formats;
  private final TopicIds ids;
  private final Function<String, Optional<String>> idOf;
  private final Optional<ShownRegistry> registry;
  private final Map<String, ValueDecoder> decoders = new ConcurrentHashMap<>();
  private @Nullable Map<String, TopicSchema> schemas;

  /**
   * Uses the choices that are kept in a file.
   *
   * @param idOf gives a topic's id; empty if there is no such topic, or it has no id
   */
  public Schemas(
      Path file, Optional<ShownRegistry> registry, Function<String, Optional<String>> idOf) {
    this.idOf = idOf;
    this.ids = new TopicIds(Path.of(file + ".ids"));
    this.file = file;
    this.registry = registry;
    this.formats = new SavedFormats(Path.of(file + ".formats"));
  }

  /**
   * A topic's schema.
   *
   * @param file its name, as a person knows it
   * @param message which one of a Protobuf schema's, empty for its only one
   * @param base64 the file
   */
  public record TopicSchema(String file, String message, String base64) {
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern SKIPPED = Pattern.compile("\\s+|//[^\\r\\n]*|(?s)/\\*.*?\\*/");
    private static final Pattern PROTO_MESSAGE = Pattern.compile("\\bmessage\\s+\\w+\\s*\\{");

    public TopicSchema {
      BadRequestException.require(base64, "base64");
      message = Objects.requireNonNullElse(message, "");
    }

    private ValueDecoder decoder() throws IOException {
      byte[] schema = bytes();
      // A descriptor set comes first, because its binary length prefix may look like JSON.
      String text = ProtoText.isDescriptorSet(schema) ? "" : storedText(schema);
      return !text.isEmpty() && isAvro(text)
          ? new AvroDecoder(text)
          : new ProtobufDecoder(schema, message);
    }

    /** Releases before 0.8.0 also stored Avro files in Latin-1, and in UTF-16 without a mark. */
    private String storedText(byte[] schema) {
      try {
        return UserText.decode(schema, file, UserText.Comments.JAVA);
      } catch (UserTextException _) {
        return new String(
            schema,
            schema[0] == 0
                ? UTF_16BE
                : schema.length > 1 && schema[1] == 0 ? UTF_16LE : ISO_8859_1);
      }
    }

    private byte[] bytes() throws IOException {
      byte[] schema;
      try {
        schema = Base64.getDecoder().decode(base64);
      } catch (IllegalArgumentException e) {
        throw new IOException("the schema is not in Base64", e);
      }
      if (schema.length > MAX_BYTES) {
        throw new IOException("a schema has at most " + MAX_BYTES + " bytes");
      }
      return schema;
    }

    /** Both formats allow Java's comments. The file's name decides only what looks like neither. */
    private boolean isAvro(String text) {
      int at = 0;
      for (Matcher skipped = SKIPPED.matcher(text);
          skipped.region(at, text.length()).lookingAt(); ) {
        at = skipped.end();
      }
      String code = text.substring(at);
      return code.matches("(?s)[{\\[\"].*")
          || (String.valueOf(file).endsWith(".avsc") && !PROTO_MESSAGE.matcher(code).find());
    }

    /** The same, with a descriptor set in the place of {@code .proto} text. */
    private TopicSchema compiled() throws IOException {
      byte[] schema = bytes();
      if (ProtoText.isDescriptorSet(schema)) {
        return this;
      }
      String text = UserText.decode(schema, file, UserText.Comments.JAVA);
      if (isAvro(text)) {
        return this;
      }
      ProtoText proto = ProtoText.parse(text);
      return new TopicSchema(
          file, proto.message(message), Base64.getEncoder().encodeToString(proto.descriptorSet()));
    }
  }

  private synchronized Map<String, TopicSchema> schemas() throws IOException {
    Map<String, TopicSchema> known = schemas;
    if (known == null) {
      known = new TreeMap<>();
      if (Files.exists(file)) {
        known.putAll(Json.read(Files.readAllBytes(file), Kept.class).topics());
      }
      schemas = known;
    }
    return known;
  }

  /** The console's folder. */
  public Path folder() {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }

  /** What is in the file. */
  record Kept(Map<String, TopicSchema> topics) {}

  /** Forgets the schema and the formats that were chosen for an earlier topic of this name. */
  private void forgetIfRecreated(String topic) {
    try {
      Optional<String> id =
          schemaOf(topic) != null || formats.has(topic) ? idOf.apply(topic) : Optional.empty();
      if (id.isPresent()) {
        forgetUnless(topic, id.get());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private synchronized void forgetUnless(String topic, String id) throws IOException {
    if (ids.isOther(topic, id)) {
      store(topic, null);
      formats.forget(topic);
    }
    ids.put(topic, id, it -> Objects.requireNonNull(schemas).containsKey(it) || formats.has(it));
  }

  private synchronized @Nullable TopicSchema schemaOf(String topic) throws IOException {
    return schemas().get(topic);
  }

  /** The name of the schema's file, empty if the topic has none. */
  public String nameOf(String topic) throws IOException {
    forgetIfRecreated(topic);
    TopicSchema schema = schemaOf(topic);
    return schema == null ? "" : schema.file();
  }

  /** What reads the values of a topic; null for a topic without schema. */
  public synchronized @Nullable ValueDecoder of(String topic) {
    try {
      ValueDecoder known = decoders.get(topic);
      TopicSchema schema = schemas().get(topic);
      if (known == null && schema != null) {
        known = schema.decoder();
        decoders.put(topic, known);
      }
      return known;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What writes the keys and values of a topic for one request. */
  public Encoding encoding(String topic, Request request, Encoding.Sample recent)
      throws IOException {
    return new Encoding(
        registry.map(it -> new SubjectEncoder(it, request.permit())),
        topic,
        nameOf(topic),
        decodingOf(topic, request),
        recent);
  }

  public Formats savedFormats(String topic, String user) {
    forgetIfRecreated(topic);
    return formats.saved(topic, user);
  }

  public void saveFormats(String topic, Request request) throws IOException {
    changing(topic, () -> formats.save(topic, request));
  }

  private interface Change {
    void make() throws IOException;
  }

  private void changing(String topic, Change change) throws IOException {
    Optional<String> id = idOf.apply(topic);
    synchronized (this) {
      var _ = schemas();
      if (id.isPresent()) {
        forgetUnless(topic, id.get());
      }
      change.make();
    }
  }

  /** As {@link #decoding}, in the formats that the request chooses. */
  public Decoding decodingOf(String topic, Request request) {
    return decoding(topic, request.permit()).in(formats.of(topic, request));
  }

  /** What reads the keys and values of a topic for one request. */
  public Decoding decoding(String topic, Permit permit) {
    forgetIfRecreated(topic);
    return registry
        .map(it -> new Decoding(of(topic), it.lookups(permit), it.lookups(permit), Formats.AUTO))
        .orElseGet(() -> Decoding.by(of(topic)));
  }

  /**
   * From now on reads a topic by another schema.
   *
   * @param schema null for none
   * @throws BadRequestException if it can't be used
   */
  public void set(String topic, @Nullable TopicSchema schema) throws IOException {
    changing(topic, () -> store(topic, schema));
  }

  private void store(String topic, @Nullable TopicSchema schema) throws IOException {
    Map<String, TopicSchema> changed = new TreeMap<>(schemas());
    decoders.remove(topic);
    if (schema == null) {
      changed.remove(topic);
    } else {
      try {
        TopicSchema compiled = schema.compiled();
        decoders.put(topic, compiled.decoder());
        changed.put(topic, compiled);
      } catch (IOException e) {
        throw new BadRequestException(String.valueOf(e.getMessage()));
      }
    }
    replace(file, new Kept(changed));
    schemas = changed;
  }

  static void replace(Path file, Object content) throws IOException {
    Path written = file.resolveSibling(file.getFileName() + ".new");
    Files.write(written, Json.bytes(content));
    FileRules.replace(written, file);
  }
}
