package io.barnabas.record;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletionStage;

/**
 * A further check of one produced batch, such as schema validation. It sees the records during the
 * log's own validation, so the batch is decompressed only once. Called on the partition's shard.
 */
@Internal
public interface BatchRule {
  /** Starts an attempt to append. A batch that had to wait is checked again. */
  void begin();

  /** Notes what is wrong with a record, for {@link #decide}. */
  void check(int index, RecordScanner record);

  /**
   * Called just before the append, and so never for the retry of a batch that is stored already.
   *
   * @throws RefusedException to refuse the batch, or {@link Undecided}
   */
  void decide();

  /** The rule has to look something up first. */
  final class Undecided extends RefusedException {
    private static final long serialVersionUID = 1L;
    private final transient CompletionStage<?> ready;

    /**
     * @param ready completes on any thread; its failure refuses the batch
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
