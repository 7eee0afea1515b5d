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
  static final String BLOCK_KEY = "end_ms, slot, window_ms, bytes, id";
  private static final String BLOCK_COLUMNS =
      "end_ms bigint not null, slot int not null, window_ms bigint not null, bytes int not null,"
          + " id bigint not null";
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
   * The table of releases before 0.6.0. Quoted only for MySQL, where {@code lag} is reserved. In
   * other databases, quoting would change the case of the existing table's name.
   */
  String lag() {
    return isMySql ? "`" + prefix + "lag`" : prefix + "lag";
  }

  String channel() {
    return prefix + "channel";
  }

  String blocks() {
    return prefix + "lag_block";
  }

  void createChannels(Connection database) throws SQLException {
    create(database, channel(), CHANNEL_COLUMNS);
  }

  void createBlocks(Connection database) throws SQLException {
    String binary = isMySql ? "mediumblob" : "bytea";
    create(
        database,
        blocks(),
        "%s, points %s not null, primary key (%s)".formatted(BLOCK_COLUMNS, binary, BLOCK_KEY));
  }

  /** Creates the table if it is missing. Several brokers may do so concurrently. */
  private void create(Connection database, String table, String columns) throws SQLException {
    if (has(database, table)) {
      return;
    }
    String create =
        "create table if not exists %s (%s)%s".formatted(table, columns, isMySql ? MYSQL_TEXT : "");
    try (Statement statement = database.createStatement()) {
      statement.execute(create);
    } catch (SQLException e) {
      throw new SQLException(
          "%s. If the user may not create tables, run \"%s\" and grant select, insert and delete"
              .formatted(e.getMessage(), create),
          e);
    }
  }

  /**
   * Checked before creating a table, because the database user may be allowed to write to tables
   * but not to create them.
   */
  static boolean has(Connection database, String table) {
    try (Statement statement = database.createStatement();
        ResultSet _ = statement.executeQuery("select 1 from " + table + " where 1 = 0")) {
      return true;
    } catch (SQLException _) {
      return false;
    }
  }
}
