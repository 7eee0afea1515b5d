package io.barnabas.console.history;

import io.barnabas.console.post.Channel;
import io.barnabas.observability.group.GroupLag;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps how far groups were behind, for a week and at a step that grows with age, in a database.
 * What is asked of it is understood by H2, PostgreSQL, MySQL, MariaDB and SQLite. Any thread may
 * call; one works at a time.
 */
public final class History implements AutoCloseable {
  private static final Pattern UNSTORABLE = Pattern.compile("[\\x00\\p{Cs}]");
  private static final int MAX_GROUP_CHARS = 500;
  private static final int PATIENCE_SECONDS = 5;

  private final Connection database;
  private final Tables tables;
  private final boolean isEmbedded;
  private @Nullable LagStore store;
  private long compactedWindowEndMs;
  private LagSampleFilter plateaus = LagSampleFilter.NONE;

  private History(Connection database, Tables tables, boolean isEmbedded) {
    this.isEmbedded = isEmbedded;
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
      tables.createChannels(database);
      EmbeddedImport.run(address, database);
      return new History(database, tables, address.url().isEmpty());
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
  static String cut(String group) {
    return storable(group.length() > MAX_GROUP_CHARS ? group.substring(0, MAX_GROUP_CHARS) : group);
  }

  /** PostgreSQL refuses a NUL, and no database takes half a surrogate pair. */
  static String storable(String text) {
    return UNSTORABLE.matcher(text).replaceAll("?");
  }

  /**
   * Notes the lag of all groups, where it has changed; forgets what is too old or too much from
   * time to time.
   */
  public synchronized void add(long atMs, List<GroupLag> groups) throws SQLException {
    LagSampleFilter next = plateaus.after(atMs, groups);
    if (!next.due().isEmpty()) {
      store().append(Tier.SAMPLE, atMs, next.due());
    }
    plateaus = next;
    if (Tier.RECENT.windowEndMs(atMs) != compactedWindowEndMs) {
      store().compact(atMs, LagStore.MAX_BYTES);
      compactedWindowEndMs = Tier.RECENT.windowEndMs(atMs);
    }
  }

  /** Prepared at first use, so that alert channels work even if the migration fails. */
  private LagStore store() throws SQLException {
    if (store == null) {
      tables.createBlocks(database);
      RowMigration.run(database, tables, isEmbedded);
      store = new LagStore(database, tables);
    }
    return store;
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

  /** How far a group was behind in some topics since a time; a long time has fewer points. */
  public synchronized Series of(String group, long sinceMs, Predicate<String> topics)
      throws SQLException {
    return chartOf(group, sinceMs, topics).since(sinceMs);
  }

  /**
   * A group's lag, summed over its partitions.
   *
   * @param times seconds since the epoch
   * @param gaps the indexes of the samples that follow a time without samples
   */
  public record Totals(List<Long> times, List<Long> messages, List<Integer> gaps) {}

  public synchronized Totals totalsOf(String group, long sinceMs, Predicate<String> topics)
      throws SQLException {
    return chartOf(group, sinceMs, topics).totalsSince(sinceMs);
  }

  private LagChart chartOf(String group, long sinceMs, Predicate<String> topics)
      throws SQLException {
    // A plateau that reaches past sinceMs has a point at most MAX_GAP_MS earlier.
    long firstMs = Math.max(0, sinceMs) - LagSampleFilter.MAX_GAP_MS;
    LagChart chart = new LagChart();
    store().read(cut(group), firstMs).forEach(it -> chart.add(it.only(topics)));
    plateaus.unwritten(group).ifPresent(latest -> chart.add(latest.point().only(topics)));
    return chart;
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

  /** Stores the ends of the plateaus, so that the gap in the chart begins no earlier than now. */
  @Override
  public synchronized void close() throws SQLException {
    try (database) {
      List<LagSampleFilter.Sample> ends = plateaus.after(0, List.of()).due();
      if (!ends.isEmpty() && isAlive()) {
        store().append(Tier.SAMPLE, ends.getFirst().atMs(), ends);
      }
    }
  }
}
