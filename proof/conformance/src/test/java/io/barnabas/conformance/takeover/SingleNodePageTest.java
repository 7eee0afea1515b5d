package io.barnabas.conformance.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Ledger;
import io.barnabas.conformance.release.PreviousRelease;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the commands of the page "Migrate a single Kafka node". */
@Tag("long")
@Timeout(1200)
class SingleNodePageTest {
  @TempDir Path folder;
  private BrokerSettings settings;
  private Ledger ledger;

  /** Formats, starts and stops a Kafka node configured like that release's sample config. */
  private ManualPageRunner startAndStop(KafkaServer release) throws Exception {
    String clients = "127.0.0.1:" + Ports.free();
    String controller = "127.0.0.1:" + Ports.free();
    boolean isOld = release == KafkaServer.V3_9;
    settings =
        BrokerSettings.in(folder)
            .with("process.roles", "broker,controller")
            .with("listeners", "PLAINTEXT://" + clients + ",CONTROLLER://" + controller)
            .with("advertised.listeners", "PLAINTEXT://" + clients)
            .with("controller.listener.names", "CONTROLLER")
            .with("console.port", "-1")
            .with(
                isOld ? "controller.quorum.voters" : "controller.quorum.bootstrap.servers",
                isOld ? "1@" + controller : controller);
    Path file = Files.writeString(folder.resolve("kafka.properties"), settings.properties());
    if (!isOld) {
      List<String> format =
          List.of("format", "-t", "4L6g3nShT-eMCtK--X86sw", "-c", "" + file, "--standalone");
      assertThat(release.make().storageTool(format).exitCode()).isZero();
    }
    ledger = new Ledger(clients);
    writeTo(release.start(settings), "Kafka");
    ManualPageRunner page = new ManualPageRunner(folder, "docs/migration/single-node.md", "# ");
    Files.writeString(
        page.home().resolve("config/server.properties"),
        "listeners=PLAINTEXT://" + clients + "\nconsole.port=-1\n",
        StandardOpenOption.APPEND);
    return page.with("/var/lib/kafka/data", settings.dataFolder())
        .with("/opt/kafka/config/server.properties", file);
  }

  private void writeTo(BrokerProcess started, String entry) throws Exception {
    try (BrokerProcess _ = started) {
      ledger.add(entry);
    }
  }

  @Test
  void aNodeIsTakenOverAndRolledBack() throws Exception {
    try (ManualPageRunner page = startAndStop(KafkaServer.V4_3)) {
      assertThat(page.type("--check")).contains("To take it over");
      page.type("kafka-server-start.sh");
      page.awaitReady();
      ledger.add("Barnabas");
      assertThat(page.begin("--dry-run").awaitExit(1)).contains("stop it first");
      page.stopBrokers();
      assertThat(page.type("--dry-run")).contains("metadata.version 4.3", "Nothing was changed");
      page.type("barnabas rollback --config");
      writeTo(KafkaServer.V4_3.start(settings), "Kafka again");
      assertThat(page.untyped()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"V3_9", "V4_3"})
  void afterATakeoverByTheFirstReleaseNoProducerIdIsGivenTwice(KafkaServer release)
      throws Exception {
    PreviousRelease previous = PreviousRelease.build(PreviousRelease.FIRST);
    try (ManualPageRunner _ = startAndStop(release)) {
      writeTo(BrokerProcess.start(settings.madeBy(previous)), "the first release");
      assertThat(RollbackCommandTest.rollBack(settings).exitCode()).isZero();
      writeTo(release.start(settings), "Kafka again");
    }
  }
}
