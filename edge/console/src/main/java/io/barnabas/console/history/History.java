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
 * is asked of it is understood by H2, PostgreSQL, MySQL and MariaDB. Any thread may call; one works
 * at a time.
 */
public final class History implements AutoCloseable {
  private static final long KEPT_MS = TimeUnit.DAYS.toMillis(7);
  private static final int MAX_ROWS = 500_000;

  private static final int MAX_GROUP_CHARS = 500;
  private static final int PATIENCE_SECONDS = 5;

  /** A chart has no use for more. */
  private static final int MAX_POINTS = 600;

  private final Connection database;
  private int addedRows;

  private History(Connection database) {
    this.database = database;
  }

  /**
   * Opens the database, and makes the tables where there are none.
   *
   * @throws SQLException if it can't be used
   */
  public static History open(HistoryAddress address) throws SQLException {
    Connection database = address.connect();
    try (Statement statement = database.createStatement()) {
      if (!has(database, "lag")) {
        statement.execute(
            "create table lag (at bigint not null, consumer varchar(500) not null,"
                + " topic varchar(249) not null, place int not null, behind bigint not null,"
                + " behind_ms bigint not null)");
        statement.execute("create index lag_by_consumer on lag (consumer, at)");
        statement.execute("create index lag_by_time on lag (at)");
      }
      if (!has(database, "channel")) {
        statement.execute(
            "create table channel (id bigint primary key, kind varchar(20) not null,"
                + " url varchar(2000) not null)");
      }
      return new History(database);
    } catch (SQLException e) {
      database.close();
      throw e;
    }
  }

  /** Databases differ in the case that names have in their books. */
  private static boolean has(Connection database, String table) {
    try (Statement statement = database.createStatement();
        ResultSet _ = statement.executeQuery("select 1 from " + table + " where 1 = 0")) {
      return true;
    } catch (SQLException _) {
      return false;
    }
  }

  /** Whether it still answers; a server may have been away. */
  public synchronized boolean isAlive() throws SQLException {
    return database.isValid(PATIENCE_SECONDS);
  }

  /** Databases have an end to their texts, and groups may have any name. */
  private static String cut(String group) {
    return group.length() > MAX_GROUP_CHARS ? group.substring(0, MAX_GROUP_CHARS) : group;
  }

  /** Notes how far groups are behind; forgets what is too old or too much from time to time. */
  public synchronized void add(long atMs, List<GroupLag> groups) throws SQLException {
    try (PreparedStatement row =
        database.prepareStatement("insert into lag values (?, ?, ?, ?, ?, ?)")) {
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
    if (addedRows > MAX_ROWS / 100) {
      addedRows = 0;
      forget(atMs - KEPT_MS);
    }
  }

  private void forget(long beforeMs) throws SQLException {
    long firstMs = beforeMs;
    try (Statement statement = database.createStatement();
        ResultSet last =
            statement.executeQuery(
                "select at from lag order by at desc limit 1 offset " + MAX_ROWS)) {
      if (last.next()) {
        firstMs = Math.max(firstMs, last.getLong(1) + 1);
      }
    }
    try (PreparedStatement old = database.prepareStatement("delete from lag where at < ?")) {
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
            "select at, topic, place, behind, behind_ms from lag where consumer = ? and at >= ?")) {
      rows.setString(1, cut(group));
      rows.setLong(2, sinceMs);
      ResultSet found = rows.executeQuery();
      while (found.next()) {
        if (!topics.test(found.getString(2))) {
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
        ResultSet found = statement.executeQuery("select id, kind, url from channel order by id")) {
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
        database.prepareStatement("insert into channel (id, kind, url) values (?, ?, ?)")) {
      row.setLong(1, id);
      row.setString(2, kind.name());
      row.setString(3, url);
      row.executeUpdate();
    }
  }

  public synchronized void removeChannel(long id) throws SQLException {
    try (PreparedStatement row = database.prepareStatement("delete from channel where id = ?")) {
      row.setLong(1, id);
      row.executeUpdate();
    }
  }

  @Override
  public synchronized void close() throws SQLException {
    database.close();
  }
}
