package io.barnabas.console.history;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.UUID;

/**
 * The tables of one cluster's history.
 *
 * @param prefix the table name prefix, which separates clusters that share a database
 */
record Tables(String prefix, boolean isMySql) {
  private static final int NAME_CHARS = 20;
  private static final int HASH_CHARS = 8;
  private static final String LAG_COLUMNS =
      "at bigint not null, consumer varchar(500) not null, topic varchar(249) not null,"
          + " place int not null, behind bigint not null, behind_ms bigint not null";
  private static final String CHANNEL_COLUMNS =
      "id bigint primary key, kind varchar(20) not null, url varchar(2000) not null";

  /** The server's default character set may be latin1, which can't store Chinese names. */
  private static final String MYSQL_TEXT = " default character set utf8mb4 collate utf8mb4_bin";

  static Tables of(HistoryAddress address) {
    boolean isShared = !address.url().isEmpty() && !address.cluster().isEmpty();
    return new Tables(isShared ? prefix(address.cluster()) : "", isMySql(address.url()));
  }

  static boolean isMySql(String url) {
    return url.startsWith("jdbc:mysql:") || url.startsWith("jdbc:mariadb:");
  }

  /** The hash distinguishes cluster names that are equal after sanitizing and truncation. */
  private static String prefix(String cluster) {
    String plain = cluster.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
    String hash = UUID.nameUUIDFromBytes(cluster.getBytes(StandardCharsets.UTF_8)).toString();
    return "barnabas_%s_%s_"
        .formatted(
            plain.substring(0, Math.min(plain.length(), NAME_CHARS)),
            hash.substring(0, HASH_CHARS));
  }

  /**
   * Quoted only for MySQL, where {@code lag} is reserved. In other databases, quoting would change
   * the case of the existing table's name.
   */
  String lag() {
    return isMySql ? "`" + prefix + "lag`" : prefix + "lag";
  }

  String channel() {
    return prefix + "channel";
  }

  /** Creates the missing tables. Several brokers may do so concurrently. */
  void create(Connection database) throws SQLException {
    try (Statement statement = database.createStatement()) {
      if (!has(database, lag())) {
        createLag(statement);
      }
      if (!has(database, channel())) {
        statement.execute(
            "create table if not exists %s (%s)%s"
                .formatted(channel(), CHANNEL_COLUMNS, isMySql ? MYSQL_TEXT : ""));
      }
    }
  }

  private void createLag(Statement statement) throws SQLException {
    String create = "create table if not exists " + lag() + " (" + LAG_COLUMNS;
    if (isMySql) {
      // MySQL's older row formats can index only 767 bytes of a column.
      statement.execute(create + ", index (consumer(190), at), index (at))" + MYSQL_TEXT);
    } else {
      statement.execute(create + ")");
      statement.execute(
          "create index if not exists %s_by_consumer on %<s (consumer, at)".formatted(lag()));
      statement.execute("create index if not exists %s_by_time on %<s (at)".formatted(lag()));
    }
  }

  /**
   * Checked before creating a table, because the database user may be allowed to write to tables
   * but not to create them.
   */
  private static boolean has(Connection database, String table) {
    try (Statement statement = database.createStatement();
        ResultSet _ = statement.executeQuery("select 1 from " + table + " where 1 = 0")) {
      return true;
    } catch (SQLException _) {
      return false;
    }
  }
}
