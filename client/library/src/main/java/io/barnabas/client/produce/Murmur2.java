package io.barnabas.client.produce;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The 32-bit MurmurHash2 of Austin Appleby, with the seed that Kafka's clients use, so that a key
 * goes to the same partition whichever client sends it.
 *
 * <p>Internal: applications have no use for it.
 */
public final class Murmur2 {
  private static final int SEED = 0x9747b28c;
  private static final int MIX = 0x5bd1e995;
  private static final int ROTATION = 24;
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private Murmur2() {}

  /** The partition that a key goes to. */
  public static int partition(byte[] key, int partitions) {
    return (hash(key) & Integer.MAX_VALUE) % partitions;
  }

  static int hash(byte[] key) {
    int hash = SEED ^ key.length;
    int at = 0;
    for (; key.length - at >= Integer.BYTES; at += Integer.BYTES) {
      int word = (int) WORDS.get(key, at) * MIX;
      word = (word ^ (word >>> ROTATION)) * MIX;
      hash = (hash * MIX) ^ word;
    }
    if (at < key.length) {
      hash = (hash ^ tail(key, at)) * MIX;
    }
    hash = (hash ^ (hash >>> 13)) * MIX;
    return hash ^ (hash >>> 15);
  }

  private static int tail(byte[] key, int from) {
    int tail = 0;
    for (int at = from; at < key.length; at++) {
      tail |= (key[at] & 0xff) << (Byte.SIZE * (at - from));
    }
    return tail;
  }
}
