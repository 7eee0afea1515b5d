package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.PageCache;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Produces at full speed, then reads the whole topic once on each connection. */
record FirstReadRow(String name, long bytes, List<Pass> passes) implements Row {
  /**
   * One pass over the topic.
   *
   * @param isCold whether to evict the topic from the page cache first
   * @param rate the metric for the combined rate of all connections
   * @param deviceReads the metric for the bytes read from the device per byte of the topic
   */
  record Pass(int connections, boolean isCold, Metric rate, Metric deviceReads) {}

  @Override
  public void measure(Session session) throws IOException {
    Filling.Filled filled = Filling.ofBacklog(name, bytes).into(session.broker(), session.data());
    for (Pass pass : passes) {
      read(session, filled, pass);
    }
  }

  private void read(Session session, Filling.Filled filled, Pass pass) throws IOException {
    if (pass.isCold()) {
      PageCache.forget(session.broker().folder());
    }
    long readBefore = session.broker().figures().deviceBytesRead();
    session.profiler().begin(session.broker().pid());
    List<ColdReader> readers = new ArrayList<>();
    try {
      while (readers.size() < pass.connections()) {
        readers.add(ColdReader.start(session.broker().address(), filled));
      }
      double slowest =
          readers.stream().mapToDouble(ColdReader::bytesPerSecondAtTheEnd).min().orElseThrow();
      session.record(pass.rate(), pass.connections() * slowest / 1e6);

    } finally {
      readers.forEach(ColdReader::close);
      session.profiler().end(session.broker().pid(), session.contestant().title() + " " + name);
    }
    double readBytes = session.broker().figures().deviceBytesRead() - readBefore;
    session.record(pass.deviceReads(), readBytes / filled.bytes());
  }
}
