package io.barnabas.schema.value;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.schema.avro.AvroParser;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.EncodingException;
import io.barnabas.schema.encode.PayloadEncoder;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.SchemaJson;
import io.barnabas.schema.limit.ValueTooLargeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Reads values by an Avro schema, with or without the number of a registry before them. */
public final class AvroDecoder implements ValueDecoder {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_PLAIN_SCALE = 100;

  private final Schema schema;

  public AvroDecoder(Schema schema) {
    this.schema = schema;
  }

  /**
   * Reads the schema, as an {@code .avsc} file has it.
   *
   * @throws IOException if it is none
   */
  public AvroDecoder(String schema) throws IOException {
    try {
      // Printing drops comments, which Avro's parser refuses at the end of a text.
      String json = SchemaJson.readWithDoubles(schema).toString();
      this.schema = AvroParser.parse(json, Map.of(), false).schema();
    } catch (InvalidSchemaException e) {
      String reason =
          String.valueOf(e.getMessage())
              .replaceFirst("^Invalid Avro schema: ", "")
              .replaceFirst("^Invalid JSON", "it is not valid JSON");
      throw new IOException("this is not an Avro schema: " + reason, e);
    }
  }

  @Override
  public byte[] jsonOf(ByteBuffer value) throws IOException {
    if (Framing.isOn(value)) {
      try {
        return read(Framing.without(value));
      } catch (IOException framed) {
        // A value may begin with a zero of its own.
        try {
          return read(value);
        } catch (IOException bare) {
          throw framed instanceof ValueTooLargeException ? framed : bare;
        }
      }
    }
    return read(value);
  }

  @Override
  public byte[] replace(ByteBuffer original, JsonNode value, EncodingBudget budget)
      throws EncodingException {
    ByteBuffer body = original;
    try {
      if (Framing.isOn(original)) {
        var _ = read(Framing.without(original));
        body = Framing.without(original);
      }
    } catch (IOException _) {
      // The zero is the value's own.
    }
    return Framing.replace(original, body, PayloadEncoder.encode(schema, value, budget));
  }

  /** As {@link #jsonOf}, of a value that is known to have no registry's header. */
  public byte[] read(ByteBuffer value) throws IOException {
    byte[] bytes = new byte[value.remaining()];
    value.duplicate().get(bytes);
    BinaryDecoder decoder = DecoderFactory.get().binaryDecoder(bytes, null);
    try {
      new AvroSizeCheck(DecoderFactory.get().binaryDecoder(bytes, null), new DecodedSize())
          .walk(schema, 0);
      ByteArrayOutputStream json = new ByteArrayOutputStream();
      try (JsonGenerator out = JSON.createGenerator(json).setPrettyPrinter(new Spaced())) {
        JSON.writeTree(new PlainDecimals(out), new AvroJson(decoder).read(schema));
      }
      if (!decoder.isEnd()) {
        throw new IOException("there is more in it than the schema has");
      }
      return json.toByteArray();
    } catch (RuntimeException | StackOverflowError e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Writes 0.0000001, not 1E-7. */
  private static final class PlainDecimals extends JsonGeneratorDelegate {
    PlainDecimals(JsonGenerator out) {
      super(out, false);
    }

    @Override
    public void writeNumber(BigDecimal number) throws IOException {
      boolean isPlain = number.scale() >= 0 && number.scale() <= MAX_PLAIN_SCALE;
      writeNumber(isPlain ? number.toPlainString() : number.toString());
    }
  }

  /** One line, spaced as Avro's own tools write it. */
  private static final class Spaced extends MinimalPrettyPrinter {
    private static final long serialVersionUID = 1;

    @Override
    public void writeObjectFieldValueSeparator(JsonGenerator out) throws IOException {
      out.writeRaw(": ");
    }

    @Override
    public void writeObjectEntrySeparator(JsonGenerator out) throws IOException {
      out.writeRaw(", ");
    }

    @Override
    public void writeArrayValueSeparator(JsonGenerator out) throws IOException {
      out.writeRaw(", ");
    }
  }
}
