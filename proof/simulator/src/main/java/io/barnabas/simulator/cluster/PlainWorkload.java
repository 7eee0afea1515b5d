package io.barnabas.simulator.cluster;

import io.barnabas.record.RecordBatch;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.PartitionHistory;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.SavedState;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.SeenBatch;
import io.barnabas.simulator.batch.Value;
import io.barnabas.simulator.cluster.Mix.Feature;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs idempotent producers. The first topic also gets a consumer and a {@link LeaderWitness} per
 * partition, and may have retention and DeleteRecords.
 */
public final class PlainWorkload implements ClusterWorkload {
  public static final String TOPIC = "topic0";
  static final int PARTITIONS = 2;

  private static final int MAX_PAUSE_NS = 200_000_000;

  private final ClusterClients clients;
  private final Mix mix;
  private final int firstWriter;
  private final long producerId;
  private final boolean isMirrored;
  private final List<SimulatedPartition> watched = new ArrayList<>();
  private final List<Writer> writers = new ArrayList<>();
  private int acknowledgedAtCalm;
  private boolean isCalm;

  /**
   * @param firstWriter the first writer's number, which distinguishes this workload's values from
   *     other workloads'
   */
  public PlainWorkload(Site site, int firstWriter, long producerId, boolean isMirrored) {
    this.firstWriter = firstWriter;
    this.producerId = producerId;
    this.isMirrored = isMirrored;
    clients = site.newClients();
    mix = site.mix();
  }

  /**
   * Starts writing to a partition.
   *
   * @param earlier the partition's existing batches; needed only for retention
   */
  public void add(SimulatedPartition partition, List<RecordBatch> earlier) {
    boolean isFirst = partition.topic().equals(TOPIC);
    if (isFirst) {
      watched.add(partition);
    }
    writers.add(
        new Writer(
            clients,
            partition,
            firstWriter + writers.size(),
            producerId,
            isMirrored ? 2 * MAX_PAUSE_NS : MAX_PAUSE_NS,
            isFirst && mix.has(Feature.RETENTION)
                ? new RetentionTracker(partition.history(), earlier, isMirrored)
                : null));
    writers.getLast().start();
  }

  @Override
  public void start() {
    watched.forEach(partition -> new LeaderWitness(clients, partition).start(2L * MAX_PAUSE_NS));
    new Consumer(clients, watched, isMirrored ? 2 * MAX_PAUSE_NS : MAX_PAUSE_NS / 2).start();
    if (mix.has(Feature.DELETE_RECORDS)) {
      SeededRandomness chance = clients.newChance();
      List<OffsetProbe> probes = watched.stream().map(it -> new OffsetProbe(clients, it)).toList();
      clients.repeat(1_500, () -> isCalm, () -> chance.oneOf(probes).deleteRecords());
      clients.repeat(150, () -> !clients.isRunning(), () -> chance.oneOf(probes).askDeleted());
    }
  }

  @Override
  public void calm() {
    isCalm = true;
    acknowledgedAtCalm = clients.acknowledged();
  }

  @Override
  public void finish(Patience patience) {
    patience.require(
        () -> clients.acknowledged() > acknowledgedAtCalm + writers.size(),
        "Writers make no progress");
    flush(patience);
  }

  /** Stops producing, and waits until all sent batches are acknowledged. */
  public void flush(Patience patience) {
    isCalm = true;
    clients.stop();
    patience.poll(
        () -> writers.stream().allMatch(Writer::isIdle), () -> "A batch is never acknowledged");
  }

  @Override
  public SavedState.Rule promised() {
    List<SavedState.Rule> rules = watched.stream().map(PlainWorkload::promisedOf).toList();
    return state -> rules.forEach(it -> it.check(state));
  }

  static SavedState.Rule promisedOf(SimulatedPartition partition) {
    PartitionHistory history = partition.history();
    long end = history.promisedEnd();
    return state -> {
      state.requireAcknowledged(TOPIC, partition.index(), end);
      SavedState.Log log = state.log(TOPIC, partition.index());
      state.require(
          log.startOffset() <= history.everDeletedBelow(),
          () -> "starts %s at %d without a reason".formatted(partition, log.startOffset()));
      for (long offset = log.startOffset(); offset < log.endOffset(); offset++) {
        Value value = history.at(offset);
        state.require(
            value == null
                || new SavedState.Item(null, ByteBuffer.wrap(value.toBytes()))
                    .equals(log.records().get(offset)),
            () -> "lacks %s of %s".formatted(value, partition));
      }
    };
  }

  /** Checks one replica's whole log against the partition's history. */
  public static void audit(SimulatedPartition partition, StoredLog log) {
    PartitionHistory history = partition.history();
    long start =
        log.batches().isEmpty() ? history.promisedEnd() : log.batches().getFirst().baseOffset();
    if (start > history.everDeletedBelow()) {
      throw new Violation("%s starts at %d, no reason why".formatted(log.name(), start));
    }
    List<SeenBatch> batches =
        log.from(history.firstOffset()).stream()
            .flatMap(batch -> BatchFormat.decode(batch.bytes()).stream())
            .toList();
    if (!batches.isEmpty()) {
      history.readWhole(batches.getFirst().baseOffset(), batches, log.endOffset());
    } else if (Math.max(history.deletedBelow(), history.firstOffset()) < history.promisedEnd()) {
      throw new Violation(
          "%s lacks what was acknowledged below %d".formatted(log.name(), history.promisedEnd()));
    }
  }
}
