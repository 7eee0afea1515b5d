package io.barnabas.registry.store;

import static io.barnabas.registry.store.SchemasPartition.TOPIC;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.registry.store.LogFollower.View;
import io.barnabas.registry.store.SchemaRecord.Noop;
import io.barnabas.registry.store.SchemasPartition.Route;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the registry's state on any node. Each change is appended with the next
 * producer sequence number of the state that it is based on, so the leader rejects it if another
 * write came first (decision 42). Thread-safe, but calls block and must not run on a shard.
 */
public final class SchemaLog {
  private static final int READ_MS = 5_000;
  private static final int WRITE_MS = 15_000;
  private static final int RETRY_MS = 50;

  /** After this many consecutive writes, this node pauses to let other nodes write. */
  private static final int STREAK = 8;

  private final StoreConfig config;
  private final StateMemory.Account memory;
  private final ToLongFunction<String> mirroredEnds;
  private final SchemasPartition partition;
  private final SchemasTopic topic;
  private final LogFollower follower;
  private final ReentrantLock writing = new ReentrantLock(true);

  /** The id of the write in progress, until it has been read back. */
  private final AtomicReference<@Nullable ByteBuffer> awaited = new AtomicReference<>();

  private long wins;

  /**
   * Creates the log without reading it yet.
   *
   * @param memory accounts for the stored schemas; new schemas are rejected above its limit
   * @param mirroredEnds see {@code ListenerAccess.mirroredEndOffset}
   * @param deletions see {@code ListenerAccess.schemaDeletions}
   * @param idGaps see {@code ListenerAccess.schemaIdGaps}
   */
  public SchemaLog(
      Cluster cluster,
      StoreConfig config,
      StateMemory.Account memory,
      ToLongFunction<String> mirroredEnds,
      IntSupplier deletions,
      IntSupplier idGaps) {
    this.mirroredEnds = mirroredEnds;
    this.config = config;
    this.memory = memory;
    this.partition = new SchemasPartition(cluster);
    this.topic = new SchemasTopic(cluster, config.replicationFactor());
    this.follower =
        new LogFollower(
            partition,
            topic,
            config.loadLimitBytes(),
            deletions,
            idGaps,
            id -> awaited.updateAndGet(own -> id.equals(own) ? null : own));
  }

  /** Returns a state that includes every write that any node acknowledged before this call. */
  public RegistryState current() {
    return follower.catchUp(Deadline.inMs(READ_MS)).reader().state();
  }

  /**
   * Finds versions by an immutable key, such as an id. While the log is unavailable, matches from
   * the local state are still returned; only an empty result must be confirmed against the log.
   */
  public List<StoredVersion> findEvenIfCutOff(Function<RegistryState, List<StoredVersion>> find) {
    List<StoredVersion> known = follower.known().map(find).orElse(List.of());
    if (known.isEmpty()) {
      return find.apply(current());
    }
    try {
      return follower.isCutOff()
          ? known
          : find.apply(follower.catchUp(Deadline.inMs(1_000)).reader().state());
    } catch (RegistryException _) {
      return known;
    }
  }

  /** Whether the last attempt to read the topic has failed. It is tried again every few seconds. */
  public boolean isCutOff() {
    return follower.isCutOff();
  }

  /** The state without catching up; empty until it has been loaded. */
  public Optional<RegistryState> known() {
    return follower.known();
  }

  /** Whether a mirror link or another registry's records keep this node from writing. */
  public boolean isReadOnly() {
    return !mayWrite(follower.catchUp(Deadline.inMs(READ_MS)).reader());
  }

  /**
   * Mirrored records of another registry do not block writes, because that registry does not write
   * to this cluster.
   */
  private boolean mayWrite(LogReader reader) {
    return !isMirror()
        && (config.writesExisting()
            || reader.foreignEndOffset() <= mirroredEnds.applyAsLong(TOPIC));
  }

  private boolean isMirror() {
    return mirroredEnds.applyAsLong(TOPIC) == Long.MAX_VALUE;
  }

  /**
   * Computes a change from the current state and blocks until it is committed. Recomputes the
   * change whenever another write comes first.
   */
  <R> R write(Function<RegistryState, Change<R>> decision) {
    Deadline deadline = Deadline.inMs(WRITE_MS);
    boolean hasTurn = false;
    try {
      do {
        View view = follower.catchUp(deadline);
        int sequence = view.reader().nextSequence();
        Change<R> change = decision.apply(view.reader().state());
        if (change.records().isEmpty()) {
          return change.result();
        }
        Proposal proposal = new Proposal(view.route(), view.reader(), sequence, change.records());
        admit(proposal);
        hasTurn = hasTurn || deadline.acquire(writing);
        if (hasTurn && !proposal.isOutdated() && commit(proposal, deadline)) {
          return change.result();
        }
      } while (!deadline.hasPassed());
      throw RegistryError.UNAVAILABLE.because(
          "Too many writes at once; nothing changed, try again");
    } finally {
      if (hasTurn) {
        writing.unlock();
      }
    }
  }

