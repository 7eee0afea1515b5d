package io.barnabas.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Create;
import io.barnabas.protocol.mirror.MirrorCommand.Delete;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.security.tls.PemStores;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node mirrors from an identically configured source, which would accept the node's own
 * certificate and password.
 */
@Timeout(120)
@Tag("slow")
class SourceSecurityTest {
  private static final String LOGIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required username=ann password=s3cr3t";
  @TempDir static Path folder;
  private static BrokerProcess node;
  private static BrokerProcess source;
  private static Cluster admin;
  private static int links;

  private final Map<String, String> client =
      new HashMap<>(
          Map.of(
              "bootstrap.servers",
              address(1),
              "security.protocol",
              "SASL_SSL",
              "sasl.mechanism",
              "PLAIN",
              "sasl.jaas.config",
              LOGIN + ";",
              "ssl.keystore.location",
              folder.resolve("ann.jks").toString(),
              "ssl.keystore.password",
              "s3cr3t",
              "ssl.truststore.location",
              folder.resolve("ca.pem").toString(),
              "ssl.truststore.type",
              "PEM"));

  @BeforeAll
  static void start() throws Exception {
    Instant from = Instant.now().minusSeconds(60);
    Authority ca = Authority.create("CN=CA", from, Duration.ofDays(1));
    Identity own = ca.issue("CN=Ann", List.of("127.0.0.1"), from, Duration.ofDays(1));
    Files.writeString(folder.resolve("ca.pem"), ca.identity().certificatePem());
    KeyStore keys = KeyStore.getInstance("JKS");
    keys.load(null, null);
    keys.setKeyEntry(
        "ann", own.key(), "s3cr3t".toCharArray(), new X509Certificate[] {own.certificate()});
    try (OutputStream out = Files.newOutputStream(folder.resolve("ann.jks"))) {
      keys.store(out, "s3cr3t".toCharArray());
    }
    Map<String, String> settings =
        Map.of(
            "listeners",
            "PLAINTEXT://127.0.0.1:0,SASL_SSL://127.0.0.1:0",
            "mirror.config.dir",
            folder.toString(),
            "ssl.keystore.location",
            folder.resolve("ann.jks").toString(),
            "ssl.keystore.password",
            "s3cr3t",
            "ssl.truststore.certificates",
            ca.identity().certificatePem(),
            "ssl.truststore.type",
            "PEM",
            "sasl.enabled.mechanisms",
            "PLAIN",
            "listener.name.sasl_ssl.ssl.client.auth",
            "required",
            "listener.name.sasl_ssl.plain.sasl.jaas.config",
            LOGIN + " user_ann=s3cr3t;");
    node =
        BrokerProcess.start(
            BrokerConfig.parse(settings, new HostDefaults(1, folder.resolve("data").toString())));
    source =
        BrokerProcess.start(
            BrokerConfig.parse(settings, new HostDefaults(1, folder.resolve("source").toString())));
    admin =
        new Cluster(
            ClientConfig.from(
                new ClientProperties(
                    Map.of(
                        "bootstrap.servers", "127.0.0.1:" + node.addresses().getFirst().getPort())),
                "test"));
  }

  @AfterAll
  static void stop() {
    admin.close();
    node.stop();
    source.stop();
  }

  private static String address(int listener) {
    return "127.0.0.1:" + source.addresses().get(listener).getPort();
  }

  private static void send(String link, MirrorCommand command) {
    MirrorWire.check(
        admin.askAny(MirrorWire.request(link, command), IncrementalAlterConfigsResponse.class));
  }

  /**
   * Creates a link and returns the problem in its first report. Also asserts that no secret leaks.
   */
  private static String problemOf(Map<String, String> settings) {
    String link = "link" + ++links;
    try (Warnings log = new Warnings()) {
      send(link, new Create(settings));
      MirrorDescription described;
      do {
        described =
            MirrorWire.description(
                admin.askAny(MirrorWire.describe(link), DescribeConfigsResponse.class));
      } while (described.reports().stream()
          .allMatch(it -> it.syncedAtMs() < 0 && it.problem().isEmpty()));
      send(link, new Delete());
      assertThat(List.of(described, node.observed().audit(), log.with("")).toString())
          .contains("mirror " + link + ": Create")
          .doesNotContain("s3cr3t", "PRIVATE KEY");
      return described.reports().getFirst().problem();
    }
  }

  @Test
  void aClientsPropertiesWork() {
    assertThat(problemOf(PemStores.inline(client))).isEmpty();
  }

  @Test
  void aWrongPasswordIsNamed() {
    client.put("sasl.jaas.config", LOGIN + "x;");
    assertThat(problemOf(PemStores.inline(client))).containsIgnoringCase("password");
  }

  @Test
  void theBrokersOwnKeyIsNeverUsed() {
    assertThatThrownBy(() -> send("own", new Create(client)))
        .hasMessageContaining("key file on the brokers");
    client.remove("ssl.keystore.location");
    assertThat(problemOf(client)).isNotEmpty();
  }

  @Test
  void whatCantBeReadIsNamedAndNotQuoted() throws IOException {
    client.remove("ssl.keystore.location");
    client.put(
        "ssl.truststore.location",
        Files.writeString(folder.resolve("private"), "s3cr3t").toString());
    assertThat(problemOf(client)).contains("can't be used", "private");
    client.put("ssl.truststore.location", folder.toString());
    assertThat(problemOf(client)).contains("no trust store");
  }

  @Test
  void aFileOfTheOperatorServesOnlyItsOwnServers() throws IOException {
    Map<String, String> link =
        new HashMap<>(
            Map.of("bootstrap.servers", address(1), "mirror.security.file", "old.properties"));
    assertThat(problemOf(link)).contains("old.properties");
    Files.write(
        folder.resolve("old.properties"),
        client.entrySet().stream().map(Object::toString).toList());
    assertThat(problemOf(link)).isEmpty();
    link.put("bootstrap.servers", address(1) + "," + address(0));
    assertThat(problemOf(link)).contains("must list all");
  }
}
