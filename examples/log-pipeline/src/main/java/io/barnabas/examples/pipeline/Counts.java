package io.barnabas.examples.pipeline;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Counts the lines of the last two minutes, for the page. */
@RestController
class Counts {
  private static final int SECONDS = 120;

  private final JdbcClient database;

  Counts(JdbcClient database) {
    this.database = database;
  }

  record InSecond(int age, String level, long lines) {}

  record OfSource(String source, String level, long lines) {}

  record Line(long timeMs, String source, String text) {}

  record Figures(
      int seconds, List<InSecond> overTime, List<OfSource> bySource, List<Line> errors) {}

  @GetMapping("/counts")
  Figures counts() {
    long now = Instant.now().getEpochSecond();
    Map<String, Long> times = Map.of("now", now, "since", (now - SECONDS + 1) * 1000);
    return new Figures(
        SECONDS,
        query(
            "select :now - time_ms / 1000 as age, level, count(*) as lines from line"
                + " where time_ms >= :since group by age, level",
            times,
            InSecond.class),
        query(
            "select source, level, count(*) as lines from line"
                + " where time_ms >= :since group by source, level order by source, level",
            times,
            OfSource.class),
        query(
            "select time_ms, source, text from line"
                + " where time_ms >= :since and level = 'ERROR' order by time_ms desc limit 6",
            times,
            Line.class));
  }

  private <T> List<T> query(String sql, Map<String, Long> times, Class<T> row) {
    return database.sql(sql).params(times).query(row).list();
  }
}
