package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.Mirror;
import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Measures the CPU that mirrored partitions take while nobody writes to them. */
record IdleMirrorRow(int partitions) implements Row {
  @Override
  public String name() {
    return "mirror-idle";
  }

  @Override
  public void measure(Session session) throws IOException {
    // The source is always Barnabas: it is not measured, and it creates many partitions faster.
    Path root = session.data().resolve("../../../..").normalize();
    try (BrokerProcess source =
            BrokerProcess.start(new Barnabas("source", root, List.of(), false), session.data());
        BrokerProcess target = BrokerProcess.start(session.contestant(), session.data());
        AdminConnection copy = AdminConnection.open(target.address())) {
      long records =
          new Filling(name(), partitions, 0, 1, ProduceRow.VALUE_BYTES)
              .into(source, session.data())
              .records();
      try (Mirror mirror = Mirror.start(session.contestant(), source, target, name())) {
        MirrorRow.awaitRecords(copy, name(), partitions, records);
        rest(session.windows().warmUp());
        session.profiler().begin(target.pid());
        double before = mirror.cpuSeconds();
        long startNs = System.nanoTime();
        rest(session.windows().measured());
        session.record(
            Metric.MIRROR_IDLE,
            100 * (mirror.cpuSeconds() - before) * 1e9 / (System.nanoTime() - startNs));
        session.profiler().end(target.pid(), session.contestant().title() + " " + name());
      }
      source.kill();
      target.kill();
    }
  }

  private static void rest(Duration time) throws IOException {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while the mirror is idle", e);
    }
  }
}
