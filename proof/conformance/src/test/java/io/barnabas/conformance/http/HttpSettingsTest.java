package io.barnabas.conformance.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests each HTTP server's address, TLS and authentication settings. */
@Timeout(180)
class HttpSettingsTest {
  private final int console = Ports.free();
  private final int metrics = Ports.free();
  private final int registry = Ports.free();
  private final int proxy = Ports.free();

  @TempDir private Path folder;

  private BrokerSettings withCertificate() throws Exception {
    Instant yesterday = Instant.now().minus(Duration.ofDays(1));
    Authority authority = Authority.create("CN=ca", yesterday, Duration.ofDays(2));
    Identity identity =
        authority.issue(
            "CN=broker", List.of("127.0.0.1", "127.0.0.2"), yesterday, Duration.ofDays(2));
    Path keys =
        Files.writeString(
            folder.resolve("broker.pem"), identity.keyPem() + identity.certificatePem());
    Path trusted =
        Files.writeString(folder.resolve("ca.pem"), authority.identity().certificatePem());
    return BrokerSettings.in(folder)
        .with("ssl.keystore.type", "PEM")
        .with("ssl.keystore.location", keys.toString())
        .with("ssl.truststore.type", "PEM")
        .with("ssl.truststore.location", trusted.toString());
  }

  private static BrokerSettings withListener(BrokerSettings settings, String protocol) {
    return settings.with(
        "listeners",
        "%s,%s://127.0.0.1:%d"
            .formatted(settings.configs().get("listeners"), protocol, Ports.free()));
  }

