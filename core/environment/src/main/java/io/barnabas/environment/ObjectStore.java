package io.barnabas.environment;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A bucket, below the configured prefix. Keys are ASCII names separated by slashes. An object is
 * written whole and durably, and reads and lists see every write that has completed.
 *
 * <p>Any thread may call, and no call blocks. A stage completes on any thread. It fails with an
 * {@link ObjectStoreException}, at the latest after the store's timeout without progress. A write
 * or deletion that failed may still take effect, also later. Callers bound how much they ask for at
 * a time, and retry.
 */
@Internal
public interface ObjectStore extends AutoCloseable {
  /** The most entries of one listing. */
  int MAX_LISTED = 1000;

  /** Writes the remaining bytes, which the caller must not change afterwards. */
  CompletionStage<Void> put(String key, ByteBuffer content);

  /**
   * Writes unless the key exists. False may also mean that a repeated attempt of this call met its
   * own object.
   */
  CompletionStage<Boolean> putIfAbsent(String key, ByteBuffer content);

  /** Reads a whole object into the heap; one above the limit is {@code CORRUPT}. */
  CompletionStage<ByteBuffer> get(String key, int maxBytes);

  /** Reads a range into the heap; an object that ends before it does is {@code CORRUPT}. */
  CompletionStage<ByteBuffer> getRange(String key, long position, int sizeBytes);

  /**
   * Reads a range into the start of an array, or into a new one. After a failure the array may
   * still be written to.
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

  /** Succeeds also where there is no such object. */
  CompletionStage<Void> delete(String key);

  /** What is wrong although requests succeed, for the operator. */
  default Optional<String> trouble() {
    return Optional.empty();
  }

  /** Fails what is under way, without waiting for the store. */
  @Override
  void close();

  /** An object; the time is by the store's clock. */
  record Entry(String key, long sizeBytes, long modifiedMs) {}
}
