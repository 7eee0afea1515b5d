package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;

/**
 * Produces 1,000 single records a second while nothing else happens, and asks as much of the disk.
 */
record QuietRow() implements Row {
  @Override
  public String name() {
    return "quiet-p99";
  }

  @Override
  public void measure(Session session) throws IOException {
    try (AdminConnection admin = session.admin();
        LoadGenerator generator = session.generator()) {
      Uuid topic = admin.createTopic(name(), 1);
      admin.awaitReady(name(), 1);
      PacedLoad load = PacedLoad.on(generator, topic);
      load.run(session.windows().warmUp().toNanos(), () -> false);
      session.record(
          Metric.QUIET_P99, load.run(session.windows().measured().toNanos(), () -> false));
      generator.drain();
    }
    if (session.contestant() instanceof Barnabas) {
      DiskRow.measureDelay(session);
    }
  }
}
