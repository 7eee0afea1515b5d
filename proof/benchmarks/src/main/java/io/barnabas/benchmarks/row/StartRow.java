package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import java.io.IOException;

/** Takes the start of the turn's broker, and so many more on empty folders. */
record StartRow(int more) implements Row {
  @Override
  public String name() {
    return "start";
  }

  @Override
  public void measure(Session session) throws IOException {
    session.record(Metric.START, session.broker().startSeconds());
    for (int i = 0; i < more; i++) {
      try (BrokerProcess another = BrokerProcess.start(session.contestant(), session.data())) {
        session.record(Metric.START, another.startSeconds());
      }
    }
  }
}
