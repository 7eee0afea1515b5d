package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.ProduceWorkload;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.row.ReplicatedTopic.Written;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ProcessFigures;
import io.barnabas.benchmarks.server.ThreeNodes;
import io.barnabas.benchmarks.wire.Batch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Produces to three replicas as fast as the nodes acknowledge. The loads share one cluster. */
record FullSpeedRow(String name, List<Load> loads) implements Row {
  static final List<Row> ALL =
      Stream.<Row>concat(
              Stream.of(new FullSpeedRow("full-speed", List.of(Load.values()))),
              Stream.of(Load.values()).map(it -> new FullSpeedRow(it.title(), List.of(it))))
          .toList();

  private static final int PARTITIONS = 12;

  /** A load's {@link Metric}s start with its name. */
  enum Load {
    FULL_SPEED_SINGLES(3, 1, 1, ProduceRow.VALUE_BYTES, 12),
    FULL_SPEED_16KB(1, 5, 160, ProduceRow.VALUE_BYTES, 6),
    FULL_SPEED_1MB(1, 2, 1_000, 1_030, 2),
    /** The generator only warms up, with batches like those of Kafka's tool. */
    FULL_SPEED_TOOL(1, 5, 15, 1_024, 3);

    private final int connectionsPerPartition;
    private final int inFlight;
    private final int records;
    private final int valueBytes;

    /** Three JVMs on busy cores compile for minutes, in which large batches would fill the disk. */
    private final int warmUps;

    Load(int connectionsPerPartition, int inFlight, int records, int valueBytes, int warmUps) {
      this.connectionsPerPartition = connectionsPerPartition;
      this.inFlight = inFlight;
      this.records = records;
      this.valueBytes = valueBytes;
      this.warmUps = warmUps;
    }

    String title() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Metric metric(String suffix) {
      return Metric.valueOf(name() + suffix);
    }
  }

  @Override
  public void measure(Session session) throws IOException {
    try (ThreeNodes cluster = ThreeNodes.start(session.contestant(), session.data())) {
      for (Load load : loads) {
        measure(session.of(cluster.node(0)), cluster, load);
        BrokerProcess.writeBackDirtyPages(session.data());
      }
    }
  }

  private static void measure(Session session, ThreeNodes cluster, Load load) throws IOException {
    var topic = ReplicatedTopic.create(cluster, load.title(), ThreeNodes.IDS.size(), PARTITIONS);
    List<Written> firsts = topic.writeToAll();
    Batch batch = Batch.of(load.records, load.valueBytes, System.currentTimeMillis());
    List<ProduceWorkload> workloads = new ArrayList<>();
    try (LoadGenerator generator = session.generator()) {
      for (Written first : firsts) {
        for (int i = 0; i < load.connectionsPerPartition; i++) {
          workloads.add(
              new ProduceWorkload(List.of(topic.frame(first.partition(), batch)), 1, false));
          generator.connect(
              cluster.node(first.leader()).address(), workloads.getLast(), load.inFlight);
        }
      }
      LongSupplier bytes = () -> ProduceRow.acknowledged(workloads) * batch.sizeInBytes();
      // No pause follows, so a broker that does not sync is measured while Linux writes back.
      session
          .warmingUpLonger(load.warmUps)
          .warmUp(
              load.title(),
              () -> run(cluster, generator, bytes, session.windows().warmUp()),
              () -> cluster.sum(ProcessFigures::compilerSeconds));
      session.profiler().begin(session.broker().pid());
      Session.Measurement window =
          load == Load.FULL_SPEED_TOOL
              ? runTool(session, cluster, load.title())
              : run(cluster, generator, bytes, session.windows().measured());
      session
          .profiler()
          .end(session.broker().pid(), session.contestant().title() + " " + load.title());
      Metric rate = load.metric("");
      session.record(rate, window.perSecond() / (rate.isInMegabytes() ? 1e6 : batch.sizeInBytes()));
      session.record(load.metric("_CPU"), window.brokerCpuSeconds() * 1e9 / window.count());
    }
    int each = load.connectionsPerPartition;
    for (Written first : firsts) {
      var own = workloads.subList(first.partition() * each, (first.partition() + 1) * each);
      topic.requireAfter(first, ProduceRow.acknowledged(own) * load.records, ThreeNodes.IDS);
    }
    if (!ReplicatedTopic.isInSync(cluster)) {
      session.note(load.title(), "replicas were out of sync");
    }
  }

  private static Session.Measurement runTool(Session session, ThreeNodes cluster, String topic)
      throws IOException {
    double cpuBefore = cluster.sum(ProcessFigures::workSeconds);
    double seconds = PerfToolsRow.BYTES / 1e6 / PerfToolsRow.produce(session, topic);
    return new Session.Measurement(
        PerfToolsRow.BYTES, seconds, cluster.sum(ProcessFigures::workSeconds) - cpuBefore);
  }

  /** Counts bytes. */
  private static Session.Measurement run(
      ThreeNodes cluster, LoadGenerator generator, LongSupplier bytes, Duration time)
      throws IOException {
    long before = bytes.getAsLong();
    double cpuBefore = cluster.sum(ProcessFigures::workSeconds);
    long startNanos = System.nanoTime();
    generator.run(time.toNanos(), () -> bytes.getAsLong() - before >= ProduceRow.MAX_BYTES);
    generator.drain();
    return new Session.Measurement(
        bytes.getAsLong() - before,
        (System.nanoTime() - startNanos) / 1e9,
        cluster.sum(ProcessFigures::workSeconds) - cpuBefore);
  }
}
