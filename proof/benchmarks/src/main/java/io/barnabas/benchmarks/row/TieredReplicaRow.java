package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.DeviceFigures;
import io.barnabas.benchmarks.server.LoopbackS3;
import io.barnabas.benchmarks.server.ThreeNodes;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/**
 * Times adding a replica to one large partition, before and after most of the partition is
 * offloaded to the bucket.
 */
record TieredReplicaRow(long bytes) implements Row {
  private static final int LOCAL_SEGMENTS = 3;

  @Override
  public String name() {
    return "tiered-replica";
  }

  @Override
  public void measure(Session session) throws IOException {
    try (LoopbackS3 store = new LoopbackS3(session.data(), false);
        ThreeNodes cluster =
            ThreeNodes.start(
                Tiering.contestant(session, store)
                    .with("replica.move.max.bytes.per.second=" + Long.MAX_VALUE),
                session.data());
        Tiering tiering = new Tiering(cluster.node(0))) {
      Tiering.await(
          () ->
              Tiering.join(tiering.admin().describeCluster().nodes()).size()
                  == ThreeNodes.IDS.size());
      var id =
          Tiering.join(
              tiering
                  .admin()
                  .createTopics(
                      List.of(
                          new NewTopic(name(), Map.of(0, List.of(0)))
                              .configs(Map.of("min.insync.replicas", "1"))))
                  .topicId(name()));
      Filling.Filled filled =
          new Filling(name(), 1, bytes, 500, 1_000)
              .into(
                  cluster.node(0),
                  session.data(),
                  new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()));
      session.record(Metric.TIERED_REPLICA_WHOLE, secondsToSync(tiering, List.of(0, 1)));
      BrokerProcess.writeBackDirtyPages(session.data());
      long startNs = System.nanoTime();
      tiering.offload(name(), filled, LOCAL_SEGMENTS);
      session.record(
          Metric.TIERED_UPLOAD, store.receivedBytes() * 1e3 / (System.nanoTime() - startNs));
      DeviceFigures.awaitIdle(session.data());
      session.record(Metric.TIERED_REPLICA, secondsToSync(tiering, ThreeNodes.IDS));
    }
  }

  private double secondsToSync(Tiering tiering, List<Integer> replicas) {
    long startNs = System.nanoTime();
    Tiering.join(
        tiering
            .admin()
            .alterPartitionReassignments(
                Map.of(
                    new TopicPartition(name(), 0),
                    Optional.of(new NewPartitionReassignment(replicas))))
            .all());
    Tiering.await(
        () ->
            Tiering.join(tiering.admin().describeTopics(List.of(name())).allTopicNames())
                .values()
                .stream()
                .allMatch(it -> it.partitions().getFirst().isr().size() == replicas.size()));
    return (System.nanoTime() - startNs) / 1e9;
  }
}