  /** Returns the body followed by the status code, which is 000 if there was no response. */
  private String curl(String url, String... options) {
    List<String> command =
        new ArrayList<>(List.of("curl", "-s", "--noproxy", "*", "-w", " %{http_code}", url));
    command.addAll(List.of("--cacert", folder + "/ca.pem"));
    command.addAll(List.of(options));
    try {
      return Command.run("", command).output();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void eachServerHasItsOwnAddressTlsUsersAndPublicUrl() throws Exception {
    BrokerSettings settings =
        withListener(withCertificate(), "SASL_PLAINTEXT")
            .with("sasl.enabled.mechanisms", "PLAIN")
            .with(
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=secret;")
            .withLogFiles()
            .with("schema.registry.port", "" + registry)
            .with("schema.registry.host", "127.0.0.2")
            .with("schema.registry.tls", "true")
            .with("schema.registry.public.url", "https://registry.example/schemas")
            .with("schema.registry.trusted.proxies", "127.0.0.5")
            .with("http.port", "" + proxy)
            .with("http.host", "127.0.0.3")
            .with("http.listener.name", "PLAINTEXT")
            .with("http.public.url", "https://proxy.example/rest")
            .with("http.trusted.proxies", "127.0.0.0/8")
            .with("http.max.body.bytes", "2000")
            .with("console.port", "-1")
            .with("metrics.port", "" + metrics)
            .with("metrics.host", "127.0.0.2")
            .with("metrics.tls", "true");
    try (BrokerProcess broker = BrokerProcess.start(settings)) {
      broker.awaitReady();
      checkRegistry("https://127.0.0.2:" + registry);
      checkProxy("http://127.0.0.3:" + proxy);
      checkMetrics("https://127.0.0.2:" + metrics);
      for (int port : List.of(registry, proxy, metrics)) {
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
            .isInstanceOf(ConnectException.class);
      }
      Path audit = settings.logFolder().resolve("audit.log");
      Eventually.holds(
          () -> read(audit).contains("192.0.2.1") && read(audit).contains("192.0.2.3"),
          () -> read(audit));
      assertThat(read(audit)).doesNotContain("192.0.2.2");
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void checkRegistry(String url) {
    assertThat(curl(url.replace("https", "http") + "/subjects")).isEqualTo(" 000");
    assertThat(curl(url + "/subjects")).as("it has the users of the SASL listener").endsWith("401");
    for (String path : List.of("/schemas/types", "/schemas/schemas/types")) {
      assertThat(curl(url + path, "-u", "ann:secret", "-H", "Host: registry.example"))
          .contains("AVRO");
    }
    assertThat(curl(url + "/subjects", "-u", "ann:secret", "-H", "Host: other.example"))
        .endsWith("403");
    curl(url, "-u", "bob:guess", "--interface", "127.0.0.5", "-H", "X-Forwarded-For: 192.0.2.1");
    curl(url, "-u", "bob:guess", "--interface", "127.0.0.6", "-H", "X-Forwarded-For: 192.0.2.2");
  }

  private void checkProxy(String url) {
    String type = "Content-Type: application/vnd.kafka.json.v2+json";
    assertThat(
            curl(
                url + "/rest/topics/t",
                "-H",
                type,
                "-H",
                "Host: proxy.example",
                "-H",
                "X-Forwarded-For: 192.0.2.3",
                "-d",
                "{\"records\":[{}]}"))
        .as("the open listener needs no password")
        .contains("\"offset\":0");
    assertThat(
            curl(
                url + "/topics/t",
                "-H",
                type,
                "-H",
                "Transfer-Encoding: chunked",
                "-d",
                "{\"records\":[" + "{},".repeat(700) + "{}]}"))
        .contains("limit of 2000 bytes");
  }

  private void checkMetrics(String url) {
    assertThat(curl(url + "/health")).isEqualTo("ok\n 200");
    assertThat(curl(url + "/metrics")).as("loopback is no login").endsWith("401");
    assertThat(curl(url + "/metrics", "-u", "ann:secret")).contains("kafka_server_");
    for (String path : List.of("/", "/app.js", "/api/session", "/api/topics")) {
      assertThat(curl(url + path, "-u", "ann:secret")).as(path).endsWith("404");
    }
  }

  @Test
  void whereClientsShowCertificatesLoopbackGrantsNothing() throws Exception {
    BrokerSettings settings =
        withListener(withCertificate(), "SSL")
            .with("ssl.client.auth", "required")
            .with("console.port", "" + console)
            .with("console.tls", "true");
    try (BrokerProcess broker = BrokerProcess.start(settings)) {
      broker.awaitReady();
      String url = "https://127.0.0.1:" + console;
      String login = "{\"user\":\"admin\",\"password\":\"wonderland\"}";
      assertThat(curl(url + "/api/topics")).endsWith("401");
      assertThat(curl(url + "/api/password", "-d", "{\"password\":\"wonderland\"}"))
          .contains("--log-dir");

      setPassword(settings, "wonderland");
      String jar = folder + "/cookies";
      assertThat(curl(url + "/api/session", "-d", login, "-c", jar)).endsWith("204");
      assertThat(curl(url + "/api/topics", "-b", jar)).endsWith("200");

      setPassword(settings, "looking-glass");
      assertThat(curl(url + "/api/topics", "-b", jar)).endsWith("401");
      assertThat(curl(url + "/api/session", "-d", login)).contains("is wrong");
    }
  }

  private static void setPassword(BrokerSettings settings, String password) throws IOException {
    Command set =
        Command.java(
            System.getProperty("java.class.path"),
            "io.barnabas.cli.front.BarnabasCommand",
            password + "\n",
            List.of("password", "--log-dir", settings.dataFolder().toString()));
    assertThat(set.exitCode()).as(set.errors()).isZero();
  }

  @Test
  void aNodeIsNotReadyUntilItsRegistryHasLoaded() throws Exception {
    BrokerSettings settings =
        BrokerSettings.in(folder).with("num.partitions", "2").with("http.port", "" + proxy);
    try (BrokerProcess broker = BrokerProcess.start(settings)) {
      broker.awaitReady();
      new ProxyClient(proxy).produce("_schemas/partitions/1", 1).written();
    }
    try (BrokerProcess broker =
            BrokerProcess.start(
                settings
                    .with("schema.registry.port", "" + registry)
                    .with("metrics.port", "" + metrics));
        Admin admin =
            Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()))) {
      Eventually.holds(() -> ready().contains("the schema registry has not loaded"), this::ready);
      assertThat(ready()).startsWith("HTTP/1.1 503");
      assertThat(RawClient.ask(metrics, "GET /health", "")).startsWith("HTTP/1.1 200");

      admin.deleteTopics(List.of("_schemas")).all().get();
      Eventually.holds(() -> ready().startsWith("HTTP/1.1 200"), this::ready);
    }
  }

  private String ready() {
    return RawClient.ask(metrics, "GET /ready", "");
  }
}
