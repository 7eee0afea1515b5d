package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.IOException;
import java.time.Duration;

/** Produces until the broker's JVM is warm, so that the order of the next rows does not matter. */
record WarmUpRow(ProduceRow load) implements Row {
  private static final int MAX_WARM_UPS = 4;

  @Override
  public String name() {
    return load.name();
  }

  @Override
  public void measure(Session session) throws IOException {
    Duration window = session.windows().warmUp();
    try (AdminConnection admin = session.admin();
        LoadGenerator generator = session.generator()) {
      load.connect(generator, admin, load.batch());
      WarmUp.run(
          () -> generator.run(window.toNanos(), () -> false),
          session.broker().figures()::compilerSeconds,
          session.windows().maxWarmUp().multipliedBy(MAX_WARM_UPS));
      generator.drain();
    }
  }
}
