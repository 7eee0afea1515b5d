package io.barnabas.schema.value;

import java.nio.ByteBuffer;

/** What Confluent's serializers write before a value: a zero, and the number of its schema. */
public final class Framing {
  private static final int HEADER_BYTES = 5;

  private Framing() {}

  static boolean isOn(ByteBuffer value) {
    return value.remaining() >= HEADER_BYTES && value.get(value.position()) == 0;
  }

  static ByteBuffer without(ByteBuffer value) {
    return value.slice(value.position() + HEADER_BYTES, value.remaining() - HEADER_BYTES);
  }

  /** Returns what precedes the body in the whole, followed by another body. */
  public static byte[] replace(ByteBuffer whole, ByteBuffer body, byte[] other) {
    int kept = whole.remaining() - body.remaining();
    return ByteBuffer.allocate(kept + other.length)
        .put(whole.slice(whole.position(), kept))
        .put(other)
        .array();
  }
}
