package io.barnabas.simulator.cluster;

import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Requires that retention keeps a disk from filling, as it would in Kafka. A partition with {@code
 * retention.bytes} gets space for a few seconds of writes, and is written to for longer.
 */
record SmallDisks(SimulatedCluster cluster, Patience patience, SimulatedPartition partition) {
  private static final int BATCH_BYTES = 40_000;
  private static final long PAUSE_NS = 100_000_000;

  /**
   * Space for six seconds of writes, where Kafka would retain under two. A broker treats a disk
   * with under a megabyte free as full.
   */
  private static final long ROOM_BYTES = 60L * BATCH_BYTES;

  private static final int BATCHES = 75;

  /**
   * Added to record timestamps. Segments roll by timestamp, and the restored records were stamped
   * by another simulation's clock.
   */
  private static final long AHEAD_MS = 600_000;

  void requireWrites(
      ClusterClients clients,
      BiFunction<Integer, ProduceRequest, Optional<ProduceResponse>> produce) {
    Map<ClusterNode, Long> limits = new LinkedHashMap<>();
    cluster.brokers().forEach(it -> limits.put(it, bytesOn(it) + ROOM_BYTES));
    for (int batch = 0; batch < BATCHES; batch++) {
      // Reset the free space, so that journals and other logs do not count against the limit.
      limits.forEach((node, limit) -> node.fillDisk(limit - bytesOn(node)));
      int leader = partition.image().leader();
      Optional<ErrorCode> error =
          (leader < 0
                  ? Optional.<ProduceResponse>empty()
                  : produce.apply(leader, request(clients.nowMs())))
              .map(it -> it.responses().getFirst().partitionResponses().getFirst())
              .map(it -> WireClient.errorOf(it.errorCode()));
      if (error.equals(Optional.of(ErrorCode.KAFKA_STORAGE_ERROR))
          || limits.entrySet().stream()
              .anyMatch(it -> bytesOn(it.getKey()) + BATCH_BYTES > it.getValue())) {
        throw new Violation(
            "The restored %s fills a disk that its retention would keep free, at batch %d: %s"
                .formatted(partition, batch, error));
      }
      patience.waitFor(() -> false, PAUSE_NS);
    }
  }

  private long bytesOn(ClusterNode node) {
    return node.volume().fileSizes().entrySet().stream()
        .filter(it -> String.valueOf(it.getKey().getParent()).endsWith("/" + partition))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private ProduceRequest request(long nowMs) {
    ByteBuffer batch =
        new RecordBatchBuilder()
            .add(nowMs + AHEAD_MS, null, ByteBuffer.allocate(BATCH_BYTES))
            .build();
    var data =
        new ProduceRequest.PartitionProduceData()
            .index(partition.index())
            .records(Outbound.of(batch));
    var topic =
        new ProduceRequest.TopicProduceData()
            .topicId(partition.topicId())
            .partitionData(List.of(data));
    return new ProduceRequest().acks((short) -1).timeoutMs(1_000).topicData(List.of(topic));
  }
}
