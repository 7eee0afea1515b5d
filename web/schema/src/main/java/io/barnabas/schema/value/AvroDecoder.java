package io.barnabas.schema.value;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import io.barnabas.schema.avro.AvroParser;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.SchemaJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Reads values by an Avro schema, with or without the number of a registry before them. */
public final class AvroDecoder implements ValueDecoder {
  private static final JsonFactory JSON = new JsonFactory();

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
        new AvroJson(decoder, out).write(schema);
      }
      if (!decoder.isEnd()) {
        throw new IOException("there is more in it than the schema has");
      }
      return json.toByteArray();
    } catch (RuntimeException | StackOverflowError e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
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
