package io.barnabas.conformance.durability;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.ClassPath;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.group.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The power fails during {@code barnabas trial}, which is then ended by a signal. */
@Tag("long")
@Timeout(600)
class TrialPowerCutTest {
  /** A line of a second in which records were acknowledged. */
  private static final Pattern ACKNOWLEDGED = Pattern.compile("(?m)^ +\\d+ +[1-9]");

  @TempDir Path folder;

  @Test
  void barnabasPasses() throws Exception {
    assertThat(trial(Make.barnabas(), 0))
        .contains("PASSED")
        .containsPattern("Longest pause: +\\d{3,}");
  }

  @Test
  void kafkasLossIsFound() throws Exception {
    assertThat(trial(KafkaServer.V4_4.make(), 2))
        .containsPattern("Lost: +[1-9]")
        .contains("sequence numbers");
  }

  private String trial(Make make, int status) throws Exception {
    PowerCuts.assumePossible(folder.resolve("probe"));
    Path output = folder.resolve("trial.out");
    try (XfsDisk disk = XfsDisk.mountedUnder(folder)) {
      BrokerSettings settings =
          BrokerSettings.in(folder)
              .madeBy(make)
              .with("log.dirs", disk.folder().resolve("data").toString());
      BrokerProcess broker = BrokerProcess.start(settings);
      List<String> arguments =
          List.of(
              "trial",
              "--bootstrap-server",
              broker.broker().bootstrapServers(),
              "--rate",
              "200",
              "--ledger",
              folder + "/ledger");
      Process trial =
          new ProcessBuilder(
                  Command.ofJava(
                      ClassPath.ofBroker(), "io.barnabas.cli.front.BarnabasCommand", arguments))
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try {
        awaitMoreAcknowledgements(output);
        disk.sync(); // or Kafka would not start again
        awaitMoreAcknowledgements(output);
        disk.cutPower();
        broker.kill();
        disk.restorePower();
        broker = BrokerProcess.start(settings);
        awaitMoreAcknowledgements(output);
        trial.destroy();
        assertThat(trial.waitFor()).as(Files.readString(output)).isEqualTo(status);
        return Files.readString(output);
      } finally {
        trial.destroyForcibly();
        broker.close();
      }
    }
  }

  private static void awaitMoreAcknowledgements(Path output) {
    Supplier<String> text = () -> contentOf(output.toFile(), UTF_8);
    long before = ACKNOWLEDGED.matcher(text.get()).results().count();
    Eventually.holds(() -> ACKNOWLEDGED.matcher(text.get()).results().count() >= before + 2, text);
  }
}
