package io.barnabas.console.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.console.post.Channel;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryTest {
  private static List<GroupLag> groupWithLags(long first, long second) {
    return List.of(
        new GroupLag(
            "mail",
            "Stable",
            "classic",
            List.of(),
            List.of(
                new PartitionLag("orders", 0, 0, first, first, 3_000, null),
                new PartitionLag("orders", 1, 0, second, second, 1_000, null))));
  }

  private static HistoryAddress addressIn(Path folder) {
    return new HistoryAddress("", folder, folder.resolve("console"));
  }

  @Test
  void withoutDriverItSaysWhereToPutIt(@TempDir Path folder) {
    HistoryAddress address = new HistoryAddress("jdbc:mysql://db/?password=secret", folder, folder);
    assertThatThrownBy(() -> History.open(address)).hasMessageContaining("put its jar into");
    assertThat(address.toString()).doesNotContain("secret");
  }

  @Test
  void aLagThatStaysTheSameIsWrittenWhenItBeginsAndWhenItEnds(@TempDir Path folder)
      throws SQLException {
    try (History history = History.open(addressIn(folder))) {
      for (long atMs = 10_000; atMs <= 1_000_000; atMs += 10_000) {
        history.add(atMs, groupWithLags(5, 7));
      }
      assertThat(history.of("mail", 0, _ -> true).times()).containsExactly(10L, 1_000L);
      assertThat(history.of("mail", 500_000, _ -> true).times()).containsExactly(500L, 1_000L);
      assertThat(history.of("mail", 0, topic -> !topic.equals("orders")).times()).isEmpty();
      history.add(1_010_000, groupWithLags(0, 0));
      history.add(1_020_000, groupWithLags(0, 0));
      history.add(1_030_000, List.of());
    }
    try (History history = History.open(addressIn(folder))) {
      History.Series series = history.of("mail", 500_000, _ -> true);
      assertThat(series.times()).containsExactly(500L, 1_000L, 1_010L, 1_020L);
      assertThat(series.messages()).containsExactly(12L, 12L, 0L, 0L);
    }
  }

  @Test
  void aLongSeriesIsThinnedOutButKeepsTheEndsOfItsPlateaus(@TempDir Path folder)
      throws SQLException {
    try (History history = History.open(addressIn(folder))) {
      for (int second = 1; second <= 2_000; second++) {
        history.add(second * 1_000L, groupWithLags(Math.min(second, 1_001), 0));
      }
      assertThat(history.of("mail", 0, _ -> true).times())
          .hasSizeBetween(300, 600)
          .endsWith(1_001L, 2_000L);
    }
  }

  @Test
  void aRestartAPauseAndAnUnknownLagAreGapsButAPlateauIsNot(@TempDir Path folder)
      throws SQLException {
    try (History history = History.open(addressIn(folder))) {
      sample(history, 0, 200);
    }
    try (History history = History.open(addressIn(folder))) {
      sample(history, 400, 600);
      sample(history, 800, 1_000);
      for (long atMs = 1_010_000; atMs < 1_200_000; atMs += 10_000) {
        history.add(atMs, List.of());
      }
      sample(history, 1_200, 1_400);
      History.Totals totals = history.totalsOf("mail", 0, _ -> true);
      assertThat(totals.times())
          .containsExactly(0L, 200L, 400L, 600L, 800L, 1_000L, 1_200L, 1_400L);
      assertThat(totals.messages()).containsOnly(12L);
      assertThat(totals.gaps()).containsExactly(2, 4, 6);
      assertThat(history.totalsOf("mail", 300_000, _ -> true).times()).startsWith(400L);
    }
  }

  @Test
  void aShortRestartAndThatOfAnotherNodeLeaveNoGap(@TempDir Path folder) throws SQLException {
    for (int[] seconds : new int[][] {{0, 200}, {230, 500}, {5, 205}, {405, 605}}) {
      try (History history = History.open(addressIn(folder))) {
        for (int second = seconds[0]; second <= seconds[1]; second += 10) {
          history.add(second * 1_000L, groupWithLags(second, 0));
        }
        assertThat(history.totalsOf("mail", 0, _ -> true).gaps()).isEmpty();
      }
    }
  }

  private static void sample(History history, int firstSecond, int lastSecond) throws SQLException {
    for (int second = firstSecond; second <= lastSecond; second += 10) {
      history.add(second * 1_000L, groupWithLags(5, 7));
    }
  }

  @Test
  void whatWasNotedIsThereAfterARestart(@TempDir Path folder) throws SQLException {
    try (History history = History.open(addressIn(folder))) {
      history.add(10_000, groupWithLags(5, 7));
      history.add(20_000, groupWithLags(6, 0));
      history.add(Channel.Kind.SLACK, "http://localhost/'; drop table lag; --");
    }
    try (History history = History.open(addressIn(folder))) {
      History.Series series = history.of("mail", 0, _ -> true);

      assertThat(series.times()).containsExactly(10L, 20L);
      assertThat(series.messages()).containsExactly(12L, 6L);
      assertThat(series.seconds()).containsExactly(3.0, 3.0);
      assertThat(series.partitions().get("orders-1")).containsExactly(7L, 0L);
      assertThat(history.of("mail", 15_000, _ -> true).times()).containsExactly(20L);
      assertThat(history.channels()).extracting(Channel::kind).containsExactly(Channel.Kind.SLACK);
    }
  }
}
