package io.barnabas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/**
 * Turns keys or values into bytes. A null stays null, and is never asked about.
 *
 * <pre>{@code
 * Serializer<UUID> ids = id -> id.toString().getBytes(UTF_8);
 * }</pre>
 */
@FunctionalInterface
public interface Serializer<T> {
  /**
   * The bytes; they are not changed any more. May be called by several threads at once.
   *
   * @throws ClientException if the value can't be written
   */
  byte[] serialize(T value);

  /** For text, in UTF-8. */
  static Serializer<String> string() {
    return text -> text.getBytes(UTF_8);
  }

  /** For bytes as they are. */
  static Serializer<byte[]> bytes() {
    return bytes -> bytes;
  }

  /** For what is left of a buffer. */
  static Serializer<ByteBuffer> buffers() {
    return buffer -> {
      byte[] bytes = new byte[buffer.remaining()];
      buffer.duplicate().get(bytes);
      return bytes;
    };
  }
}
