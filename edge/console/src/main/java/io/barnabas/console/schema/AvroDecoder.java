package io.barnabas.console.schema;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Reads values by an Avro schema, with or without the number of a registry before them. */
final class AvroDecoder implements ValueDecoder {

  private final Schema schema;

  /**
   * Reads the schema, as an {@code .avsc} file has it.
   *
   * @throws IOException if it is none
   */
  AvroDecoder(String schema) throws IOException {
    try {
      this.schema = new Schema.Parser().parse(schema);
    } catch (AvroRuntimeException e) {
      throw new IOException("this is no Avro schema: " + e.getMessage(), e);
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

  private byte[] read(ByteBuffer value) throws IOException {
    byte[] bytes = new byte[value.remaining()];
    value.duplicate().get(bytes);
    BinaryDecoder decoder = DecoderFactory.get().binaryDecoder(bytes, null);
    try {
      new AvroSizeCheck(DecoderFactory.get().binaryDecoder(bytes, null), new DecodedSize())
          .walk(schema, 0);
      Object datum = new GenericDatumReader<>(schema).read(null, decoder);
      if (!decoder.isEnd()) {
        throw new IOException("there is more in it than the schema has");
      }
      return GenericData.get().toString(datum).getBytes(StandardCharsets.UTF_8);
    } catch (RuntimeException | StackOverflowError e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
  }
}
