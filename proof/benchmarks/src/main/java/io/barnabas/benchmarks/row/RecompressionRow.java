package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.server.BrokerProcess;
import java.io.IOException;

/**
 * Another row, on a broker of its own that compresses each batch with gzip: a flood for its cores.
 */
record RecompressionRow(Row row) implements Row {
  @Override
  public String name() {
    return row.name();
  }

  @Override
  public void measure(Session session) throws IOException {
    try (BrokerProcess broker =
        BrokerProcess.start(session.contestant().with("compression.type=gzip"), session.data())) {
      row.measure(session.of(broker));
    }
  }
}
