package io.barnabas.console.history;

import io.barnabas.console.group.GroupLag;
import io.barnabas.console.group.PartitionLag;
import io.barnabas.console.post.Channel;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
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

  /** A chart has no use for more. */
  private static final int MAX_POINTS = 600;

  private final Connection database;
  private final Tables tables;

  /** The first write forgets too, or a console that restarts often never would. */
  private int addedRows = MAX_ROWS;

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

  /** Notes how far groups are behind; forgets what is too old or too much from time to time. */
  public synchronized void add(long atMs, List<GroupLag> groups) throws SQLException {
    // One commit for all rows: a server flushes its log at each.
    database.setAutoCommit(false);
    try {
      insert(atMs, groups);
    } finally {
      database.setAutoCommit(true);
    }
    if (addedRows > MAX_ROWS / 100) {
      addedRows = 0;
      forget(atMs - KEPT_MS);
    }
  }

  private void insert(long atMs, List<GroupLag> groups) throws SQLException {
    try (PreparedStatement row =
        database.prepareStatement("insert into " + tables.lag() + " values (?, ?, ?, ?, ?, ?)")) {
      for (GroupLag group : groups) {
        for (PartitionLag partition : group.partitions()) {
          row.setLong(1, atMs);
          row.setString(2, cut(group.id()));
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

  /** How far a group was behind since a time; of a long time fewer points are given. */
  public Series of(String group, long sinceMs) throws SQLException {
    return of(group, sinceMs, _ -> true);
  }

  /** The same in some topics only. */
  public synchronized Series of(String group, long sinceMs, Predicate<String> topics)
      throws SQLException {
    SortedMap<Long, SortedMap<String, long[]>> byTime = new TreeMap<>();
    try (PreparedStatement rows =
        database.prepareStatement(
            "select at, topic, place, behind, behind_ms, consumer from "
                + tables.lag()
                + " where consumer = ? and at >= ?")) {
      rows.setString(1, cut(group));
      rows.setLong(2, sinceMs);
      ResultSet found = rows.executeQuery();
      while (found.next()) {
        // MySQL compares without trailing spaces.
        if (!topics.test(found.getString(2)) || !cut(group).equals(found.getString(6))) {
          continue;
        }
        byTime
            .computeIfAbsent(found.getLong(1), _ -> new TreeMap<>())
            .put(
                found.getString(2) + "-" + found.getInt(3),
                new long[] {found.getLong(4), found.getLong(5)});
      }
    }
    return seriesOf(byTime);
  }

  private static Series seriesOf(SortedMap<Long, SortedMap<String, long[]>> byTime) {
    Series series =
        new Series(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
    byTime
        .values()
        .forEach(
            at -> at.keySet().forEach(name -> series.partitions().put(name, new ArrayList<>())));
    int step = Math.ceilDiv(Math.max(1, byTime.size()), MAX_POINTS);
    int index = 0;
    for (var entry : byTime.entrySet()) {
      if (index++ % step != 0) {
        continue;
      }
      series.times().add(TimeUnit.MILLISECONDS.toSeconds(entry.getKey()));
      series.messages().add(entry.getValue().values().stream().mapToLong(lag -> lag[0]).sum());
      series
          .seconds()
          .add(
              entry.getValue().values().stream().mapToLong(lag -> lag[1]).max().orElse(0) / 1000.0);
      series
          .partitions()
          .forEach(
              (name, values) -> {
                long[] lag = entry.getValue().get(name);
                values.add(lag == null ? 0 : lag[0]);
              });
    }
    return series;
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
