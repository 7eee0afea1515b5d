package io.barnabas.log.producer;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.LogException;
import io.barnabas.log.Verification;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.TransactionMarker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the idempotent producers of a log and their open transactions, by which duplicates and
 * gaps are found, and what readers of committed records may see (KIP-98). To be used on the shard
 * that owns the log.
 */
public final class ProducerStates {
  /** A verification with its key and its node in the map. */
  private static final int VERIFICATION_BYTES = 96;

  private final ProducerTable byId = new ProducerTable();
  private final ProducersAtElections atElections = new ProducersAtElections();
  private final OpenTransactions transactions = new OpenTransactions();

  /** Of each producer whose next transaction the coordinator is being asked about. */
  private final Map<Long, Verification> verifications = new HashMap<>();

  private long maxHeapBytes = Long.MAX_VALUE;

  /** Unpacked by the check of a batch, for its append. Null once {@link #byId} has changed. */
  private @Nullable ProducerState checked;

  /** How many producers are remembered. */
  public int count() {
    return byId.size();
  }

  /** About what they take of the heap. */
  public long heapBytes() {
    return byId.heapBytes() + (long) verifications.size() * VERIFICATION_BYTES;
  }

  /**
   * From this size on, clients' new producers are refused. None is forgotten to make room, and
   * replication and recovery take all that a leader accepted.
   */
  public void limitTo(long heapBytes) {
    maxHeapBytes = heapBytes;
  }

  /** Frees the states that were kept at leader changes, which {@link #heapBytes} does not count. */
  public void forgetElections() {
    atElections.clear();
  }

  /** The producers as they are now, for any one thread. */
  public ProducerTable frozen() {
    return new ProducerTable(byId);
  }

  /** All producers that are remembered, ordered by id. */
  public List<ActiveProducer> activeProducers() {
    return byId.stream().map(ProducerState::describe).toList();
  }

  /** One producer, if it is remembered. */
  public Optional<ActiveProducer> activeProducer(long producerId) {
    return Optional.ofNullable(byId.get(producerId)).map(ProducerState::describe);
  }

  /** The first offset of the oldest unstable transaction, {@link Long#MAX_VALUE} if none is. */
  public long firstUnstableOffset() {
    return transactions.firstUnstableOffset();
  }

  /** All below an offset is committed, the markers of transactions too. */
  public void settle(long highWatermark) {
    transactions.settle(highWatermark);
  }

  /**
   * Checks a batch of a client before it is appended.
   *
   * @param verification shows that the coordinator knows of the transaction which the batch begins,
   *     null if it was not asked
   * @return the batch that it repeats, null if it is new
   * @throws LogException.InvalidProducerEpoch if the producer has a newer epoch by now
   * @throws LogException.UnverifiedTransaction if the coordinator is to be asked first
   * @throws LogException.OutOfOrderSequence if its sequence numbers leave a gap
   * @throws LogException.InvalidTransactionState if it does not belong to the open transaction
   */
  public @Nullable ProducerBatch check(
      RecordBatch batch, @Nullable Verification verification, long nowMs) {
    ProducerState state = byId.get(batch.producerId());
    ProducerBatch duplicate = state == null ? null : findDuplicate(state, batch);
    if (duplicate != null) {
      return duplicate;
    }
    if (state == null
        && heapBytes() >= maxHeapBytes
        && batch.producerId() != RecordBatch.REGISTRY_PRODUCER_ID
        && !verifications.containsKey(batch.producerId())) {
      throw new LogException.TooManyProducers(count());
    }
    if (state != null) {
      state.checkEpoch(batch.producerEpoch());
    }
    if (batch.isTransactional() && !isInTransaction(state, batch.producerEpoch())) {
      checkVerified(batch, verification, nowMs);
    }
    if (state != null) {
      state.checkContinues(batch);
    }
    checked = state;
    return null;
  }

  private @Nullable ProducerBatch findDuplicate(ProducerState state, RecordBatch batch) {
    ProducerBatch duplicate = state.findDuplicate(batch);
    return duplicate == null && state.isOutOfOrder(batch)
        ? atElections.findDuplicate(batch)
        : duplicate;
  }

  private static boolean isInTransaction(@Nullable ProducerState state, short epoch) {
    return state != null && state.isInTransaction() && state.epoch() == epoch;
  }

