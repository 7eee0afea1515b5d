package io.barnabas.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.console.Probes;
import io.barnabas.http.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class UnavailablePortTest {
  private static final String REMEDY =
      "Stop the process that has this port, or choose another port";

  private static ServerSocket takePort() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  @Test
  void aRequiredPortThatIsTakenIsReportedWithARemedy() throws IOException {
    try (ServerSocket taken = takePort()) {
      int port = taken.getLocalPort();

      assertThatThrownBy(() -> HttpServer.bind("http.port", "localhost", port, Optional.empty()))
          .hasMessageStartingWith("http.port: localhost:" + port + " is not available (")
          .hasMessageEndingWith(REMEDY);
    }
  }

  @Test
  void theWarningOfATakenConsolePortNamesTheSettingAndARemedy(@TempDir Path folder)
      throws Exception {
    try (ServerSocket taken = takePort()) {
      int port = taken.getLocalPort();
      Map<String, String> settings =
          Map.of("listeners", "PLAINTEXT://127.0.0.1:0", "console.port", Integer.toString(port));
      BrokerConfig config = BrokerConfig.parse(settings, new HostDefaults(3, folder.toString()));
      BrokerProcess broker = BrokerProcess.start(config);
      var shown = new ByteArrayOutputStream();
      PrintStream original = System.err;
      System.setErr(new PrintStream(shown, true, UTF_8));
      try {
        Probes probes = new Probes(broker.observed(), Optional::empty);
        assertThat(ConsoleStart.beside(probes, config, Optional.empty())).isEmpty();
      } finally {
        System.setErr(original);
        broker.stop();
      }

      assertThat(shown.toString(UTF_8))
          .contains(
              "no web console: console.port: localhost:" + port + " is not available", REMEDY);
    }
  }
}
