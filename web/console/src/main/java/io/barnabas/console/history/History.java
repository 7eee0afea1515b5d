package io.barnabas.console.history;

import io.barnabas.console.group.GroupLag;
import io.barnabas.console.group.PartitionLag;
import io.barnabas.console.post.Channel;
import io.barnabas.environment.Internal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Keeps how far groups were behind, for a week and up to half a million rows, in a database. What
 * is asked of it is understood by H2, PostgreSQL, MySQL, MariaDB and SQLite. Any thread may call;
 * one works at a time.
 */
public final class History implements AutoCloseable {
  private static final long KEPT_MS = TimeUnit.DAYS.toMillis(7);
  private static final int MAX_ROWS = 500_000;

  private static final int MAX_GROUP_CHARS = 500;
  private static final int PATIENCE_SECONDS = 5;

  /** With more committed offsets than this, a row holds a group's lag in a whole topic. */
  private static final int MAX_PARTITION_ROWS = 5_000;

  private static final long PAUSE_MS_PER_ROW = 20;
  private static final long MAX_PAUSE_MS = TimeUnit.MINUTES.toMillis(10);

  private final Connection database;
  private final Tables tables;

  /** The first write forgets too, or a console that restarts often never would. */
  private int addedRows = MAX_ROWS;

  private long forgotMs;
  private long pacedMs;
  private long pauseMs;
  private LagSampleFilter plateaus = LagSampleFilter.NONE;

  private History(Connection database, Tables tables) {
    this.database = database;
    this.tables = tables;
  }

  /**
   * Opens the database, and makes the tables where there are none.
   *
   * @throws SQLException if it can't be used
   */
  public static History open(HistoryAddress address) throws SQLException {
    Connection database = address.connect();
    try {
      Tables tables = Tables.of(address);
      tables.create(database);
      EmbeddedImport.run(address, database);
      return new History(database, tables);
    } catch (SQLException e) {
      database.close();
      throw e;
    }
  }

  /** Whether it still answers; a server may have been away. */
  public synchronized boolean isAlive() throws SQLException {
    return database.isValid(PATIENCE_SECONDS);
  }

  /** Databases have an end to their texts, and groups may have any name. */
  private static String cut(String group) {
    return storable(group.length() > MAX_GROUP_CHARS ? group.substring(0, MAX_GROUP_CHARS) : group);
  }

  /** PostgreSQL refuses a NUL, and no database takes half a surrogate pair. */
  static String storable(String text) {
    return text.replaceAll("[\\x00\\p{Cs}]", "?");
  }

  /**
   * Notes the lag of all groups, where it has changed; forgets what is too old or too much from
   * time to time.
   */
  public synchronized void add(long atMs, List<GroupLag> groups) throws SQLException {
    LagSampleFilter next = plateaus.after(atMs, groups);
    if (!next.due().isEmpty()) {
      // One commit for all rows: a server flushes its log at each.
      database.setAutoCommit(false);
      try {
        insert(next.due());
      } finally {
        database.setAutoCommit(true);
      }
    }
    plateaus = next;
    if (addedRows > MAX_ROWS / 100 || atMs - forgotMs > LagSampleFilter.MAX_GAP_MS) {
      addedRows = 0;
      forgotMs = atMs;
      forget(atMs - KEPT_MS);
    }
  }

  /**
   * As {@link #add}, but skips samples and sums up partitions, so that thousands of busy groups do
   * not replace the whole history within a minute.
   */
  @Internal
  public synchronized void addPaced(long atMs, List<GroupLag> groups) throws SQLException {
    if (atMs >= pacedMs && atMs - pacedMs < pauseMs) {
      return;
    }
    boolean isLarge =
        groups.stream().mapToInt(it -> it.partitions().size()).sum() > MAX_PARTITION_ROWS;
    add(atMs, isLarge ? groups.stream().map(History::byTopic).toList() : groups);
    long rows = plateaus.due().stream().mapToLong(it -> it.group().partitions().size()).sum();
    pacedMs = atMs;
    pauseMs = isLarge ? Math.min(MAX_PAUSE_MS, rows * PAUSE_MS_PER_ROW) : 0;
  }

  private static GroupLag byTopic(GroupLag group) {
    Map<String, PartitionLag> topics = new TreeMap<>();
    for (PartitionLag it : group.partitions()) {
      topics.merge(
          it.topic(),
          it,
          (sum, _) ->
              new PartitionLag(
                  it.topic(),
                  -1,
                  sum.committed() + it.committed(),
                  sum.end() + it.end(),
                  Math.max(0, sum.lag()) + Math.max(0, it.lag()),
                  Math.max(sum.lagMs(), it.lagMs()),
                  null));
    }
    return new GroupLag(
        group.id(), group.state(), group.protocol(), List.of(), List.copyOf(topics.values()));
  }

