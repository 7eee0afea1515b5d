package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.DeviceFigures;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.protocol.primitive.Uuid;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Produces 1,000 single records a second while retention removes another topic's segments. */
record RetentionRow(long bytes) implements Row {
  private static final String EXPIRING = "expiring";
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /**
   * The fraction of the topic's size that must be freed. Below 1, because the producer uses some
   * space meanwhile.
   */
  private static final double FREED_SHARE = 0.98;

  @Override
  public String name() {
    return "retention-p99";
  }

  @Override
  public void measure(Session session) throws IOException {
    Contestant prompt =
        session
            .contestant()
            .with(
                "log.retention.check.interval.ms=500",
                "log.segment.delete.delay.ms=500",
                "log.initial.task.delay.ms=0");
    try (BrokerProcess broker = BrokerProcess.start(prompt, session.data());
        AdminConnection admin = AdminConnection.open(broker.address())) {
      Uuid topic = admin.createTopic(name(), 1);
      admin.awaitReady(name(), 1);
      Filling.ofBacklog(EXPIRING, bytes).into(broker, session.data());
      setRetention(broker, Duration.ofDays(1)); // loads the classes before anything is timed
      DeviceFigures.awaitIdle(session.data());
      PacedLoad.latencies(broker.address(), topic, PacedLoad.INTERVAL, session.windows().warmUp());
      Histogram quiet =
          PacedLoad.latencies(
              broker.address(), topic, PacedLoad.INTERVAL, session.windows().measured());
      session.record(Metric.RETENTION_QUIET, quiet.getValueAtPercentile(99) / 1e6);
      measureRemoval(session.of(broker), topic);
    }
  }

  private void measureRemoval(Session session, Uuid topic) throws IOException {
    File disk = session.data().toFile();
    double freeAfter = disk.getFreeSpace() + FREED_SHARE * bytes;
    setRetention(session.broker(), Duration.ofMillis(1));
    try (LoadGenerator generator = session.generator()) {
      PacedLoad load = PacedLoad.on(generator, topic);
      long startNanos = System.nanoTime();
      load.run(PATIENCE_NANOS, () -> disk.getFreeSpace() >= freeAfter);
      long nanos = System.nanoTime() - startNanos;
      if (nanos >= PATIENCE_NANOS) {
        throw new IOException("Retention has not freed the space in five minutes");
      }
      // A file system with a journal discards blocks after it has counted them as free.
      generator.run(load.connection(), load.paced(), TimeUnit.SECONDS.toNanos(1), () -> false);
      generator.drain();
      session.record(Metric.RETENTION_P99, load.timed().histogram().getValueAtPercentile(99) / 1e6);
      session.record(Metric.RETENTION_MAX, load.timed().histogram().getMaxValue() / 1e6);
      session.record(Metric.RETENTION_SECONDS, nanos / 1e9);
    }
  }

  private static void setRetention(BrokerProcess broker, Duration time) throws IOException {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, EXPIRING);
    var entry = new ConfigEntry("retention.ms", Long.toString(time.toMillis()));
    var change = new AlterConfigOp(entry, AlterConfigOp.OpType.SET);
    String server = "localhost:" + broker.address().getPort();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", server))) {
      admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
    } catch (InterruptedException | ExecutionException e) {
      throw new IOException("retention.ms was not set", e);
    }
  }
}
