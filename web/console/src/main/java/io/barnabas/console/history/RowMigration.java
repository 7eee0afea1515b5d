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
 * <p>The rows stay until all of them have expired, because an earlier release needs them after a
 * rollback, or if it shares the database. The conversion is repeated if it was interrupted, or if
 * such a release has added rows.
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

  /** Returns whether the database has an earlier release's table. */
  static boolean run(Connection database, Tables tables) throws SQLException {
    boolean hasTable = Tables.has(database, tables.lag());
    if (hasTable) {
      new RowMigration(database, tables.lag()).copyTo(new LagStore(database, tables));
    }
    return hasTable;
  }

  /**
   * Deletes the rows once the newest has expired.
   *
   * @param isEmbedded whether no other node uses the database
   */
  static void expire(Connection database, Tables tables, boolean isEmbedded, long nowMs)
      throws SQLException {
    var rows = new RowMigration(database, tables.lag());
    long beforeMs = nowMs - LagStore.KEPT_MS;
    if (rows.newestMs().orElse(nowMs) < beforeMs) {
      // H2 would hold all deleted rows in memory.
      rows.execute(
          isEmbedded
              ? "truncate table " + rows.table
              : "delete from " + rows.table + " where at < " + beforeMs);
    }
  }

  private OptionalLong newestMs() throws SQLException {
    return number("select max(at) from " + table);
  }

  private void copyTo(LagStore store) throws SQLException {
    OptionalLong newest = newestMs();
    if (newest.isEmpty() || store.isConverted(newest.getAsLong())) {
      return;
    }
    long newestMs = newest.getAsLong();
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
    store.markConverted(newestMs);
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
