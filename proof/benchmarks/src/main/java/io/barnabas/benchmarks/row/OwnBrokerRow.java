package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.QuickAuthorizer;
import java.io.IOException;

/** Runs another row on a separate broker with additional settings. */
record OwnBrokerRow(Row row, Settings settings) implements Row {
  interface Settings {
    String[] in(Session session) throws IOException;
  }

  /** Runs the row on a broker with an authorizer plugin. */
  static Row authorized(Row row) {
    return new OwnBrokerRow(
        row, it -> QuickAuthorizer.settings(it.broker().folder().resolve("authorizer.jar")));
  }

  /** Runs the row on a broker that compresses each batch with gzip, which saturates its cores. */
  static Row recompressed(Row row) {
    return new OwnBrokerRow(row, _ -> new String[] {"compression.type=gzip"});
  }

  @Override
  public String name() {
    return row.name();
  }

  @Override
  public void measure(Session session) throws IOException {
    try (BrokerProcess broker =
        BrokerProcess.start(session.contestant().with(settings.in(session)), session.data())) {
      row.measure(session.of(broker));
    }
  }
}
