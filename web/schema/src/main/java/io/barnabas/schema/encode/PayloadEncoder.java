package io.barnabas.schema.encode;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.barnabas.schema.AvroSchema;
import io.barnabas.schema.JsonSchema;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.io.EncoderFactory;

/** Encodes JSON values with one schema. Thread-safe. */
public final class PayloadEncoder {
  /** Protobuf's message indexes for the first message of a file. */
  private static final int FIRST_MESSAGE = 0;

  private final ParsedSchema schema;
  private final boolean skipsFurtherFields;
  private final Map<String, Descriptor> messages = new HashMap<>();

  public PayloadEncoder(ParsedSchema schema) {
    this(schema, false);
  }

  /** With {@code skipsFurtherFields}, an Avro record may have more fields than its schema. */
  public PayloadEncoder(ParsedSchema schema, boolean skipsFurtherFields) {
    this.schema = schema;
    this.skipsFurtherFields = skipsFurtherFields;
    if (schema instanceof ProtobufSchema protobuf) {
      collectMessages(protobuf.descriptor());
    }
  }

  private void collectMessages(FileDescriptor root) {
    Set<FileDescriptor> seen = new HashSet<>(Set.of(root));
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
  }

  /**
   * Returns the bytes that follow the schema id on the wire. For Protobuf, uses the file's first
   * message type.
   */
  public byte[] encode(JsonNode value, EncodingBudget budget) throws EncodingException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      switch (schema) {
        case AvroSchema avro ->
            new AvroWriter(
                    EncoderFactory.get().directBinaryEncoder(out, null),
                    budget,
                    false,
                    skipsFurtherFields)
                .write(avro.avro(), value, 0);
        case ProtobufSchema protobuf -> {
          out.write(FIRST_MESSAGE);
          new ProtobufReader(messages, budget).read(firstOf(protobuf), value, 0).writeTo(out);
        }
        case JsonSchema json -> out.write(validated(json, value));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  private static Descriptor firstOf(ProtobufSchema schema) throws EncodingException {
    return schema.descriptor().getMessageTypes().stream()
        .findFirst()
        .orElseThrow(() -> new EncodingException("the schema has no message"));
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
