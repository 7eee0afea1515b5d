package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ProcessFigures;
import io.barnabas.benchmarks.server.SlowSyncs;
import io.barnabas.benchmarks.server.ThreeNodes;
import java.io.IOException;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/** Shows how many sequential syncs acks=all waits for, by making each sync take 2 ms. */
record ReplicatedLatencyRow() implements Row {
  /** Longer than two syncs, so that no record waits for the one before. */
  private static final Duration INTERVAL = Duration.ofMillis(10);

  private static final Duration WARM_UP_INTERVAL = Duration.ofNanos(250_000);

  @Override
  public String name() {
    return "replicated-latency";
  }

  @Override
  public void measure(Session session) throws IOException {
    try (SlowSyncs syncs = SlowSyncs.compile(session.broker().folder());
        ThreeNodes cluster =
            ThreeNodes.start(session.contestant(), syncs.folder(), syncs.launcher())) {
      ReplicatedTopic three = ReplicatedTopic.create(cluster, "three");
      ReplicatedTopic one = ReplicatedTopic.create(cluster, "one", 1);
      Duration warmUp = session.windows().warmUp();
      latencies(one, WARM_UP_INTERVAL, warmUp.dividedBy(2));
      latencies(three, WARM_UP_INTERVAL, warmUp);
      syncs.switchOn();
      WarmUp.run(
          () -> latencies(three, INTERVAL, Duration.ofSeconds(1)),
          () -> cluster.sum(ProcessFigures::compilerSeconds),
          warmUp.multipliedBy(2));
      Duration window = session.windows().measured();
      session.record(
          Metric.ONE_REPLICA_P50, Metric.ONE_REPLICA_P99, latencies(one, INTERVAL, window));
      session.record(
          Metric.REPLICATED_P50, Metric.REPLICATED_P99, latencies(three, INTERVAL, window));
      if (session.measuresMachine()) {
        session.record(Metric.SLOW_SYNC_P50, Metric.SLOW_SYNC_P99, syncs.syncNanos(INTERVAL));
      }
    }
  }

  private static Histogram latencies(ReplicatedTopic topic, Duration interval, Duration time)
      throws IOException {
    BrokerProcess leader = topic.cluster().node(topic.write(0, ThreeNodes.IDS).leader());
    return PacedLoad.latencies(leader.address(), topic.id(), interval, time);
  }
}
