package io.barnabas.console.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Copies a cluster's history from the embedded database to a database server, once. A standalone
 * console may have written to the embedded database even though a server was configured.
 */
final class EmbeddedImport {
  private static final int BATCH_ROWS = 100;

  private EmbeddedImport() {}

  static void run(HistoryAddress address, Connection server) throws SQLException {
    Path mark = Path.of(address.file() + ".imported");
    HistoryAddress embedded = address.embedded();
    if (address.url().isEmpty()
        || address.cluster().isEmpty()
        || !embedded.exists()
        || Files.exists(mark)) {
      return;
    }
    Tables from = Tables.of(embedded);
    Tables to = Tables.of(address);
    try (Connection file = embedded.connect();
        Statement settings = file.createStatement()) {
      from.createChannels(file);
      from.createBlocks(file);
      RowMigration.run(file, from, true);
      to.createBlocks(server);
      // Otherwise H2 loads all blocks before it returns the first.
      settings.execute("set lazy_query_execution true");
      server.setAutoCommit(false);
      copy(file, from.blocks(), server, to.blocks());
      copy(file, from.channel(), server, to.channel());
      server.commit();
      server.setAutoCommit(true);
      Files.createFile(mark);
    } catch (IOException e) {
      throw new SQLException(mark + " can't be created: " + e, e);
    }
  }

  /**
   * Skips a table that already has rows: an earlier import filled it but did not write the marker
   * file.
   */
  private static void copy(Connection file, String from, Connection server, String to)
      throws SQLException {
    try (Statement check = server.createStatement();
        ResultSet any = check.executeQuery("select 1 from " + to + " limit 1")) {
      if (any.next()) {
        return;
      }
    }
    try (Statement select = file.createStatement();
        ResultSet rows = select.executeQuery("select * from " + from)) {
      int columns = rows.getMetaData().getColumnCount();
      try (PreparedStatement insert =
          server.prepareStatement(
              "insert into " + to + " values (?" + ", ?".repeat(columns - 1) + ")")) {
        for (int count = 1; rows.next(); count++) {
          for (int column = 1; column <= columns; column++) {
            Object value = rows.getObject(column);
            insert.setObject(column, value instanceof String text ? History.storable(text) : value);
          }
          insert.addBatch();
          if (count % BATCH_ROWS == 0) {
            insert.executeBatch();
          }
        }
        insert.executeBatch();
      }
    }
  }
}
