package io.barnabas.console.history;

import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Converts the history of releases before 0.6.0, one row per partition and sample, to blocks.
 *
 * <p>The rows are deleted last, so an interrupted conversion is repeated.
 */
final class RowMigration {
  /** Bounds the heap. A page is extended to the end of its last sample. */
  private static final int PAGE_ROWS = 5_000;

  private static final Comparator<PartitionLag> BY_PARTITION =
      Comparator.comparing(PartitionLag::topic).thenComparingInt(PartitionLag::partition);

  private record SampleKey(long atMs, String group) {}

  private final Connection database;
  private final String table;

  private RowMigration(Connection database, String table) {
    this.database = database;
    this.table = table;
  }

  /**
   * @param isEmbedded whether no other node uses the database
   */
  static void run(Connection database, Tables tables, boolean isEmbedded) throws SQLException {
    if (!Tables.has(database, tables.lag())) {
      return;
    }
    var rows = new RowMigration(database, tables.lag());
    OptionalLong newestMs = rows.number("select max(at) from " + rows.table);
    if (newestMs.isPresent()) {
      rows.copyTo(new LagStore(database, tables), newestMs.getAsLong());
      // H2 would hold all deleted rows in memory.
      rows.execute((isEmbedded ? "truncate table " : "delete from ") + rows.table);
    }
  }

  private void copyTo(LagStore store, long newestMs) throws SQLException {
    if (store.isConverted(newestMs)) {
      return;
    }
    long doneMs = -1;
    while (doneMs < newestMs) {
      long firstMs = timeOfRow(doneMs, 0).orElse(newestMs);
      Tier due = Tier.of(firstMs, newestMs);
      Tier tier = due == Tier.SAMPLE ? Tier.RECENT : due;
      doneMs =
          Math.min(tier.windowEndMs(firstMs) - 1, timeOfRow(doneMs, PAGE_ROWS).orElse(newestMs));
      String page = " from " + table + " where at >= " + firstMs + " and at <= " + doneMs;
      store.append(tier, doneMs, samples(page));
    }
  }

  private OptionalLong timeOfRow(long afterMs, int offset) throws SQLException {
    return number(
        "select at from "
            + table
            + " where at > "
            + afterMs
            + " order by at limit 1 offset "
            + offset);
  }

  private List<LagSampleFilter.Sample> samples(String page) throws SQLException {
    Map<SampleKey, SortedSet<PartitionLag>> lags = new HashMap<>();
    try (PreparedStatement select =
            database.prepareStatement(
                "select at, consumer, topic, place, behind, behind_ms" + page);
        ResultSet row = select.executeQuery()) {
      while (row.next()) {
        PartitionLag lag =
            new PartitionLag(
                row.getString(3), row.getInt(4), 0, 0, row.getLong(5), row.getLong(6), null);
        SampleKey key = new SampleKey(row.getLong(1), row.getString(2));
        lags.computeIfAbsent(key, _ -> new TreeSet<>(BY_PARTITION)).add(lag);
      }
    }
    List<LagSampleFilter.Sample> samples = new ArrayList<>();
    lags.forEach(
        (key, partitions) -> {
          GroupLag group = new GroupLag(key.group(), "", "", List.of(), List.copyOf(partitions));
          samples.add(new LagSampleFilter.Sample(key.atMs(), group));
        });
    return samples;
  }

  private OptionalLong number(String query) throws SQLException {
    try (Statement statement = database.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() && row.getObject(1) != null
          ? OptionalLong.of(row.getLong(1))
          : OptionalLong.empty();
    }
  }

  private void execute(String update) throws SQLException {
    try (Statement statement = database.createStatement()) {
      statement.execute(update);
    }
  }
}
