package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.JsonRecords;
import io.barnabas.benchmarks.client.SteadyClients;
import io.barnabas.benchmarks.client.Traffic;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.LoopbackS3;
import io.barnabas.benchmarks.server.ThreeNodes;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Times how long the balancer takes to give a fourth broker its share of a tiered topic, under
 * load. The topic has the default local retention, so the first three brokers have all of it on
 * disk.
 */
record TieredJoinRow(long bytes) implements Row {
  private static final int PARTITIONS = 12;
  private static final int NEWCOMER = 3;
  private static final Traffic LOAD = new Traffic(1_000, PARTITIONS, 1, 0, Map.of());
  private static final Duration MAX_JOIN = Duration.ofMinutes(10);

  @Override
  public String name() {
    return "tiered-join";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas)) {
      return;
    }
    var topic =
        new NewTopic(
            name(),
            IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(it -> it, _ -> ThreeNodes.IDS)));
    try (LoopbackS3 store = new LoopbackS3(session.data(), false)) {
      Contestant contestant = Tiering.contestant(session, store).with("balancer.enable=true");
      try (ThreeNodes cluster = ThreeNodes.start(contestant, session.data());
          Tiering tiering = new Tiering(cluster.node(0))) {
        ReplicatedTopic.awaitInSync(cluster);
        try (var clients =
            new SteadyClients(Endpoint.of(cluster.node(0)), topic, LOAD, new JsonRecords())) {
          fill(session, cluster, tiering, store);
          clients.run(session.windows().warmUp(), LOAD.perSecond());
          long uploadedBefore = store.receivedBytes();
          var join =
              CompletableFuture.supplyAsync(
                  () -> {
                    cluster.join(contestant, session.data(), NEWCOMER);
                    long startNs = System.nanoTime();
                    Tiering.await(() -> hasShare(tiering));
                    return cluster.node(NEWCOMER).startSeconds()
                        + (System.nanoTime() - startNs) / 1e9;
                  });
          var outcome = clients.run(MAX_JOIN, LOAD.perSecond(), join::isDone);
          session.record(Metric.TIERED_JOIN, join.join());
          session.record(
              Metric.TIERED_JOIN_UPLOADED, (store.receivedBytes() - uploadedBefore) / 1e6);
          session.record(Metric.TIERED_JOIN_COPIED, newcomersBytes(tiering) / 1e6);
          session.record(Metric.TIERED_JOIN_P99, outcome.ackNanos().getValueAtPercentile(99) / 1e6);
        }
      }
    }
  }

  /** Returns when the bucket has received nothing for the length of a warm-up step. */
  private void fill(Session session, ThreeNodes cluster, Tiering tiering, LoopbackS3 store)
      throws IOException {
    var id = describe(tiering).topicId();
    tiering.enable(name(), -2);
    new Filling(name(), PARTITIONS, bytes, 500, 1_000)
        .into(
            cluster.node(0),
            session.data(),
            new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()));
    for (long before = -1; before != store.receivedBytes(); ) {
      before = store.receivedBytes();
      LockSupport.parkNanos(session.windows().warmUp().toNanos());
    }
    BrokerProcess.writeBackDirtyPages(session.data());
  }

  private TopicDescription describe(Tiering tiering) {
    return Tiering.join(tiering.admin().describeTopics(List.of(name())).allTopicNames())
        .values()
        .iterator()
        .next();
  }

  private boolean hasShare(Tiering tiering) {
    long moved =
        describe(tiering).partitions().stream()
            .filter(it -> it.replicas().size() == ThreeNodes.IDS.size())
            .filter(it -> it.isr().stream().anyMatch(node -> node.id() == NEWCOMER))
            .count();
    return moved >= PARTITIONS * 3 / 4;
  }

  private static long newcomersBytes(Tiering tiering) {
    return Tiering.join(tiering.admin().describeLogDirs(List.of(NEWCOMER)).allDescriptions())
        .values()
        .stream()
        .flatMap(it -> it.values().stream())
        .flatMap(it -> it.replicaInfos().values().stream())
        .mapToLong(ReplicaInfo::size)
        .sum();
  }
}
