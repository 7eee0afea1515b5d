package io.barnabas.console.history;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.barnabas.observability.group.GroupLag;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures the embedded database, with a driven clock. */
@Tag("slow")
class HistorySizeTest {
  @TempDir Path folder;

  private HistoryAddress address() {
    return new HistoryAddress("", folder, folder.resolve("console"));
  }

  @Test
  void aHundredBusyGroupsCauseFewWritesAndLittleGarbage() throws Exception {
    BusyGroups groups = new BusyGroups(100, 48);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long seconds = HOURS.toSeconds(2);
    long garbage = 0;
    try (History history = History.open(address());
        Connection database = address().connect();
        Statement sql = database.createStatement()) {
      for (long second = 0; second <= seconds; second += 10) {
        List<GroupLag> sample = groups.sample(false);
        garbage -= threads.getCurrentThreadAllocatedBytes();
        history.add(second * 1_000, sample);
        // In real time, H2 writes each sample before the next one arrives.
        sql.execute("checkpoint");
        garbage += threads.getCurrentThreadAllocatedBytes();
      }
      ResultSet written =
          sql.executeQuery(
              "select setting_value from information_schema.settings"
                  + " where setting_name = 'info.FILE_WRITE_BYTES'");
      assertThat(written.next()).isTrue();
      System.out.printf(
          "Per second: %d bytes written, %d allocated%n",
          written.getLong(1) / seconds, garbage / seconds);
      assertThat(written.getLong(1) / seconds).isBetween(1_000L, 15_000L);
      assertThat(garbage / seconds).isLessThan(400_000);
      History.Series series = history.of(groups.names.getFirst(), 0, _ -> true);
      assertThat(series.times()).startsWith(0L).endsWith(seconds);
      assertThat(series.partitions()).hasSize(48);
    }
  }

  @Test
  @Tag("long")
  void aWeekOfFiveThousandGroupsFitsTheFile() throws Exception {
    BusyGroups groups = new BusyGroups(5_000, 12);
    long endMs = DAYS.toMillis(8);
    long spikeMs = HOURS.toMillis(27);
    long largest = 0;
    try (History history = History.open(address());
        Connection database = address().connect();
        Statement sql = database.createStatement()) {
      // H2 reuses space after 45 s of real time, which would be days of the driven clock.
      sql.execute("set retention_time 0");
      for (long atMs = 0; atMs < endMs; atMs += stepThatFillsBlocks(endMs - atMs)) {
        history.add(atMs, groups.sample(atMs == spikeMs));
        sql.execute("checkpoint");
        largest = Math.max(largest, Files.size(folder.resolve("console.mv.db")));
      }
      ResultSet blocks = sql.executeQuery("select sum(bytes) from lag_block");
      assertThat(blocks.next()).isTrue();
      System.out.printf("Blocks: %d bytes, largest file: %d%n", blocks.getLong(1), largest);
      for (String group : groups.names.subList(0, 50)) {
        History.Series series = history.of(group, 0, _ -> true);
        assertThat(series.times().getFirst()).isBetween(HOURS.toSeconds(18), HOURS.toSeconds(24));
        assertThat(series.messages().get(series.times().indexOf(spikeMs / 1_000)))
            .isEqualTo(12 * BusyGroups.SPIKE);
      }
    }
    assertThat(largest).isLessThan(200_000_000);
  }

  /** More samples than these would be dropped by the end, and would only take longer. */
  private static long stepThatFillsBlocks(long ageMs) {
    if (ageMs > HOURS.toMillis(30)) {
      return 1_800_000;
    }
    return ageMs > HOURS.toMillis(2) ? 300_000 : ageMs > 300_000 ? 30_000 : 10_000;
  }
}
