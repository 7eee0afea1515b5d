package io.barnabas.console.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.console.post.Channel;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the history in a real MariaDB, through its own driver and through MySQL's. */
@Tag("slow")
class HistoryOnMariaDbTest {
  /** The JDBC options from Kafka Eagle's config file. */
  private static final String OPTIONS =
      "?useUnicode=true&characterEncoding=UTF-8&zeroDateTimeBehavior=convertToNull";

  @TempDir Path folder;

  @Test
  void eitherDriverKeepsItAndTheServerMayBeAway() throws IOException, SQLException {
    assumeTrue(
        Files.isExecutable(MariaDbServer.PROGRAM),
        "there is no MariaDB (Debian: apt install mariadb-server)");
    try (MariaDbServer server = new MariaDbServer(folder)) {
      for (String driver : new String[] {"mariadb", "mysql"}) {
        Path drivers = only(driver);
        takeOverFromEagle(server.url("mysql", "ke_" + driver) + OPTIONS, drivers, driver);
      }
      Path drivers = folder.resolve("mariadb");
      String url = server.url("mariadb", "own");
      assertThatThrownBy(
              () ->
                  History.open(
                      new HistoryAddress(url + "?user=ann&password=hunter2", drivers, folder)))
          .hasMessageContaining("Access denied")
          .hasMessageNotContaining("hunter2");
      outliveAnOutage(server, new HistoryAddress(url, drivers, folder, MariaDbServer.LOGIN, ""));
    }
  }

  private Path only(String driver) throws IOException {
    Path drivers = Files.createDirectory(folder.resolve(driver));
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(Path.of("target", "drivers"), driver + "*.jar")) {
      for (Path jar : jars) {
        Files.copy(jar, drivers.resolve(jar.getFileName()));
      }
    }
    return drivers;
  }

  /**
   * Two clusters share a database that does not exist yet. The first cluster has an embedded
   * history to import.
   */
  private void takeOverFromEagle(String url, Path drivers, String name) throws SQLException {
    Path file = folder.resolve("console.of." + name);
    ReleasedTables.fill(new HistoryAddress("", drivers, file));
    HistoryAddress first = new HistoryAddress(url, drivers, file, MariaDbServer.LOGIN, "a.1");
    try (History history = History.open(first);
        History other =
            History.open(new HistoryAddress(url, drivers, folder, MariaDbServer.LOGIN, "A-1"))) {
      ReleasedTables.assertReadable(history);
      ReleasedTables.assertKeepsAnyName(history);
      assertThat(other.channels()).isEmpty();
      assertThat(other.of("mail", 0, _ -> true).times()).isEmpty();
      history.removeChannel(1);
    }
    try (History history = History.open(first)) {
      assertThat(history.channels()).as("imported only once").isEmpty();
    }
    try (Connection database = first.connect();
        Statement sql = database.createStatement()) {
      sql.execute(
          "create table "
              + Tables.of(first).lag()
              + " select 10000 as at, 'rows' as consumer, 'orders' as topic, 0 as place,"
              + " 42 as behind, 0 as behind_ms");
    }
    try (History history = History.open(first)) {
      assertThat(history.of("rows", 0, _ -> true).messages()).containsExactly(42L);
    }
    ReleasedTables.assertSharedByNodes(first);
  }

  private static void outliveAnOutage(MariaDbServer server, HistoryAddress address)
      throws IOException {
    try (HistoryConnection connection = new HistoryConnection(address)) {
      connection.ask(
          history -> {
            ReleasedTables.assertKeepsAnyName(history);
            history.add(Channel.Kind.WEBHOOK, "http://localhost/告警");
            return true;
          });
      server.kill();
      assertThatThrownBy(() -> connection.ask(History::channels))
          .hasMessageContaining("can't be used");
      server.start();
      assertThat(connection.ask(History::channels))
          .extracting(Channel::url)
          .containsExactly("http://localhost/告警");
      assertThat(connection.ask(history -> history.of("Mail", 0, _ -> true)).messages())
          .containsExactly(1L);
    }
  }
}