  private void admit(Proposal proposal) {
    LogReader reader = proposal.reader();
    if (isMirror()) {
      throw RegistryError.NOT_PERMITTED.because(
          TOPIC + " is a mirror, so the registry is read-only until its cutover or failover");
    }
    if (!mayWrite(reader)) {
      throw RegistryError.NOT_PERMITTED.because(
          TOPIC
              + " holds the records of another registry, so it is only read. Stop that registry,"
              + " then set schema.registry.write.existing=true");
    }
    long growth = proposal.records().stream().mapToLong(reader.state()::growthBytes).sum();
    if (growth > 0 && reader.heapBytes() + growth > memory.limitBytes()) {
      throw RegistryError.NOT_PERMITTED.because(
          "The registry is full: schemas may take %d KB. Delete some permanently, or give the nodes more heap"
              .formatted(memory.limitBytes() >> 10));
    }
  }

  /** True if the batch is in the log, false if it never will be. */
  private boolean commit(Proposal proposal, Deadline deadline) {
    long startNs = System.nanoTime();
    ByteBuffer writeId = Proposal.newWriteId();
    ByteBuffer batch = proposal.batch(writeId);
    awaited.set(writeId);
    Route route = proposal.route();
    for (int attempt = 1; ; attempt++) {
      String failure = send(route, batch, attempt);
      View view = readBack(deadline);
      if (awaited.get() == null) {
        letOthersWrite(System.nanoTime() - startNs);
        return true;
      }
      if (!view.reader().equals(proposal.reader())) {
        throw outcomeUnknown(TOPIC + " had to be loaded again");
      }
      if (proposal.isOutdated()) {
        return false;
      }
      if (deadline.hasPassed()) {
        throw outcomeUnknown(failure);
      }
      Deadline.pauseMs(new Backoff(1, RETRY_MS).nominalMs(attempt + 1));
      route = view.route();
      if (attempt % 10 == 0) {
        revealSequence(route, proposal.reader());
      }
    }
  }

  /**
   * Sends the batch, and throws on a non-retriable error. Returns the reason to report if the batch
   * does not appear in the log.
   */
  private String send(Route route, ByteBuffer batch, int attempt) {
    try {
      partition.append(route, batch);
      return "the leader dropped the batch as a duplicate";
    } catch (ClientException e) {
      if (!e.isRetriable()
          && !ServerErrorException.isAmong(e, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER)) {
        throw attempt == 1 ? refusal(e) : outcomeUnknown(e.getMessage());
      }
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Appends a no-op with the sequence number that the leader expects, so that readers learn it. A
   * Kafka broker may have expired the producer and compacted its last batch away. A replica that
   * still remembers the producer then rejects every write, or drops it as a duplicate.
   */
  private void revealSequence(Route route, LogReader reader) {
    try {
      partition
          .lastSequence()
          .ifPresent(
              last -> {
                int next = (last + 1) & Integer.MAX_VALUE;
                Proposal noop = new Proposal(route, reader, next, List.of(new Noop()));
                partition.append(route, noop.batch(Proposal.newWriteId()));
              });
    } catch (ClientException _) {
      // The write keeps retrying, and reports its own failure.
    }
  }

  private View readBack(Deadline deadline) {
    try {
      return follower.catchUp(deadline);
    } catch (RegistryException e) {
      throw outcomeUnknown(e.getMessage());
    }
  }

  /**
   * Pauses now and then, because the node that leads the partition has the lowest latency and would
   * win every race.
   */
  private void letOthersWrite(long writeNs) {
    if (writing.hasQueuedThreads() && ++wins % STREAK == 0) {
      Deadline.pauseMs(Math.clamp(writeNs / 1_000_000, 1, RETRY_MS));
    }
  }

  private static RegistryException refusal(ClientException e) {
    return ServerErrorException.isAmong(
            e, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.RECORD_LIST_TOO_LARGE)
        ? RegistryError.SCHEMA_TOO_LARGE.because(
            "The record exceeds max.message.bytes of the topic " + TOPIC)
        : RegistryError.STORE_ERROR.because("Writing " + TOPIC + " failed: " + e.getMessage());
  }

  private static RegistryException outcomeUnknown(@Nullable String reason) {
    return RegistryError.OUTCOME_UNKNOWN.because(
        "The write was not confirmed, and may or may not take effect: " + reason);
  }

  /**
   * Catches up, and maintains the topic's configs and replicas. One thread calls this every few
   * seconds.
   */
  public void maintain() {
    View view = follower.catchUp(Deadline.inMs(READ_MS));
    memory.set(view.reader().heapBytes());
    boolean mayWrite = mayWrite(view.reader());
    topic.review(view.route(), mayWrite);
    if (mayWrite && !view.reader().state().unstoredIds().isEmpty()) {
      // A no-op is enough, because every batch also carries the unstored highest ids.
      write(
          state ->
              new Change<>(state.unstoredIds().isEmpty() ? List.of() : List.of(new Noop()), true));
    }
    if (mayWrite
        && view.reader().hasRival()
        && view.reader().foreignEndOffset() > mirroredEnds.applyAsLong(TOPIC)) {
      throw RegistryError.STORE_ERROR.because(
          "Another registry has written to %s in the last 15 minutes. Stop it, or both may assign the same id to different schemas"
              .formatted(TOPIC));
    }
  }

  /**
   * Claims the topic once this registry stores schemas there. Until then, another registry or a
   * restore may need to fill it.
   */
  public void claimTopic() {
    LogReader reader = follower.catchUp(Deadline.inMs(READ_MS)).reader();
    if (mayWrite(reader)
        && (config.writesExisting() ? reader.offset() > 0 : reader.nextSequence() > 0)) {
      topic.claim();
    }
  }

  public void close() {
    partition.close();
  }
}
