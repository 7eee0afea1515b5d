package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.PageCache;
import java.io.IOException;

/**
 * Measures reading a backlog: right after it was produced, after eviction from the page cache, and
 * while a producer writes. Skips Kafka with an fsync per append, since that setting does not affect
 * reads.
 */
record BacklogRow(long bytes) implements Row {
  @Override
  public String name() {
    return "backlog";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (session.contestant().title().equals(Contestant.KAFKA_SYNCING)) {
      return;
    }
    Filling.Filled recent = fill(session, "recent");
    session.record(Metric.CATCH_UP, CatchUpRow.megabytesPerSecond(session, recent));
    Filling.Filled old = fill(session, "old");
    PageCache.forget(session.broker().folder());
    session.record(Metric.COLD_CATCH_UP, CatchUpRow.megabytesPerSecond(session, old));
    new ColdRow(bytes).measure(session);
  }

  private Filling.Filled fill(Session session, String topic) throws IOException {
    return Filling.ofBacklog(topic, bytes).into(session.broker(), session.data());
  }
}
