package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.client.Ledger;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the page "Migrate from Kafka with ZooKeeper". */
@Tag("long")
@Timeout(600)
class ZooKeeperPageTest {
  @Test
  void aBrokerIsMigratedRolledBackAndMovedToKraftAndBack(@TempDir Path folder) throws Exception {
    try (Installation cluster = new Installation(folder, Ensemble.of(folder, 1), 1);
        ManualPageRunner page = new ManualPageRunner(folder, "docs/migration/zookeeper.md", "# ")) {
      Path file = Installation.fileOf(cluster.settings(0));
      page.with("/etc/kafka/server.properties", file)
          .with("localhost:2181/kafka", cluster.ensemble().address());
      cluster.start(OldKafka.V2_8);
      Ledger ledger = new Ledger(cluster.bootstrapServers());
      ledger.add("Kafka");
      assertThat(page.type("--check")).contains("To take it over");
      cluster.stop();

      page.type("-daemon /etc");
      page.awaitReady();
      assertThat(page.type("--list")).contains("ledger");
      ledger.add("Barnabas");
      page.stopBrokers();

      cluster.start(OldKafka.V2_8);
      ledger.add("Kafka again");
      cluster.stop();

      Files.writeString(
          page.home().resolve("kraft.properties"),
          Files.readString(file).replaceAll("zookeeper\\..*\n", ""));
      page.type("--from-zookeeper");
      page.type("-daemon kraft.properties");
      page.awaitReady();
      ledger.add("KRaft");
      page.stopBrokers();

      page.type("--to-zookeeper");
      page.type("-daemon /etc");
      page.awaitReady();
      ledger.add("ZooKeeper again");
      assertThat(page.untyped()).isEmpty();
    }
  }
}
