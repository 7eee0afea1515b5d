package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.StateBatch;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a share partition's dead letters, and only then archives their records. A failed dead
 * letter is retried indefinitely, without blocking the others.
 */
final class DeadLetterRelay {
  private static final Logger log = LoggerFactory.getLogger(DeadLetterRelay.class);
  private static final int MAX_LETTERS = 500;
  private static final int READ_BYTES = 256 << 10;
  private static final Backoff RETRY = new Backoff(100, 5_000);
  private static final long WARNING_INTERVAL_MS = 60_000;
  private static final Set<ErrorCode> OF_ONE_RECORD =
      Set.of(
          ErrorCode.MESSAGE_TOO_LARGE,
          ErrorCode.RECORD_LIST_TOO_LARGE,
          ErrorCode.INVALID_RECORD,
          ErrorCode.CORRUPT_MESSAGE);

  private final ShareWorld world;
  private final SharePartitionKey key;
  private final Supplier<ShareSettings> currentSettings;
  private final ShareLog source;
  private final RecordWindow window;
  private final ShareCounters counters;
  private final Runnable onChange;
  private final Tasks tasks;
  private final Task relay;
  private int failures;
  private long failedOffset = -1;
  private long nextWarningMs = Long.MIN_VALUE;

  /**
   * Cycles through the window, so that a dead letter that always fails is not always tried first.
   */
  private long cursor;

  DeadLetterRelay(
      ShareWorld world,
      CoordinatorCalls calls,
      Supplier<ShareSettings> currentSettings,
      WindowAdmission intake,
      ShareCounters counters,
      Runnable onChange) {
    this.world = world;
    this.key = calls.key();
    this.currentSettings = currentSettings;
    this.source = intake.log();
    this.window = intake.window();
    this.counters = counters;
    this.onChange = onChange;
    this.tasks = calls.tasks();
    relay = tasks.loop("dead letters", RETRY, this::sendNext);
  }

  /** Whether a letter has failed and is still not written. */
  boolean isBlocked() {
    Span failed = window.spans().at(failedOffset);
    return failed != null && failed.isArchiving();
  }

  void run() {
    if (!relay.isActive()) {
      relay.runNow();
    }
  }

  private CompletionStage<Long> sendNext() {
    ShareSettings settings = currentSettings.get();
    if (settings.retriesForever()) {
      releaseHeld();
    }
    List<DeadLetterBatch.Letter> letters = lettersFrom(cursor, settings);
    if (letters.isEmpty() && cursor > 0) {
      cursor = 0;
      letters = lettersFrom(0, settings);
    }
    // After a failure, send one dead letter at a time, in case the batch was too large.
    return letters.isEmpty()
        ? CompletableFuture.completedStage(Task.IDLE)
        : send(failures > 0 ? letters.subList(0, 1) : letters, settings);
  }

  /** Redelivers the records whose dead-letter topic was unset before they reached it. */
  private void releaseHeld() {
    List<Span> held =
        window.spans().all().stream().filter(it -> it.state() == Span.State.ARCHIVING).toList();
    held.forEach(span -> window.release(span, 0));
    if (!held.isEmpty()) {
      world.shard().execute(onChange);
    }
  }

  private List<DeadLetterBatch.Letter> lettersFrom(long from, ShareSettings settings) {
    List<DeadLetterBatch.Letter> letters = new ArrayList<>();
    for (Span span : window.spans().from(from)) {
      if (span.isArchiving() && window.isStored(span)) {
        boolean isRejected =
            span.state() == Span.State.REJECTED || span.deliveryCount() < settings.deliveryLimit();
        for (long at = Math.max(from, span.first());
            at <= span.last() && letters.size() < MAX_LETTERS;
            at++) {
          letters.add(new DeadLetterBatch.Letter(at, span.deliveryCount(), isRejected));
        }
      }
    }
    return letters;
  }

