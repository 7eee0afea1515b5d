package io.barnabas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/**
 * Makes keys or values of bytes. A null stays null, and is never asked about.
 *
 * <pre>{@code
 * Deserializer<Integer> numbers = ByteBuffer::getInt;
 * }</pre>
 */
@FunctionalInterface
public interface Deserializer<T> {
  /**
   * The value in the buffer, from its position to its limit. The buffer is used again for the next
   * one; a slice of it may be kept, and must not be written to.
   *
   * @throws ClientException if the bytes are none of these values
   */
  T deserialize(ByteBuffer bytes);

  /** For text in UTF-8. */
  static Deserializer<String> string() {
    return bytes ->
        bytes.hasArray()
            ? new String(
                bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining(), UTF_8)
            : UTF_8.decode(bytes).toString();
  }

  /** For bytes that are not copied. */
  static Deserializer<ByteBuffer> buffers() {
    return ByteBuffer::slice;
  }

  /** For bytes as they are. */
  static Deserializer<byte[]> bytes() {
    return bytes -> {
      byte[] copy = new byte[bytes.remaining()];
      bytes.get(copy);
      return copy;
    };
  }
}
