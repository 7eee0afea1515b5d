package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.QuickAuthorizer;
import java.io.IOException;

/** Another row, on a broker of its own that asks an authorizer plugin. */
record AuthorizedRow(Row row) implements Row {
  @Override
  public String name() {
    return row.name();
  }

  @Override
  public void measure(Session session) throws IOException {
    String[] plugin = QuickAuthorizer.settings(session.broker().folder().resolve("authorizer.jar"));
    try (BrokerProcess broker =
        BrokerProcess.start(session.contestant().with(plugin), session.data())) {
      row.measure(session.of(broker));
    }
  }
}
