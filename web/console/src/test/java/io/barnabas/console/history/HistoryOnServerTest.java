package io.barnabas.console.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.console.post.Channel;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the history in a PostgreSQL, whose driver lies in a folder of its own. */
@Tag("slow")
class HistoryOnServerTest {
  private static final Path DRIVERS = Path.of("target", "drivers");

  private static void assertOldTablesStayReadable(HistoryAddress address) throws SQLException {
    ReleasedTables.fill(address);
    try (History history = History.open(address)) {
      ReleasedTables.assertReadable(history);
    }
    ReleasedTables.assertSharedByNodes(address);
  }

  private static void assertChannelsWorkWithoutTheRightToCreateTables(
      PostgresServer server, HistoryAddress owner) throws IOException, SQLException {
    ReleasedTables.fill(owner);
    server.run("revoke create on schema public from public");
    server.run("create role writer; grant all on lag, channel to writer");
    String url = owner.url() + "&options=-c%20role=writer";
    try (History history = History.open(new HistoryAddress(url, DRIVERS, owner.file()))) {
      assertThatThrownBy(() -> history.add(0, List.of()))
          .hasMessageContaining("run \"create table if not exists lag_block (");
      assertThat(history.channels()).hasSize(1);
    }
    server.run("drop table lag, channel");
  }

  @Test
  void anEmbeddedHistoryOfTheLastReleaseStaysReadable(@TempDir Path folder) throws SQLException {
    assertOldTablesStayReadable(new HistoryAddress("", folder, folder.resolve("console")));
  }

  @Test
  void sqliteOfKafkaEaglesFileKeepsItToo(@TempDir Path folder) throws SQLException {
    Path file = folder.resolve("console");
    ReleasedTables.fill(new HistoryAddress("", folder, file));
    HistoryAddress.Login login = new HistoryAddress.Login("root", "unused");
    String url = "jdbc:sqlite:" + folder.resolve("ke.db");
    try (History history = History.open(new HistoryAddress(url, DRIVERS, file, login, "one"))) {
      ReleasedTables.assertReadable(history);
      ReleasedTables.assertKeepsAnyName(history);
    }
  }

  @Test
  void aServerKeepsItAndMayBeAwayForAWhile() throws IOException, SQLException {
    Path programs = PostgresServer.programs();
    assumeTrue(programs != null, "there is no PostgreSQL (Debian: apt install postgresql)");
    try (PostgresServer server = PostgresServer.start(programs)) {
      HistoryAddress address = new HistoryAddress(server.url(), DRIVERS, Path.of("unused"));
      assertChannelsWorkWithoutTheRightToCreateTables(server, address);
      server.run("create database released");
      assertOldTablesStayReadable(
          new HistoryAddress(
              server.url().replace("/postgres?", "/released?"), DRIVERS, Path.of("unused")));
      try (History history =
          History.open(
              new HistoryAddress(
                  server.url(),
                  DRIVERS,
                  Path.of("unused"),
                  HistoryAddress.Login.NONE,
                  "Other-1"))) {
        ReleasedTables.assertKeepsAnyName(history);
      }
      try (History history = History.open(address)) {
        PartitionLag partition = new PartitionLag("orders", 0, 4, 7, 3, 1_500, null);
        history.add(
            10_000,
            List.of(
                new GroupLag("g".repeat(600), "Stable", "classic", List.of(), List.of(partition))));
        history.add(Channel.Kind.WEBHOOK, "http://localhost/");
        assertThat(history.isAlive()).isTrue();
        server.restart();
        assertThat(history.isAlive()).isFalse();
      }
      try (History history = History.open(address)) {
        assertThat(history.of("g".repeat(600), 0, _ -> true).messages()).containsExactly(3L);
        assertThat(history.channels()).singleElement().extracting(Channel::id).isEqualTo(1L);
        history.removeChannel(1);
        assertThat(history.channels()).isEmpty();
      }
    }
  }
}
