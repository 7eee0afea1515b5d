package io.barnabas.schema.encode;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.barnabas.schema.AvroSchema;
import io.barnabas.schema.JsonSchema;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.protobuf.MessageIndexes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.io.EncoderFactory;

/** Encodes JSON values with one schema. Thread-safe. */
public final class PayloadEncoder {
  private final ParsedSchema schema;
  private final AvroWriter.Source source;
  private final Map<String, Descriptor> messages;

  public PayloadEncoder(ParsedSchema schema) {
    this(schema, false);
  }

  /** With {@code isForProxy}, Avro may also be written as Confluent's REST Proxy takes it. */
  public PayloadEncoder(ParsedSchema schema, boolean isForProxy) {
    this.schema = schema;
    this.source = isForProxy ? AvroWriter.Source.PROXY : AvroWriter.Source.CONSOLE;
    this.messages =
        schema instanceof ProtobufSchema it ? messagesOf(List.of(it.descriptor())) : Map.of();
  }

  /** The message types of files and their imports, by full name. */
  public static Map<String, Descriptor> messagesOf(Collection<FileDescriptor> roots) {
    Map<String, Descriptor> messages = new HashMap<>();
    Set<FileDescriptor> seen = new HashSet<>(roots);
    Deque<FileDescriptor> files = new ArrayDeque<>(seen);
    Deque<Descriptor> types = new ArrayDeque<>();
    while (!files.isEmpty()) {
      FileDescriptor file = files.remove();
      file.getDependencies().stream().filter(seen::add).forEach(files::add);
      types.addAll(file.getMessageTypes());
    }
    while (!types.isEmpty()) {
      Descriptor type = types.remove();
      messages.put(type.getFullName(), type);
      types.addAll(type.getNestedTypes());
    }
    return messages;
  }

  /**
   * Returns the bytes that follow the schema id on the wire. For Protobuf, uses the message type
   * that {@code @type} or the fields name, or else the file's first one.
   */
  public byte[] encode(JsonNode value, EncodingBudget budget) throws EncodingException {
    return switch (schema) {
      case AvroSchema avro -> encode(avro.avro(), value, budget, source);
      case ProtobufSchema protobuf -> {
        Descriptor type = typeOf(protobuf.descriptor(), value, budget);
        yield ByteString.copyFrom(MessageIndexes.of(type, protobuf.file()).bytes())
            .concat(ByteString.copyFrom(encode(type, messages, value, budget)))
            .toByteArray();
      }
      case JsonSchema json -> validated(json, value);
    };
  }

  /** Encodes a value as the console shows it. */
  public static byte[] encode(Schema schema, JsonNode value, EncodingBudget budget)
      throws EncodingException {
    return encode(schema, value, budget, AvroWriter.Source.CONSOLE);
  }

  private static byte[] encode(
      Schema schema, JsonNode value, EncodingBudget budget, AvroWriter.Source source)
      throws EncodingException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      new AvroWriter(EncoderFactory.get().directBinaryEncoder(out, null), budget, source)
          .write(schema, value, 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  /** Encodes a message without indexes. The value may name its type in {@code @type}. */
  public static byte[] encode(
      Descriptor type, Map<String, Descriptor> messages, JsonNode value, EncodingBudget budget)
      throws EncodingException {
    boolean isNamed = value.path(WellKnownTypes.TYPE).asText().equals(type.getFullName());
    return new ProtobufReader(messages, budget)
        .read(type, isNamed ? WellKnownTypes.contentOfAny(type, value) : value, 0)
        .toByteArray();
  }

  private Descriptor typeOf(FileDescriptor file, JsonNode value, EncodingBudget budget)
      throws EncodingException {
    Descriptor named = messages.get(value.path(WellKnownTypes.TYPE).asText());
    if (named != null && named.getFile().equals(file) && !MessageIndexes.isMapEntry(named)) {
      return named;
    }
    if (file.getMessageTypes().isEmpty()) {
      throw new EncodingException("the schema has no message");
    }
    return typeWith(file, value.propertyStream().map(Map.Entry::getKey).toList(), budget);
  }

  /** Whether JSON with these fields is encoded as this type, even without {@code @type}. */
  public static boolean isImpliedBy(Descriptor type, List<String> fields) {
    try {
      return typeWith(type.getFile(), fields, new EncodingBudget(Long.MAX_VALUE)).equals(type);
    } catch (EncodingException _) {
      return false;
    }
  }

  /** The file's first message, unless that lacks a field and exactly one other has them all. */
  private static Descriptor typeWith(
      FileDescriptor file, List<String> fields, EncodingBudget budget) throws EncodingException {
    Descriptor first = file.getMessageTypes().getFirst();
    budget.countSearch(first.toProto().getFieldCount());
    if (fields.stream().allMatch(it -> first.findFieldByName(it) != null)
        || hasJsonNames(first, fields)) {
      return first;
    }
    List<Descriptor> fitting = new ArrayList<>();
    Deque<Descriptor> types = new ArrayDeque<>(file.getMessageTypes());
    while (!types.isEmpty()) {
      Descriptor type = types.remove();
      budget.count(1);
      types.addAll(MessageIndexes.withoutMapEntries(type));
      if (fields.stream().allMatch(it -> type.findFieldByName(it) != null)) {
        fitting.add(type);
      }
    }
    return fitting.size() == 1 ? fitting.getFirst() : first;
  }

  private static boolean hasJsonNames(Descriptor type, List<String> fields) {
    Set<String> names = new HashSet<>();
    type.getFields().forEach(it -> names.addAll(List.of(it.getName(), it.getJsonName())));
    return names.containsAll(fields);
  }

  private static byte[] validated(JsonSchema schema, JsonNode value) throws EncodingException {
    List<String> violations = schema.violations(value);
    if (!violations.isEmpty()) {
      throw new EncodingException(violations.getFirst());
    }
    return Scalars.unicode(value.toString()).getBytes(UTF_8);
  }

  /** Prefixes the result of {@link #encode} with magic byte 0 and the 4-byte schema id. */
  public static byte[] framed(int id, byte[] encoded) {
    return ByteBuffer.allocate(1 + Integer.BYTES + encoded.length)
        .put((byte) 0)
        .putInt(id)
        .put(encoded)
        .array();
  }
}
