package io.barnabas.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.console.Probes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class HistoryUrlTest {
  @Test
  void theConsoleKeepsItsHistoryInTheDatabaseThatIsNamed(@TempDir Path folder) throws Exception {
    Map<String, String> settings =
        Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "console.port", "0",
            "console.history.url", "jdbc:h2:file:" + folder.resolve("named"));
    BrokerConfig config =
        BrokerConfig.parse(settings, new HostDefaults(3, folder.resolve("data").toString()));
    BrokerProcess broker = BrokerProcess.start(config);
    try (var console =
        ConsoleStart.beside(
                new Probes(broker.observed(), Optional::empty), config, Optional.empty())
            .orElseThrow()) {
      URI.create(console.url() + "/api/alerts").toURL().openStream().close();
    } finally {
      broker.stop();
    }

    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(files.filter(it -> it.toString().endsWith(".mv.db")))
          .containsExactly(folder.resolve("named.mv.db"));
    }
  }
}
