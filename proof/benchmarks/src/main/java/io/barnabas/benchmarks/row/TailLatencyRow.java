package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Beside;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.SmallFiles;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Produces 1,000 single records per second while the disk is busy with other work: many new topics,
 * another program that reads small files, or compaction.
 */
record TailLatencyRow() implements Row {
  private static final int TOPICS = 300;
  private static final int TOPIC_PARTITIONS = 4;
  private static final long COMPACTED_BYTES = 600_000_000;

  @Override
  public String name() {
    return "tail-latency";
  }

  @Override
  public void measure(Session session) throws IOException {
    long windowNanos = session.windows().measured().toNanos();
    SmallFiles files = SmallFiles.in(session.broker().folder());
    try (AdminConnection admin = session.admin();
        LoadGenerator generator = session.generator()) {
      Uuid topic = admin.createTopic(name(), 1);
      admin.awaitReady(name(), 1);
      BrokerProcess.writeBackDirtyPages(session.data());
      PacedLoad load = PacedLoad.on(generator, topic);
      load.run(session.windows().warmUp().toNanos() / 2, () -> false);
      try (Beside _ = files.reading()) {
        session.record(Metric.SMALL_FILES_P99, load.run(windowNanos, () -> false));
      }
      generator.drain();
      createTopics(admin);
      try (Beside _ = files.reading()) {
        session.record(Metric.NEW_TOPICS_P99, p99(session, topic));
      }
      CompactedTopic compacted = CompactedTopic.fill(session, COMPACTED_BYTES);
      compacted.awaitCleaning();
      session.record(Metric.COMPACTION_P99, p99(session, topic, compacted::isCleaned));
    }
  }

  private static double p99(Session session, Uuid topic) throws IOException {
    return p99(session, topic, () -> false);
  }

  /**
   * Starts a new load for each measurement, because a resumed load would count its pause as
   * latency.
   */
  private static double p99(Session session, Uuid topic, BooleanSupplier enough)
      throws IOException {
    try (LoadGenerator generator = session.generator()) {
      double p99 =
          PacedLoad.on(generator, topic).run(session.windows().measured().toNanos(), enough);
      generator.drain();
      return p99;
    }
  }

  private static void createTopics(AdminConnection admin) throws IOException {
    int before = admin.partitionsWithLeader();
    for (int i = 0; i < TOPICS; i++) {
      admin.createTopic("new-" + i, TOPIC_PARTITIONS);
    }
    admin.awaitLeaders(before + TOPICS * TOPIC_PARTITIONS);
  }
}
