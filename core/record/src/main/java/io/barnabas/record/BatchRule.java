package io.barnabas.record;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/**
 * A further check of one produced batch, such as schema validation. It sees the records during the
 * log's own validation, so the batch is decompressed only once. Called on the partition's shard.
 */
public interface BatchRule {
  /** Starts an attempt to append. A batch that had to wait is checked again. */
  void begin();

  /** Precedes the records of a batch. */
  default void onBatch(RecordBatch batch) {}

  /** Returns what the log stores for a valid batch. It must span the same offsets. */
  default ByteBuffer stored(ByteBuffer batch) {
    return batch;
  }

  /** Checks a record, and remembers any violation for {@link #decide}. */
  void check(int index, RecordScanner record);

  /**
   * Accepts or rejects the batch just before the append. Not called for a duplicate of a stored
   * batch.
   *
   * @throws RefusedException to reject the batch, or {@link Undecided} to defer the decision
   */
  void decide();

  /** Thrown when the rule needs an asynchronous lookup before it can decide. */
  final class Undecided extends RefusedException {
    private static final long serialVersionUID = 1L;
    private final transient CompletionStage<?> ready;

    /**
     * @param ready may complete on any thread; if it fails, the batch is rejected
     */
    public Undecided(CompletionStage<?> ready) {
      super(ErrorCode.REQUEST_TIMED_OUT, "the batch is still being checked");
      this.ready = ready;
    }

    public CompletionStage<?> ready() {
      return ready;
    }
  }
}
