package io.barnabas.log.compaction;

import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Hashes keys to 16 bytes, and buffers the hashes with their offsets. The hash is MD5, as in Kafka,
 * but each cleaning draws a salt, so that a client can't prepare two keys that collide.
 */
final class KeyHashes {
  static final int CAPACITY = 1024;

  private static final int LONGS = 3;

  private final MessageDigest digest = md5();
  private final byte[] salt;
  private final ByteBuffer hash = ByteBuffer.allocate(2 * Long.BYTES);
  private final long[] entries = new long[CAPACITY * LONGS];
  private int size;

  KeyHashes(long saltHigh, long saltLow) {
    salt = ByteBuffer.allocate(2 * Long.BYTES).putLong(saltHigh).putLong(saltLow).array();
  }

  private static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java has MD5", e);
    }
  }

  /** The hash of a record's key, valid until the next key is hashed. */
  ByteBuffer hash(RecordScanner record) {
    // A malformed batch may have left a part of a key behind.
    digest.reset();
    digest.update(salt);
    record.copyKey(digest::update);
    try {
      digest.digest(hash.array(), 0, hash.capacity());
    } catch (DigestException e) {
      throw new IllegalStateException("MD5 has 16 bytes", e);
    }
    return hash;
  }

  void add(RecordScanner record) {
    hash(record);
    add(hash.getLong(0), hash.getLong(Long.BYTES), record.offset());
  }

  void add(long high, long low, long offset) {
    int at = size++ * LONGS;
    entries[at] = high;
    entries[at + 1] = low;
    entries[at + 2] = offset;
  }

  int size() {
    return size;
  }

  boolean isFull() {
    return size == CAPACITY;
  }

  void clear() {
    size = 0;
  }

  long high(int index) {
    return entries[index * LONGS];
  }

  long low(int index) {
    return entries[index * LONGS + 1];
  }

  long offset(int index) {
    return entries[index * LONGS + 2];
  }
}
