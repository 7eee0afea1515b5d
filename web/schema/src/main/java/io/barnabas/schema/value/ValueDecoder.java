package io.barnabas.schema.value;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Turns values into JSON that people can read. Any thread. */
public interface ValueDecoder {
  /**
   * The value as JSON.
   *
   * @throws IOException if the value has another form; the message says in what
   */
  byte[] jsonOf(ByteBuffer value) throws IOException;
}
