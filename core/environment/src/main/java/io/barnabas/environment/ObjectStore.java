package io.barnabas.environment;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The objects of a bucket under the configured prefix. Keys are ASCII names separated by slashes.
 * Writes are atomic and durable, and reads and listings see every completed write.
 *
 * <p>Thread-safe and non-blocking. Stages complete on any thread, and fail with an {@link
 * ObjectStoreException}. A request that makes no progress fails within the store's timeout. A
 * failed write or deletion may still take effect, even later. Callers limit their own concurrency
 * and do their own retries.
 */
public interface ObjectStore extends AutoCloseable {
  /** The maximum number of entries in one listing. */
  int MAX_LISTED = 1000;

  /** Writes the remaining bytes, which the caller must not change afterwards. */
  CompletionStage<Void> put(String key, ByteBuffer content);

  /**
   * Writes the object unless the key exists. The result can also be false if an internal retry
   * found the object that this same call had written.
   */
  CompletionStage<Boolean> putIfAbsent(String key, ByteBuffer content);

  /** Reads a whole object into the heap. Fails with {@code CORRUPT} if it exceeds the limit. */
  CompletionStage<ByteBuffer> get(String key, int maxBytes);

  /** Reads a range into the heap. Fails with {@code CORRUPT} if the object is too short. */
  CompletionStage<ByteBuffer> getRange(String key, long position, int sizeBytes);

  /**
   * Reads a range into the start of {@code into}, or into a new array if that is null. The store
   * may still write to the array after a failure.
   */
  default CompletionStage<ByteBuffer> getRange(
      String key, long position, int sizeBytes, byte @Nullable [] into) {
    return getRange(key, position, sizeBytes)
        .thenApply(bytes -> into == null ? bytes : ByteBuffer.wrap(into).put(bytes).flip());
  }

  /**
   * Lists keys in ascending order. Fewer than {@code limit} means that there are no more.
   *
   * @param after only greater keys are listed; empty for the first page
   */
  CompletionStage<List<Entry>> list(String prefix, String after, int limit);

  /** Deletes an object. Succeeds even if the object does not exist. */
  CompletionStage<Void> delete(String key);

  /** Describes, for the operator, a problem that does not make requests fail. */
  default Optional<String> trouble() {
    return Optional.empty();
  }

  /** Fails the requests in flight, without waiting for the store. */
  @Override
  void close();

  /** A listed object. The modification time comes from the store's clock. */
  record Entry(String key, long sizeBytes, long modifiedMs) {}
}
