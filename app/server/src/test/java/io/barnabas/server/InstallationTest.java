package io.barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.real.UsedFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
  @TempDir private Path folder;

  @BeforeEach
  void unpackTwoReleases() throws IOException {
    create("barnabas-0.3.0/bin", "barnabas");
    create("barnabas-0.4.0/bin", "barnabas");
  }

  private void create(String directory, String file) throws IOException {
    Files.createFile(Files.createDirectories(folder.resolve(directory)).resolve(file));
  }

  private Optional<String> start(Map<String, String> settings) {
    Installation second =
        new Installation(
            folder.resolve("barnabas-0.4.0"),
            folder.resolve("kafka-logs"),
            new UsedFolders(List.of(folder.resolve("used"))));
    return second.requireNoDataLeftBehind(
        BrokerConfig.parse(settings, new HostDefaults(1, second.data().toString())));
  }

  @Test
  void dataThatWasServedAtTheSameAddressIsNotPassedOver() throws IOException {
    create("srv/kafka", "meta.properties");
    Path old = folder.resolve("srv/kafka");
    Files.writeString(
        folder.resolve("used"), old + "\t\t:9092\n" + folder.resolve("gone") + "\t\t:9192\n");

    assertThatThrownBy(() -> start(Map.of("host.name", "localhost")))
        .hasMessageContaining("has data in " + old);
    assertThat(start(Map.of("port", "9192"))).isEmpty();
    assertThat(start(Map.of("log.dirs", folder.resolve("second").toString()))).isEmpty();
  }

  @Test
  void aFirstStartNeedsNoSetting() {
    assertThatCode(() -> start(Map.of())).doesNotThrowAnyException();
  }

  @Test
  void aCheckoutBesideItIsNoEarlierRelease() throws IOException {
    create("barnabas/bin", "barnabas");
    create("barnabas/data", "meta.properties");
    assertThatCode(() -> start(Map.of())).doesNotThrowAnyException();
  }

  @Test
  void kafkasSettingsWithoutLogDirsDoNotPassOverItsData() throws IOException {
    Path kafkas = Files.createDirectory(folder.resolve("kafka-logs"));
    Files.writeString(kafkas.resolve("meta.properties"), "version=0\nbroker.id=7\n");
    Map<String, String> settings = Map.of("zookeeper.connect", "zk:2181", "broker.id", "7");

    assertThatThrownBy(() -> start(settings)).hasMessageContaining("has data in " + kafkas);
    assertThatThrownBy(() -> start(Map.of("zookeeper.connect", "zk:2181")))
        .hasMessageContaining("has data in " + kafkas);
    start(Map.of("zookeeper.connect", "zk:2181", "broker.id", "8"));
    start(Map.of("broker.id", "7"));
    Files.createDirectory(folder.resolve("barnabas-0.4.0/data"));
    start(settings);
  }

  @Test
  void anUpgradeBeginsEmptyOnlyWhenAskedTo() throws IOException {
    create("barnabas-0.3.0/data", "meta.properties");

    assertThatThrownBy(() -> start(Map.of()))
        .hasMessageContaining("has data in " + folder.resolve("barnabas-0.3.0/data"))
        .hasMessageEndingWith("mkdir " + folder.resolve("barnabas-0.4.0/data"));
    start(Map.of("log.dirs", folder.resolve("barnabas-0.4.0/data").toString()));
    start(Map.of("log.dir", folder.resolve("elsewhere").toString()));
    Files.createDirectory(folder.resolve("barnabas-0.4.0/data"));
    start(Map.of());
  }

  @Test
  void anInstallationWhoseOwnDataWasDeletedBeginsEmptyWithAWarning() throws IOException {
    create("barnabas-0.3.0/data", "meta.properties");
    Path own = Files.createDirectory(folder.resolve("barnabas-0.4.0/data"));
    assertThat(start(Map.of())).isEmpty();

    Files.delete(own);

    assertThat(start(Map.of()).orElseThrow())
        .contains("has data in " + folder.resolve("barnabas-0.3.0/data"));
  }
}