  private CompletionStage<Long> send(List<DeadLetterBatch.Letter> letters, ShareSettings settings) {
    ShareSettings.DeadLetters target = settings.deadLetters();
    CompletionStage<Integer> written =
        target == null
            ? CompletableFuture.completedStage(letters.size())
            : build(letters, target).thenCompose(batch -> append(batch, target));
    CompletableFuture<Integer> inOwnTurn = new CompletableFuture<>();
    Stages.whenDone(
        written, (_, _) -> world.shard().execute(() -> Stages.forward(written, inOwnTurn)));
    return inOwnTurn
        .whenComplete((count, failure) -> onOutcome(letters, count, failure))
        .thenApply(_ -> 0L);
  }

  private void onOutcome(
      List<DeadLetterBatch.Letter> letters, Integer count, @Nullable Throwable failure) {
    if (tasks.isClosed()) {
      return;
    }
    if (failure == null) {
      onWritten(letters.subList(0, count));
    } else {
      onFailure(letters.getFirst().offset(), Stages.causeOf(failure));
    }
  }

  private CompletionStage<DeadLetterBatch> build(
      List<DeadLetterBatch.Letter> letters, ShareSettings.DeadLetters target) {
    Shard shard = world.shard();
    int maxRecordBytes =
        Math.clamp(shard.budget().largestItem(ResourceBudget.Share.DECOMPRESSION), 1, 1 << 28);
    var origin =
        new DeadLetterBatch.Origin(key, source.topic(), shard.clock().wallMs(), maxRecordBytes);
    DeadLetterBatch batch = new DeadLetterBatch(origin, letters);
    long first = letters.getFirst().offset();
    long copiedFrom = target.copiesRecord() ? source.startOffset() : Long.MAX_VALUE;
    if (first >= copiedFrom && first >= source.endOffset(false)) {
      // A new leader's high watermark may lag, and an empty read would be mistaken for a deleted
      // record.
      return CompletableFuture.failedStage(
          new RefusedException(
              ErrorCode.OFFSET_NOT_AVAILABLE, "the high watermark has not passed it yet"));
    }
    return first < copiedFrom
        ? CompletableFuture.completedStage(batch)
            .thenApply(it -> it.withoutRecordsBelow(copiedFrom))
        : source.read(first, READ_BYTES, false).thenApply(slice -> batch.copying(slice.batches()));
  }

  private CompletionStage<Integer> append(DeadLetterBatch batch, ShareSettings.DeadLetters target) {
    counters.add(ShareCounters.Event.DEAD_LETTER_REQUEST, 1);
    int count = batch.count();
    return world
        .deadLetters()
        .append(target.topic(), key.partition(), batch.build())
        .thenApply(
            _ -> {
              counters.add(ShareCounters.Event.DEAD_LETTER_WRITTEN, count);
              return count;
            });
  }

  private void onWritten(List<DeadLetterBatch.Letter> letters) {
    for (DeadLetterBatch.Letter letter : letters) {
      for (Span span : window.spans().within(letter.offset(), letter.offset())) {
        window.finish(span, StateBatch.ARCHIVED);
      }
    }
    cursor = letters.getLast().offset() + 1;
    failures = 0;
    onChange.run();
  }

  private void onFailure(long offset, Throwable cause) {
    counters.add(ShareCounters.Event.DEAD_LETTER_FAILURE, 1);
    // Don't report the first failures, which may just be a leader change in the dead-letter topic.
    if (failures >= 2 && !isBlocked()) {
      failedOffset = offset;
    }
    if (failures >= 2 && window.nowMs() >= nextWarningMs) {
      nextWarningMs = window.nowMs() + WARNING_INTERVAL_MS;
      log.warn(
          "Share group {} can't write the dead letter of {}-{} at offset {}, and holds the record: {}",
          key.groupId(),
          source.topic(),
          key.partition(),
          offset,
          cause.getMessage());
    }
    // Skip ahead only for an error specific to this record. Otherwise keep the dead letters in
    // order.
    boolean isItsOwnFault =
        failures > 0 && cause instanceof RefusedException it && OF_ONE_RECORD.contains(it.error());
    cursor = isItsOwnFault ? offset + 1 : offset;
    failures++;
  }
}
