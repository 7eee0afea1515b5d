package io.barnabas.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.console.post.Channel;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Creates the tables as the first release did, and has the assertions that every database must
 * pass.
 */
final class ReleasedTables {
  private ReleasedTables() {}

  static void fill(HistoryAddress address) throws SQLException {
    try (Connection database = address.connect();
        Statement sql = database.createStatement()) {
      sql.execute(
          "create table lag (at bigint not null, consumer varchar(500) not null,"
              + " topic varchar(249) not null, place int not null, behind bigint not null,"
              + " behind_ms bigint not null)");
      sql.execute("create index lag_by_consumer on lag (consumer, at)");
      sql.execute("create index lag_by_time on lag (at)");
      sql.execute(
          "create table channel (id bigint primary key, kind varchar(20) not null,"
              + " url varchar(2000) not null)");
      sql.execute("insert into lag values (10000, 'old', 'orders', 0, 42, 1500)");
      sql.execute("insert into channel values (1, 'SLACK', 'http://localhost/old')");
    }
  }

  static void assertReadable(History history) throws SQLException {
    assertThat(history.of("old", 0, _ -> true).messages()).containsExactly(42L);
    assertThat(history.channels())
        .containsExactly(new Channel(1, Channel.Kind.SLACK, "http://localhost/old"));
  }

  /**
   * Checks names that a collation may treat as equal or a character set may reject. Also checks
   * that old rows expire.
   */
  static void assertKeepsAnyName(History history) throws SQLException {
    List<String> names =
        List.of("mail", "Mail", "mail ", "máil", "消费组😀", "a'\\\"`;", "nul\0", "长".repeat(600));
    long nowMs = TimeUnit.DAYS.toMillis(8);
    history.add(nowMs, names.stream().map(name -> group(name, names.indexOf(name))).toList());
    for (String name : names) {
      assertThat(history.of(name, 0, _ -> true).messages())
          .as(name)
          .containsExactly((long) names.indexOf(name));
    }
    assertThat(history.of("old", 0, _ -> true).messages()).isEmpty();
  }

  /** Two nodes write and compact at the same time. */
  static void assertSharedByNodes(HistoryAddress address) throws SQLException {
    try (History first = History.open(address);
        History second = History.open(address)) {
      assertThat(first.of("shared", 0, _ -> true).times()).isEmpty();
      CompletableFuture<Void> other = CompletableFuture.runAsync(() -> addEveryOther(second, 1));
      addEveryOther(first, 0);
      other.join();
      assertThat(first.of("shared", 0, _ -> true).messages())
          .isEqualTo(LongStream.range(0, 60).boxed().toList());
    }
  }

  private static void addEveryOther(History history, long firstMinute) {
    try {
      for (long minute = firstMinute; minute < 60; minute += 2) {
        history.add(minute * 60_000, List.of(group("shared", minute)));
      }
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private static GroupLag group(String id, long lag) {
    PartitionLag partition = new PartitionLag("orders", 0, 0, lag, lag, 0, null);
    return new GroupLag(id, "Stable", "classic", List.of(), List.of(partition));
  }
}
