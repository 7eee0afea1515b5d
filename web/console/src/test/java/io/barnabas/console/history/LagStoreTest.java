package io.barnabas.console.history;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LagStoreTest {
  private static final Tables TABLES = new Tables("", false);

  @TempDir Path folder;

  private HistoryAddress address() {
    return new HistoryAddress("", folder, folder.resolve("console"));
  }

  private static List<GroupLag> mail(long lag, long lagMs) {
    PartitionLag orders = new PartitionLag("orders", 0, 0, lag, lag, lagMs, null);
    PartitionLag hidden = new PartitionLag("hidden", 3, 0, 7, 7, 0, null);
    return List.of(new GroupLag("mail", "Stable", "classic", List.of(), List.of(hidden, orders)));
  }

  private static History.Series orders(History history) throws SQLException {
    return history.of("mail", 0, "orders"::equals);
  }

  @Test
  void spikesOfOneSampleKeepTheirTimeAndHeightForAWeek() throws SQLException {
    try (History history = History.open(address())) {
      for (long i = 0; i < 2_000; i++) {
        history.add(i * 10_000, mail(i == 777 ? 9_999 : 10 + i % 7, i == 781 ? 88_000 : i % 5));
      }
      for (long hours : new long[] {6, 12, 48, 168}) {
        history.add(HOURS.toMillis(hours), List.of());
        History.Series series = orders(history);
        assertThat(series.messages().get(series.times().indexOf(7_770L))).isEqualTo(9_999);
        assertThat(series.seconds().get(series.times().indexOf(7_810L))).isEqualTo(88);
        assertThat(series.partitions()).containsOnlyKeys("orders-0");
      }
      assertThat(orders(history).times()).hasSizeBetween(20, 40);
      history.add(HOURS.toMillis(174), List.of());
      assertThat(orders(history).times()).isEmpty();
    }
  }

  @Test
  void anOldPlateauDoesNotBecomeASlope() throws SQLException {
    try (History history = History.open(address())) {
      for (long i = 0; i < 1_000; i++) {
        history.add(i * 10_000, mail(i < 500 ? 5 : i == 500 ? 900 : 1, 0));
      }
      history.add(10_000_000, List.of());
      history.add(DAYS.toMillis(3), List.of());
      assertThat(orders(history).times()).containsExactly(0L, 4_990L, 5_000L, 5_010L, 9_990L);
    }
  }

  @Test
  void anOldGapKeepsItsEndsAndHidesNoExtreme() throws SQLException {
    try (History history = History.open(address())) {
      for (long i = 0; i < 700; i = i == 199 ? 550 : i + 1) {
        history.add(i * 10_000, mail(i == 560 ? 1 : 10 + i % 7, 0));
      }
      history.add(DAYS.toMillis(3), List.of());
      History.Totals totals = history.totalsOf("mail", 0, "orders"::equals);
      assertThat(totals.gaps()).containsExactly(totals.times().indexOf(5_500L));
      assertThat(totals.times()).containsSequence(1_990L, 5_500L).contains(5_600L);
    }
  }

  @Test
  void theHistoryOfAnEarlierReleaseShowsOnlyLongGaps() throws SQLException {
    ReleasedTables.fill(address());
    try (Connection database = address().connect();
        Statement sql = database.createStatement();
        History history = History.open(address())) {
      sql.execute(
          "insert into lag select x * x * 3 * 3600000, 'mail', 'orders', 0, 5, 0"
              + " from system_range(1, 3)");
      assertThat(history.totalsOf("mail", 0, _ -> true).gaps()).containsExactly(2);
    }
  }

  @Test
  void aGroupWithTooManyPartitionsIsSummedByTopic() throws SQLException {
    BusyGroups groups = new BusyGroups(1, 10_000);
    try (History history = History.open(address())) {
      history.add(0, groups.sample(true));
      assertThat(history.of(groups.names.getFirst(), 0, _ -> true).partitions())
          .containsEntry("orders", List.of(10_000 * BusyGroups.SPIKE))
          .hasSize(1);
    }
  }

  @Test
  void theOldestBlocksAreDeletedOnlyAboveTheSizeLimit() throws SQLException {
    try (History history = History.open(address());
        Connection database = address().connect()) {
      for (long day = 0; day < 3; day++) {
        history.add(DAYS.toMillis(day), mail(day, 0));
      }
      long bytes = number(database, "select sum(bytes) from lag_block");
      new LagStore(database, TABLES).compact(DAYS.toMillis(2), bytes);
      assertThat(orders(history).messages()).containsExactly(0L, 1L, 2L);
      new LagStore(database, TABLES).compact(DAYS.toMillis(2), bytes - 1);
      assertThat(orders(history).messages()).containsExactly(1L, 2L);
    }
  }

  @Test
  void neitherACorruptBlockNorAClockThatStepsBackStopsTheHistory() throws SQLException {
    try (History history = History.open(address());
        Connection database = address().connect();
        Statement sql = database.createStatement()) {
      history.add(10_000, mail(1, 0));
      sql.execute("update lag_block set points = substring(points, 1, 20)");
      history.add(400_000, mail(2, 0));
      history.add(410_000, mail(2, 0));
      history.add(20_000, mail(3, 0));
      history.add(900_000, mail(4, 0));
      assertThat(orders(history).times()).containsExactly(20L, 400L, 410L, 900L);
    }
  }

  @Test
  void migrationAndCompactionMayBeInterruptedAtAnyStatement() throws SQLException {
    ReleasedTables.fill(address());
    try (Connection database = address().connect();
        Statement sql = database.createStatement()) {
      TABLES.createBlocks(database);
      int calls = 0;
      for (boolean isDone = false; !isDone; calls++) {
        sql.execute("delete from lag_block");
        sql.execute(
            "insert into lag select x * 3600000, 'mail', 'orders', 0, x, 0 from system_range(1, 3)");
        isDone = migrateAndCompact(calls);
        try (History history = History.open(address())) {
          assertThat(orders(history).messages()).containsExactly(1L, 2L, 3L);
        }
      }
      assertThat(calls).isGreaterThan(30);
    }
  }

  @Test
  void convertedRowsAreDeletedAndTheirSamplesStay() throws SQLException {
    ReleasedTables.fill(address());
    for (int start = 0; start < 2; start++) {
      try (Connection database = address().connect();
          History history = History.open(address())) {
        ReleasedTables.assertReadable(history);
        assertThat(number(database, "select count(*) from lag")).isZero();
        assertThat(number(database, "select count(*) from lag_block")).isOne();
      }
    }
  }

  /** Returns false if the connection was lost, which happens after the given number of calls. */
  private boolean migrateAndCompact(int calls) throws SQLException {
    AtomicInteger left = new AtomicInteger(calls);
    try (Connection real = address().connect()) {
      Connection failing =
          (Connection)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {Connection.class},
                  (_, method, arguments) -> {
                    if (left.getAndDecrement() <= 0) {
                      throw new SQLException("lost");
                    }
                    return method.invoke(real, arguments);
                  });
      RowMigration.run(failing, TABLES, true);
      new LagStore(failing, TABLES).compact(DAYS.toMillis(3), LagStore.MAX_BYTES);
      return true;
    } catch (SQLException e) {
      assertThat(e.getMessage()).isEqualTo("lost");
      return false;
    }
  }

  @Test
  void aMigrationOfSeveralPagesSplitsNoSample() throws SQLException {
    ReleasedTables.fill(address());
    try (Connection database = address().connect();
        Statement sql = database.createStatement();
        History history = History.open(address())) {
      sql.execute(
          "insert into lag select x / 480 * 10000, 'g' || mod(x / 48, 10), 'orders', mod(x, 48), 2,"
              + " 0 from system_range(0, 11999)");
      for (int group = 0; group < 10; group++) {
        assertThat(history.of("g" + group, 0, _ -> true).messages()).hasSize(25).containsOnly(96L);
      }
    }
  }

  private static long number(Connection database, String query) throws SQLException {
    try (Statement sql = database.createStatement();
        ResultSet row = sql.executeQuery(query)) {
      assertThat(row.next()).isTrue();
      return row.getLong(1);
    }
  }
}