  private void checkVerified(RecordBatch batch, @Nullable Verification shown, long nowMs) {
    Verification known = verifications.get(batch.producerId());
    if (known == null || !known.isOf(batch)) {
      known = new Verification(batch, nowMs);
      verifications.put(batch.producerId(), known);
    }
    if (known != shown) {
      known.join(batch);
      throw new LogException.UnverifiedTransaction(known);
    }
    if (!known.isFirst(batch)) {
      throw new LogException.OutOfOrderSequence(
          "Producer %d begins a transaction with sequence number %d, and not with the lowest"
              .formatted(batch.producerId(), batch.baseSequence()));
    }
  }

  /**
   * Checks what a coordinator writes in a producer's name.
   *
   * @throws LogException.InvalidProducerEpoch if the producer has a newer epoch by now
   */
  public void checkEpoch(RecordBatch batch) {
    ProducerState state = byId.get(batch.producerId());
    if (state != null) {
      state.checkEpoch(batch.producerEpoch());
    }
  }

  /**
   * Checks that the end of a transaction does not come too late.
   *
   * @throws LogException.InvalidProducerEpoch if the producer has gone on since
   * @throws LogException.CoordinatorFenced if another coordinator has taken over since
   */
  public void check(TransactionMarker marker) {
    ProducerState state = byId.get(marker.producerId());
    if (state != null) {
      state.check(marker);
    }
  }

  /**
   * Notes a batch that is appended; those without a producer id leave no trace.
   *
   * @param batch all of it if it is a control batch, else its header
   * @return the transaction that it ends, if that was aborted
   */
  public @Nullable AbortedTransaction update(RecordBatch batch) {
    if (!batch.hasProducerId()) {
      return null;
    }
    if (batch.isControl() && batch.producerId() == RecordBatch.RESET_PRODUCER_ID) {
      checked = null;
      byId.removeIf(ProducerStates::mayForget);
      atElections.clear();
      return null;
    }
    atElections.beforeAppend(batch, byId);
    if (batch.isControl()) {
      EndTransactionMarker marker = EndTransactionMarker.in(batch);
      return marker == null ? null : end(batch, marker);
    }
    ProducerState state = stateOf(batch);
    state.add(
        batch.producerEpoch(),
        new ProducerBatch(
            batch.lastSequence(),
            batch.lastOffset(),
            batch.lastOffsetDelta(),
            batch.maxTimestamp()));
    if (batch.isTransactional() && !state.isInTransaction()) {
      state.beginTransaction(batch.baseOffset());
      transactions.begin(batch.baseOffset());
      verifications.remove(batch.producerId());
    }
    byId.put(state);
    return null;
  }

  private ProducerState stateOf(RecordBatch batch) {
    ProducerState known =
        checked != null && checked.producerId() == batch.producerId()
            ? checked
            : byId.get(batch.producerId());
    checked = null;
    return known != null
        ? known
        : new ProducerState(batch.producerId(), batch.producerEpoch(), batch.maxTimestamp());
  }

  /** A marker that ends nothing tells the producer's epoch all the same. */
  private @Nullable AbortedTransaction end(RecordBatch batch, EndTransactionMarker marker) {
    ProducerState state = stateOf(batch);
    long firstOffset = state.transactionStart();
    boolean endsSomething = state.isInTransaction();
    state.endTransaction(batch.producerEpoch(), marker.coordinatorEpoch(), batch.maxTimestamp());
    byId.put(state);
    verifications.remove(batch.producerId());
    if (!endsSomething) {
      return null;
    }
    long lastStableOffset = transactions.end(firstOffset, batch.baseOffset());
    return marker.committed()
        ? null
        : new AbortedTransaction(
            batch.producerId(), firstOffset, batch.baseOffset(), lastStableOffset);
  }

  /** Takes an entry of a snapshot; one of a known producer adds its batch. */
  void restore(ProducerState state) {
    ProducerState known = byId.get(state.producerId());
    if (known != null) {
      state.batches().forEach(batch -> known.add(state.epoch(), batch));
    }
    checked = null;
    byId.put(known != null ? known : state);
    if (state.isInTransaction()) {
      transactions.begin(state.transactionStart());
    }
  }

  /**
   * Forgets producers that were last heard of before a time, but for those in a transaction and the
   * schema registry.
   */
  public void expire(long beforeMs) {
    checked = null;
    byId.removeIf(s -> s.lastTimestampMs() < beforeMs && mayForget(s));
    atElections.expire(beforeMs);
    verifications.values().removeIf(pending -> pending.askedMs() < beforeMs);
  }

  private static boolean mayForget(ProducerState state) {
    return !state.isInTransaction() && state.producerId() != RecordBatch.REGISTRY_PRODUCER_ID;
  }

  public int openTransactionCount() {
    return transactions.openCount();
  }
}