  private void insert(List<LagSampleFilter.Sample> samples) throws SQLException {
    try (PreparedStatement row =
        database.prepareStatement("insert into " + tables.lag() + " values (?, ?, ?, ?, ?, ?)")) {
      for (LagSampleFilter.Sample sample : samples) {
        String group = cut(sample.group().id());
        for (PartitionLag partition : sample.group().partitions()) {
          row.setLong(1, sample.atMs());
          row.setString(2, group);
          row.setString(3, partition.topic());
          row.setInt(4, partition.partition());
          row.setLong(5, Math.max(0, partition.lag()));
          row.setLong(6, partition.lagMs());
          row.addBatch();
          addedRows++;
        }
      }
      row.executeBatch();
    }
  }

  private void forget(long beforeMs) throws SQLException {
    long firstMs = beforeMs;
    try (Statement statement = database.createStatement();
        ResultSet last =
            statement.executeQuery(
                "select at from "
                    + tables.lag()
                    + " order by at desc limit 1 offset "
                    + MAX_ROWS)) {
      if (last.next()) {
        firstMs = Math.max(firstMs, last.getLong(1) + 1);
      }
    }
    try (PreparedStatement old =
        database.prepareStatement("delete from " + tables.lag() + " where at < ?")) {
      old.setLong(1, firstMs);
      old.executeUpdate();
    }
  }

  /**
   * How far a group was behind.
   *
   * @param times seconds since the epoch
   * @param seconds age of the oldest message left to read
   * @param partitions messages left to read of each, by topic and number
   */
  public record Series(
      List<Long> times,
      List<Long> messages,
      List<Double> seconds,
      SortedMap<String, List<Long>> partitions) {}

  /**
   * How far a group was behind since a time; of a long time fewer points are given.
   *
   * @deprecated use {@link #of(String, long, Predicate)}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public Series of(String group, long sinceMs) throws SQLException {
    return of(group, sinceMs, _ -> true);
  }

  /** The same in some topics only. */
  public synchronized Series of(String group, long sinceMs, Predicate<String> topics)
      throws SQLException {
    LagChart chart = new LagChart();
    try (PreparedStatement rows =
        database.prepareStatement(
            "select at, topic, place, behind, behind_ms, consumer from "
                + tables.lag()
                + " where consumer = ? and at >= ?")) {
      rows.setString(1, cut(group));
      rows.setLong(2, lastRowBefore(group, sinceMs));
      ResultSet found = rows.executeQuery();
      while (found.next()) {
        // MySQL compares without trailing spaces.
        if (topics.test(found.getString(2)) && cut(group).equals(found.getString(6))) {
          chart.add(
              found.getLong(1),
              found.getString(2),
              found.getInt(3),
              found.getLong(4),
              found.getLong(5));
        }
      }
    }
    plateaus.unwritten(group).ifPresent(latest -> chart.add(latest, topics));
    return chart.since(sinceMs);
  }

  /** Where a plateau may begin that reaches past a time; that time if there is no such row. */
  private long lastRowBefore(String group, long atMs) throws SQLException {
    try (PreparedStatement rows =
        database.prepareStatement(
            "select max(at) from " + tables.lag() + " where consumer = ? and at < ? and at >= ?")) {
      rows.setString(1, cut(group));
      rows.setLong(2, atMs);
      rows.setLong(3, atMs - LagSampleFilter.MAX_GAP_MS);
      ResultSet found = rows.executeQuery();
      return found.next() && found.getObject(1) != null ? found.getLong(1) : atMs;
    }
  }

  /** Where alerts are sent to. */
  public synchronized List<Channel> channels() throws SQLException {
    List<Channel> channels = new ArrayList<>();
    try (Statement statement = database.createStatement();
        ResultSet found =
            statement.executeQuery(
                "select id, kind, url from " + tables.channel() + " order by id")) {
      while (found.next()) {
        channels.add(
            new Channel(
                found.getLong(1), Channel.Kind.valueOf(found.getString(2)), found.getString(3)));
      }
    }
    return channels;
  }

  public synchronized void add(Channel.Kind kind, String url) throws SQLException {
    long id = channels().stream().mapToLong(Channel::id).max().orElse(0) + 1;
    try (PreparedStatement row =
        database.prepareStatement(
            "insert into " + tables.channel() + " (id, kind, url) values (?, ?, ?)")) {
      row.setLong(1, id);
      row.setString(2, kind.name());
      row.setString(3, url);
      row.executeUpdate();
    }
  }

  public synchronized void removeChannel(long id) throws SQLException {
    try (PreparedStatement row =
        database.prepareStatement("delete from " + tables.channel() + " where id = ?")) {
      row.setLong(1, id);
      row.executeUpdate();
    }
  }

  @Override
  public synchronized void close() throws SQLException {
    database.close();
  }
}
