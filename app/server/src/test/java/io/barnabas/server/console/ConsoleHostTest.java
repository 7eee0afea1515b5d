package io.barnabas.server.console;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.console.Probes;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ConsoleHostTest {
  @Test
  void theConsoleListensAtItsHostOnly(@TempDir Path folder) throws Exception {
    Map<String, String> settings =
        Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "console.port", "0",
            "console.host", "127.0.0.2");
    BrokerConfig config = BrokerConfig.parse(settings, new HostDefaults(3, folder.toString()));
    BrokerProcess broker = BrokerProcess.start(config);
    try (var console =
        ConsoleStart.beside(
                new Probes(broker.observed(), Optional::empty), config, Optional.empty())
            .orElseThrow()) {
      int port = URI.create(console.url()).getPort();

      new Socket("127.0.0.2", port).close();
      assertThatThrownBy(() -> new Socket("127.0.0.3", port).close())
          .isInstanceOf(ConnectException.class);
    } finally {
      broker.stop();
    }
  }
}
