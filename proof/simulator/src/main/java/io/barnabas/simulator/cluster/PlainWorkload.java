package io.barnabas.simulator.cluster;

import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.PartitionHistory;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.SeenBatch;
import io.barnabas.simulator.batch.Sender;
import io.barnabas.simulator.batch.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Idempotent writers, a consumer and witnesses of the leaders, on a topic that may have retention.
 */
final class PlainWorkload implements ClusterWorkload {
  static final String TOPIC = "topic0";
  static final int PARTITIONS = 2;

  /** More than a writer has in flight, so that every replica can still tell a duplicate. */
  static final int RETENTION_BYTES = 4_000;

  private static final int MAX_PAUSE_NS = 200_000_000;

  private final ClusterClients clients;
  private final List<SimulatedPartition> partitions;
  private final List<Writer> writers = new ArrayList<>();
  private int acknowledgedAtCalm;

  PlainWorkload(ClusterClients clients, List<SimulatedPartition> partitions, boolean hasRetention) {
    this.clients = clients;
    this.partitions = partitions;
    for (SimulatedPartition partition : partitions) {
      Retained retained = new Retained(partition.history());
      writers.add(
          new Writer(
              clients,
              partition,
              writers.size(),
              MAX_PAUSE_NS,
              hasRetention ? retained::add : _ -> {}));
    }
  }

  /** The batches that retention must keep. With one writer, a value's number is its offset. */
  private static final class Retained {
    private final PartitionHistory history;
    private final NavigableMap<Long, Long> offsetByPosition = new TreeMap<>();
    private long bytes;

    Retained(PartitionHistory history) {
      this.history = history;
    }

    void add(List<Value> batch) {
      offsetByPosition.put(bytes, batch.getFirst().number());
      bytes += BatchFormat.encode(Sender.ANONYMOUS, 0, batch).remaining();
      Map.Entry<Long, Long> first = offsetByPosition.floorEntry(bytes - RETENTION_BYTES);
      if (first != null) {
        history.deletionAsked(first.getValue());
      }
    }
  }

  @Override
  public void start() {
    writers.forEach(Writer::start);
    partitions.forEach(partition -> new LeaderWitness(clients, partition).start(2L * MAX_PAUSE_NS));
    new Consumer(clients, partitions, MAX_PAUSE_NS / 2).start();
  }

  @Override
  public void calm() {
    acknowledgedAtCalm = clients.acknowledged();
  }

  @Override
  public void finish(Patience patience) {
    patience.require(
        () -> clients.acknowledged() > acknowledgedAtCalm + PARTITIONS, "Writers make no progress");
    clients.stop();
    patience.poll(
        () -> writers.stream().allMatch(Writer::isIdle), () -> "A batch is never acknowledged");
  }

  /** Checks all that one replica holds. */
  static void audit(SimulatedPartition partition, StoredLog log) {
    if (log.batches().isEmpty()
        && partition.history().deletedBelow() >= partition.history().promisedEnd()) {
      return;
    }
    List<SeenBatch> batches =
        log.batches().stream()
            .flatMap(batch -> BatchFormat.decode(batch.bytes()).stream())
            .toList();
    partition
        .history()
        .readWhole(
            batches.isEmpty() ? 0 : batches.getFirst().baseOffset(), batches, log.endOffset());
  }
}
