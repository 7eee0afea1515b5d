package io.barnabas.benchmarks.row;

import java.io.IOException;

/**
 * A read row of the headline run. Only the brokers with default settings take part, as the others
 * differ in writing alone. Fetches are few and large, so their code gets longer to compile.
 */
record HeadlineReadRow(Row row) implements Row {
  private static final int MAX_WARM_UPS = 3;

  @Override
  public String name() {
    return row.name();
  }

  @Override
  public void measure(Session session) throws IOException {
    if (session.contestant().hasDefaults()) {
      row.measure(session.warmingUpLonger(MAX_WARM_UPS));
    }
  }
}
