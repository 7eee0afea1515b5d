package io.barnabas.simulator.transaction;

import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.AbortedTransaction;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.ControlRecordType;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Reads a partition once from its beginning, as a consumer with {@code read_committed} does: what
 * the broker says was aborted is left out.
 */
final class CommittedReader {
  private static final int VERSION = 12;
  private static final int MAX_BYTES = 2_000;
  private static final int MAX_PAUSE_MS = 40;
  private static final int CLUSTER_PAUSE_MS = 600;
  private static final byte READ_COMMITTED = 1;

  private final TransactionWorld world;
  private final int partition;
  private final SeededRandomness chance;
  private final WireClient client;
  private final Consumer<Entry> onEntry;
  private final List<Entry> entries = new ArrayList<>();
  private long offset;
  private boolean isAtEnd;
  private boolean mayLag;

  /** Reads from the leader, and tells the history. */
  CommittedReader(TransactionWorld world, int partition) {
    this(
        world,
        partition,
        routes -> routes.leader(TransactionWorld.TOPIC, partition),
        entry -> world.history().seen(TransactionWorld.TOPIC + "-" + partition, entry));
  }

  CommittedReader(
      TransactionWorld world, int partition, ToIntFunction<Routes> route, Consumer<Entry> onEntry) {
    this.onEntry = onEntry;
    this.world = world;
    this.partition = partition;
    this.chance = world.newChance();
    this.client = world.newClient(route);
  }

  void seek(long newOffset) {
    offset = newOffset;
  }

  /** It reads any replica, and a new one has yet to fetch the offset. */
  void allowLag() {
    mayLag = true;
  }

  void start() {
    world.later(
        chance, world.isCluster() && world.isWild() ? CLUSTER_PAUSE_MS : MAX_PAUSE_MS, this::fetch);
  }

  /** Whether the last answer said that there is nothing more, and that nothing is open. */
  boolean isAtEnd() {
    return isAtEnd;
  }

  List<Entry> entries() {
    return entries;
  }

  long offset() {
    return offset;
  }

  private void fetch() {
    if (!world.isRunning()) {
      start();
      return;
    }
    client.ask(VERSION, request(), FetchResponse.class, this::onFetched, this::start);
  }

  private FetchRequest request() {
    FetchPartition wanted =
        new FetchPartition()
            .partition(partition)
            .currentLeaderEpoch(world.leaderEpoch(partition))
            .fetchOffset(offset)
            .partitionMaxBytes(MAX_BYTES);
    return new FetchRequest()
        .maxWaitMs(10)
        .minBytes(1)
        .maxBytes(MAX_BYTES)
        .isolationLevel(READ_COMMITTED)
        .sessionEpoch(-1)
        .topics(
            List.of(new FetchTopic().topic(TransactionWorld.TOPIC).partitions(List.of(wanted))));
  }

  private void onFetched(FetchResponse answer) {
    PartitionData data = answer.responses().getFirst().partitions().getFirst();
    ErrorCode error = WireClient.errorOf(data.errorCode());
    if (error == ErrorCode.NONE) {
      read(data);
    } else if (!(mayLag && error == ErrorCode.OFFSET_OUT_OF_RANGE)
        && Answers.of(data.errorCode(), answer) != Answers.TRY_AGAIN) {
      throw new Violation("Partition " + partition + " can't be read: " + error);
    }
    start();
  }

  private void read(PartitionData data) {
    if (data.lastStableOffset() > data.highWatermark()) {
      throw new Violation("What is stable is not committed: " + data);
    }
    List<AbortedTransaction> aborted = new ArrayList<>();
    if (data.abortedTransactions() != null) {
      aborted.addAll(data.abortedTransactions());
      aborted.sort(Comparator.comparingLong(AbortedTransaction::firstOffset));
    }
    Outbound records = data.records();
    if (records != null) {
      readBatches(WireClient.bytes(records), data.lastStableOffset(), aborted);
    }
    isAtEnd = offset == data.highWatermark() && data.lastStableOffset() == data.highWatermark();
  }

  private void readBatches(
      ByteBuffer records, long lastStableOffset, List<AbortedTransaction> aborted) {
    Set<Long> abortedProducers = new HashSet<>();
    for (RecordBatch batch : RecordBatches.withPartialTail(records)) {
      if (batch.lastOffset() >= lastStableOffset) {
        throw new Violation("Offset %d is not stable".formatted(batch.lastOffset()));
      }
      while (!aborted.isEmpty() && aborted.getFirst().firstOffset() <= batch.lastOffset()) {
        abortedProducers.add(aborted.removeFirst().producerId());
      }
      if (batch.isControl()) {
        endTransaction(batch, abortedProducers);
      } else if (!abortedProducers.contains(batch.producerId())) {
        readRecords(batch);
      }
      offset = Math.max(offset, batch.nextOffset());
    }
  }

  private static void endTransaction(RecordBatch marker, Set<Long> abortedProducers) {
    Record record = marker.records(MAX_BYTES).iterator().next();
    if (ControlRecordType.ofKey(record.key()) == ControlRecordType.ABORT) {
      abortedProducers.remove(marker.producerId());
    }
  }

  private void readRecords(RecordBatch batch) {
    for (Record record : batch.records(MAX_BYTES)) {
      if (record.offset() >= offset) {
        entries.add(Entry.of(record.value()));
        onEntry.accept(entries.getLast());
      }
    }
  }
}
