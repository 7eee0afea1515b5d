package io.barnabas.cli.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.endtoend.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodCommandTest {
  @TempDir Path folder;

  @Test
  void aBrokerOfThisReleaseIsNotOlder() throws IOException {
    Path client = Files.createFile(folder.resolve("client.properties"));
    try (TestBroker broker = TestBroker.start(folder.resolve("data"))) {
      var run = broker.run(PodCommand::new, "--command-config " + client + " older");

      assertThat(run.exitCode()).as("%s", run).isZero();
      assertThat(run.out()).isEmpty();
    }
  }
}
