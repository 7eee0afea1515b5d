package io.barnabas.benchmarks.row;

import java.io.IOException;

/**
 * A read row of the headline run. Measures only brokers with default settings, since the other
 * settings affect only writes. The warm-up is longer, because few, large fetches are slow to
 * trigger JIT compilation.
 */
record HeadlineReadRow(Row row) implements Row {
  private static final int MAX_WARM_UPS = 3;

  @Override
  public String name() {
    return row.name();
  }

  @Override
  public void measure(Session session) throws IOException {
    if (session.contestant().hasDefaultDurability()) {
      row.measure(session.warmingUpLonger(MAX_WARM_UPS));
    }
  }
}
