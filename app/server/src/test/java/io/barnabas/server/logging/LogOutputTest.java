package io.barnabas.server.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.LoggingConfig;
import io.barnabas.observability.logging.LogEvent;
import io.barnabas.observability.logging.LogFormat;
import io.barnabas.observability.logging.LogLevel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogOutputTest {
  @Test
  void aHungDiskBlocksNobodyAndTheDroppedLinesAreCounted() {
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Void> disk = new CompletableFuture<>();
    List<String> written = Collections.synchronizedList(new ArrayList<>());
    LineQueue queue =
        LineQueue.start(
            new LineQueue.Destination() {
              @Override
              public boolean write(byte[] line) {
                entered.complete(null);
                disk.join();
                return written.add(new String(line, UTF_8));
              }

              @Override
              public void close() {}
            },
            LogFormat.TEXT);
    queue.add(new byte[1]);
    entered.join();

    for (int i = 0; i < 10; i++) {
      queue.add(new byte[LineQueue.MAX_BYTES / 4]);
    }
    disk.complete(null);
    queue.close();

    assertThat(written)
        .hasSize(6)
        .filteredOn(line -> line.contains("Dropped 6 log lines"))
        .hasSize(1);
    assertThat(queue.droppedLines()).isEqualTo(6);
  }

  @Test
  void aDaemonsOutputEndsAtItsLimitWhileTheFilesGoOn(@TempDir Path folder) throws IOException {
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(terminal, true, UTF_8);
    LogFiles files =
        LogFiles.open(folder, new LoggingConfig(List.of(), false, 1 << 20, 1), LogFormat.TEXT);
    try (LogOutput output = new LogOutput(LogFormat.TEXT, files, 1_000, out, out)) {
      for (int i = 0; i < 100; i++) {
        output.write(
            new LogEvent(
                0, LogLevel.INFO, "main", i % 4 == 0 ? "audit" : "other", "line " + i, null));
      }
    }

    assertThat(terminal.toString(UTF_8))
        .hasSizeLessThan(1_200)
        .containsOnlyOnce("the log continues in server.log");
    assertThat(Files.readAllLines(folder.resolve("server.log"))).hasSize(75);
    assertThat(Files.readAllLines(folder.resolve("audit.log"))).hasSize(25);
  }

  @Test
  void theDroppedLinesOfBothFilesAreAddedUp(@TempDir Path folder) {
    PrintStream out = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
    LogFiles files =
        LogFiles.open(folder, new LoggingConfig(List.of(), false, 1 << 20, 1), LogFormat.TEXT);
    String tooLong = "x".repeat(LineQueue.MAX_BYTES + 1);
    try (LogOutput output = new LogOutput(LogFormat.TEXT, files, 0, out, out)) {
      files.audit().add(tooLong.getBytes(UTF_8));
      files.server().add(tooLong.getBytes(UTF_8));

      assertThat(output.droppedLines()).isEqualTo(2);
    }
  }

  @Test
  void levelsComeFromTheSettingAndFromTheOptionsOfEarlierReleases() {
    Properties system = new Properties();
    system.putAll(
        Map.of("tinylog.level", "off", "tinylog.level@a", "debug", "tinylog.writer", "file"));
    LogOptions options =
        new LogOptions(system, Map.of("KAFKA_LOG4J_OPTS", "-Dlog4j.configuration=x"));

    assertThat(options.levels(List.of("a = warn", "b=TRACE")))
        .isEqualTo(Map.of("root", LogLevel.FATAL, "a", LogLevel.WARN, "b", LogLevel.TRACE));
    assertThat(options.warnings()).hasSize(2);
    for (String bad : List.of("LOUD", "a=", "=INFO", "audit=ERROR")) {
      assertThatThrownBy(() -> options.levels(List.of(bad)))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageStartingWith("logging.level");
    }
  }

  @Test
  void aDirectoryInWhichFilesCannotRollIsNotUsedAndSaysSo() {
    Properties system = new Properties();
    system.put("barnabas.logs.dir", "/opt/100%/logs");
    LogOptions options = new LogOptions(system, Map.of());

    assertThat(options.directory()).isEmpty();
    assertThat(options.warnings()).singleElement().asString().contains("no log files");
  }
}
