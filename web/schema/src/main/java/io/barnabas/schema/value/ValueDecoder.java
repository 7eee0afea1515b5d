package io.barnabas.schema.value;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.EncodingException;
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

  /** Encodes other JSON as a value that decodes was encoded: with its header and message type. */
  byte[] replace(ByteBuffer original, JsonNode value, EncodingBudget budget)
      throws EncodingException;
}
