package io.barnabas.objectstore;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The blocking counterpart of {@link ObjectStore}, with the same semantics. Implementations must be
 * thread-safe, and may assume valid keys. The caller adds the request and the URL to a failure's
 * message.
 */
public interface Bucket {
  /** Returns false if the key exists and {@code overwrites} is false. */
  boolean put(String key, ByteBuffer content, boolean overwrites) throws IOException;

  ByteBuffer get(String key, int maxBytes) throws IOException;

  ByteBuffer getRange(String key, long position, int sizeBytes, byte[] into) throws IOException;

  List<ObjectStore.Entry> list(String prefix, String after, int limit) throws IOException;

  void delete(String key) throws IOException;

  /** Unlike the other methods, must not block. */
  default Optional<String> trouble() {
    return Optional.empty();
  }

  default void close() {}

  static ObjectStoreException missing() {
    return new ObjectStoreException(Reason.MISSING, "no such object");
  }

  static ObjectStoreException tooLarge(int maxBytes) {
    return new ObjectStoreException(
        Reason.CORRUPT, "the object has more than " + maxBytes + " bytes");
  }

  static ObjectStoreException tooShort() {
    return new ObjectStoreException(
        Reason.CORRUPT, "the object is shorter than the requested range");
  }
}
