package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.consumer.ConsoleConsumerCommand;
import io.barnabas.cli.front.BarnabasCommand;
import io.barnabas.cli.offsets.GetOffsetsCommand;
import io.barnabas.cli.producer.ConsoleProducerCommand;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A single node loses its disk and refuses to start; the test follows the instructions in its error
 * message.
 */
@Timeout(120)
@Tag("slow")
class WipedNodeRestoreTest {
  @TempDir Path folder;
  @TempDir Path bucket;

  private Map<String, String> backup() {
    return Map.of(
        "remote.storage.url",
        bucket.toUri().toString(),
        "remote.backup.enable",
        "true",
        "remote.backup.max.lag.ms",
        "1000",
        "remote.backup.key",
        "A".repeat(43));
  }

  private ToolRun restore(String options) throws IOException {
    StringBuilder settings = new StringBuilder("log.dirs=" + folder.resolve("data") + "\n");
    backup().forEach((name, value) -> settings.append(name + "=" + value + "\n"));
    Path file = Files.writeString(folder.resolve("server.properties"), settings);
    return ToolRun.of(BarnabasCommand::create, ("restore -c " + file + " " + options).split(" "));
  }

  private void awaitBackup(int records) throws IOException {
    while (!restore("--rehearse").out().contains("Read " + records + " records")) {
      Thread.onSpinWait();
    }
  }

  @Test
  void theDirectoryOfARefusedStartIsRestoredToAListedId() throws IOException {
    Path data = folder.resolve("data");
    String[] listed;
    try (TestBroker broker = TestBroker.start(data, backup())) {
      broker.runWithInput("a\n", ConsoleProducerCommand::new, "--topic t --sync");
      awaitBackup(1);
      listed =
          restore("--list")
              .out()
              .lines()
              .filter(it -> it.contains("complete"))
              .toList()
              .getLast()
              .split(" +", -1);
      broker.runWithInput("b\n", ConsoleProducerCommand::new, "--topic t --sync");
      awaitBackup(2);
    }
    String options = "--cluster-id RestoredRestoredRestoA --take-over --at " + listed[3];
    assertThat(restore(options).err()).contains("needs empty directories");
    new NioVolume().deleteRecursively(data);

    assertThatThrownBy(() -> TestBroker.start(data, backup()).close())
        .hasStackTraceContaining("barnabas restore");

    assertThat(restore(options).out()).contains(listed[0], listed[3], "Node 1 is ready");
    try (TestBroker broker = TestBroker.start(data, backup())) {
      assertThat(
              broker
                  .run(
                      ConsoleConsumerCommand::new,
                      "--topic t --partition 0 --offset earliest --max-messages 1")
                  .out())
          .isEqualTo("a\n");
      assertThat(broker.run(GetOffsetsCommand::new, "--topic t").out()).contains("t:0:1");
    }
  }
}
