package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.record.RecordBatchBuilder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the batches of one partition in order on their way to the leader. After a failure it sends
 * nothing new: it waits until no batch is under way, and then sends all again that are not
 * acknowledged. One shard.
 */
final class PartitionLine {
  private final PartitionQueue queue;
  private final ArrayDeque<Outstanding> unacknowledged = new ArrayDeque<>();
  private @Nullable ProducerIdentity identity;
  private @Nullable ClientException lastFailure;
  private int nextSequence;
  private int underWay;
  private long sentBatches;
  private boolean isRepeating;
  private boolean isKnownToLeader;
  private long notBeforeNs = Long.MIN_VALUE;

  /** A batch that has been sent, at least once. */
  static final class Outstanding {
    private final Batch batch;
    private long number;
    private boolean isUnderWay;
    private int failures;

    private Outstanding(Batch batch, long number) {
      this.number = number;
      this.batch = batch;
    }

    /** Counts a failure of its own, and says how many there were. */
    int countFailure() {
      return ++failures;
    }

    Batch batch() {
      return batch;
    }
  }

  PartitionLine(PartitionQueue queue) {
    this.queue = queue;
  }

  PartitionQueue queue() {
    return queue;
  }

  TopicPartition partition() {
    return queue.partition();
  }

  /** Null while it has none, or needs another. */
  @Nullable ProducerIdentity identity() {
    return identity;
  }

  /** Whether nothing is left to do. */
  boolean isIdle() {
    return unacknowledged.isEmpty() && queue.size() == 0;
  }

  /** Whether a batch that has failed waits to be sent again. */
  boolean hasToRepeat() {
    return unacknowledged.size() > underWay;
  }

  /**
   * Whether something may be sent now. A leader takes any sequence number from a producer it does
   * not know. So the first batch goes alone, or the second could be written in its place.
   */
  boolean maySend(long nowNs) {
    return nowNs >= notBeforeNs
        && (underWay == 0 || (isKnownToLeader && !isRepeating))
        && !isFarAhead();
  }

  /**
   * Leaders recognize the last five batches only, so the oldest without an answer has to stay among
   * them. The limit of requests does not see to that: it may hang at an old leader while a new one
   * takes more.
   */
  private boolean isFarAhead() {
    Outstanding oldest = unacknowledged.peek();
    return oldest != null
        && !ProducerIdentity.NONE.equals(identity)
        && nextNumber() - oldest.number >= ProducerConfig.MOST_IN_FLIGHT;
  }

  private long nextNumber() {
    return hasToRepeat() ? waitingToRepeat().getFirst().number : sentBatches;
  }

  /** Puts the halves of a batch in its place; they are sent like batches that failed. */
  void split(Outstanding whole, Supplier<RecordBatchBuilder> builders) {
    if (!unacknowledged.contains(whole)) {
      return;
    }
    repeat(whole);
    List<Outstanding> before = List.copyOf(unacknowledged);
    unacknowledged.clear();
    for (Outstanding one : before) {
      if (one == whole) {
        List<Batch> halves = whole.batch.split(builders);
        unacknowledged.add(new Outstanding(halves.getFirst(), whole.number));
        unacknowledged.add(new Outstanding(halves.getLast(), whole.number + 1));
      } else {
        one.number += one.number > whole.number ? 1 : 0;
        unacknowledged.add(one);
      }
    }
    sentBatches++;
  }

  long notBeforeNs() {
    return notBeforeNs;
  }

  /** Whether there is nothing under way that an old identity could still be written with. */
  boolean mayChangeIdentity() {
    return underWay == 0;
  }

  /** Numbers the batches from 0 on for another identity, those that were sent too. */
  void identify(ProducerIdentity next) {
    identity = next;
    isKnownToLeader = next.isNone();
    nextSequence = 0;
    unacknowledged.forEach(outstanding -> assign(outstanding.batch));
  }

  private void assign(Batch batch) {
    ProducerIdentity mine = identity;
    if (mine != null && !mine.isNone()) {
      batch.assign(mine, nextSequence);
      nextSequence = (nextSequence + batch.recordCount()) & Integer.MAX_VALUE;
    }
  }

  /** The next batch to send, in order; null if there is none. */
  @Nullable Outstanding next() {
    isRepeating = false;
    for (Outstanding outstanding : unacknowledged) {
      if (!outstanding.isUnderWay) {
        return sent(outstanding);
      }
    }
    Batch batch;
    synchronized (queue) {
      batch = queue.take();
    }
    if (batch == null) {
      return null;
    }
    assign(batch);
    Outstanding outstanding = new Outstanding(batch, sentBatches++);
    unacknowledged.add(outstanding);
    return sent(outstanding);
  }

  private Outstanding sent(Outstanding outstanding) {
    outstanding.isUnderWay = true;
    underWay++;
    return outstanding;
  }

  /** The leader has the batch. */
  void acknowledge(Outstanding outstanding) {
    isKnownToLeader = true;
    lastFailure = null;
    remove(outstanding);
  }

  /** The batch is done with: written, or given up. */
  void remove(Outstanding outstanding) {
    if (unacknowledged.remove(outstanding) && outstanding.isUnderWay) {
      underWay--;
    }
  }

  /** The batch is to be sent again, and all that come after it behind it. */
  void repeat(Outstanding outstanding) {
    if (unacknowledged.contains(outstanding)) {
      outstanding.isUnderWay = false;
      underWay--;
      isRepeating = true;
    }
  }

  void backOff(long untilNs, ClientException failure) {
    notBeforeNs = untilNs;
    lastFailure = failure;
  }

  /** The latest retriable error since the last acknowledgement. */
  Optional<ClientException> lastFailure() {
    return Optional.ofNullable(lastFailure);
  }

  boolean isFirst(Outstanding outstanding) {
    return unacknowledged.peek() == outstanding;
  }

  /** The cluster does not know the identity, or lacks something of it: another one is needed. */
  void loseIdentity() {
    identity = null;
  }

  /** Those that have been sent and are not under way now. */
  List<Outstanding> waitingToRepeat() {
    return hasToRepeat()
        ? unacknowledged.stream().filter(one -> !one.isUnderWay).toList()
        : List.of();
  }

  /** Takes out all batches; what is under way is no concern any more. */
  List<Batch> dropAll() {
    List<Batch> all = new ArrayList<>();
    unacknowledged.forEach(one -> all.add(one.batch));
    unacknowledged.clear();
    underWay = 0;
    all.addAll(dropUnsent());
    return all;
  }

  /** Takes out those that were never sent. */
  List<Batch> dropUnsent() {
    synchronized (queue) {
      List<Batch> unsent = queue.all();
      unsent.forEach(ignored -> queue.take());
      return unsent;
    }
  }

  /** All batches, sent or not. */
  List<Batch> all() {
    List<Batch> all = new ArrayList<>();
    unacknowledged.forEach(one -> all.add(one.batch));
    synchronized (queue) {
      all.addAll(queue.all());
    }
    return all;
  }
}
