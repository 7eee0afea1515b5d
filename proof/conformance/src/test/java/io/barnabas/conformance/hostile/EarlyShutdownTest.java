package io.barnabas.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.group.Eventually;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class EarlyShutdownTest {
  /** The console's alerts file is a named pipe here, which blocks the console's startup. */
  @Test
  void aSignalWhileTheConsoleStartsShutsTheBrokerDownCleanly(@TempDir Path folder)
      throws IOException {
    BrokerSettings settings =
        BrokerSettings.in(folder).madeBy(Make.barnabas()).with("console.port", "0").withLogFiles();
    Path pipe = Files.createDirectory(settings.dataFolder()).resolve("console.alerts");
    assertThat(Command.run("", List.of("mkfifo", pipe.toString())).exitCode()).isZero();
    File log = settings.logFolder().resolve("server.log").toFile();

    try (BrokerProcess broker = BrokerProcess.start(settings)) {
      try (OutputStream _ = Files.newOutputStream(pipe)) {
        ProcessHandle.of(broker.pid()).orElseThrow().destroy();
        Eventually.holds(
            () -> !broker.isAlive() || contentOf(log).contains("Shutting down"),
            () -> contentOf(log));
      }
      broker.awaitExit();
    }

    assertThat(settings.dataFolder().resolve(".kafka_cleanshutdown")).exists();
  }
}
