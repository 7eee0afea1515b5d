package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings that take effect only in a full server process. */
class ProcessSettingEffectsTest {
  private static final String CONNECTORS =
      """
      {"copier": {"info": {"name": "copier", "config": {}, "tasks": [], "type": "sink"},
        "status": {"name": "copier", "connector": {"state": "RUNNING"}, "tasks": []}}}""";

  @TempDir Path folder;
  private final int port = Ports.free();

  @Test
  void theConsoleSpeaksOnlyHttpsWhenToldTo() throws Exception {
    Instant from = Instant.now().minusSeconds(60);
    Authority authority = Authority.create("CN=CA", from, Duration.ofDays(1));
    Identity own = authority.issue("CN=node", List.of("127.0.0.1"), from, Duration.ofDays(1));
    Path keys = Files.writeString(folder.resolve("node.pem"), own.keyPem() + own.certificatePem());
    Path trusted =
        Files.writeString(folder.resolve("ca.pem"), authority.identity().certificatePem());
    BrokerSettings settings =
        settings()
            .with("console.tls", "true")
            .with("ssl.keystore.type", "PEM")
            .with("ssl.keystore.location", keys.toString());
    try (BrokerProcess broker = BrokerProcess.start(settings);
        HttpClient http =
            HttpClient.newBuilder().sslContext(SecuredConsole.trusting(trusted)).build()) {
      broker.awaitReady();

      assertThat(get(http, "https", "/api/cluster")).startsWith("{\"id\":");
      assertThatThrownBy(() -> get(http, "http", "/api/cluster")).isInstanceOf(IOException.class);
    }
  }

  @Test
  void theConsoleShowsTheConnectorsAtItsUrl() throws Exception {
    HttpServer connect =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free()), 0);
    connect.createContext(
        "/connectors",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(CONNECTORS.getBytes(UTF_8));
          exchange.close();
        });
    connect.start();
    String url = "http://127.0.0.1:" + connect.getAddress().getPort();
    try (BrokerProcess broker = BrokerProcess.start(settings().with("console.connect.url", url));
        HttpClient http = HttpClient.newHttpClient()) {
      broker.awaitReady();

      assertThat(get(http, "http", "/api/connectors")).contains("copier", "RUNNING");
    } finally {
      connect.stop(0);
    }
  }

  @Test
  void aLoggerHasItsLevelFromTheStart() throws Exception {
    BrokerSettings settings = settings().with("logging.level", "INFO,kafka.request.logger=DEBUG");
    try (BrokerProcess broker = BrokerProcess.start(settings);
        Admin admin = admin(broker, "the-asker")) {
      admin.describeCluster().clusterId().get();

      Eventually.holds(() -> logOf(broker).contains("the-asker"), () -> logOf(broker));
    }
  }

  private static Admin admin(BrokerProcess broker, String clientId) {
    return Admin.create(
        Map.<String, Object>of(
            "bootstrap.servers", broker.broker().bootstrapServers(), "client.id", clientId));
  }

  private static String logOf(BrokerProcess broker) {
    try {
      return broker.stdout() + "\n" + broker.stderr();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private BrokerSettings settings() {
    return BrokerSettings.in(folder).madeBy(Make.barnabas()).with("console.port", "" + port);
  }

  private String get(HttpClient http, String scheme, String path) throws Exception {
    URI uri = URI.create(scheme + "://127.0.0.1:" + port + path);
    HttpResponse<String> response =
        http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(response.statusCode() + " " + response.body());
    }
    return response.body();
  }
}
