package io.barnabas.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedHistoryTest {
  /**
   * A database with two samples, written by a broker. It reproduces an H2 bug: after one more
   * write, compaction on close loses two samples.
   */
  private static final Path KEPT = Path.of("src/test/resources/history/console.mv.db");

  /**
   * Repeated because H2 compacts for at most 200 ms, which the first run spends on loading classes.
   */
  @RepeatedTest(4)
  void closingLosesNeitherOldNorNewRows(@TempDir Path folder) throws Exception {
    Files.copy(KEPT, folder.resolve("console.mv.db"));
    HistoryAddress address = new HistoryAddress("", folder, folder.resolve("console"));
    try (Connection database = address.connect();
        Statement statement = database.createStatement()) {
      statement.execute("insert into lag values (5, 'readers', 'kept', 0, 0, 0)");
    }

    try (History history = History.open(address)) {
      assertThat(history.of("readers", 0, _ -> true).times()).hasSize(3);
    }
  }
}
