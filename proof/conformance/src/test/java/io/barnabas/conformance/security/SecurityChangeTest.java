package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's admin client changes the TLS and SASL settings of a running broker. */
@Timeout(180)
class SecurityChangeTest {
  private static final String KEYS = "listener.name.ssl.ssl.keystore.location";
  private static final String USERS = "listener.name.sasl_plaintext.plain.sasl.jaas.config";
  private static final String PLAIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required ";
  private static final Duration WEEK = Duration.ofDays(7);

  @TempDir Path folder;
  private final Instant from = Instant.now().minusSeconds(3_600);
  private final Map<String, String> settings = new HashMap<>();
  private Authority ca;
  private BrokerProcess broker;
  private Admin admin;

  @BeforeEach
  void configure() throws Exception {
    ca = Authority.create("CN=CA", from, WEEK);
    settings.putAll(
        Map.of(
            "listeners",
            "PLAINTEXT://localhost:%d,SSL://localhost:%d,SASL_PLAINTEXT://localhost:%d"
                .formatted(Ports.free(), Ports.free(), Ports.free()),
            "inter.broker.listener.name",
            "SSL",
            "ssl.keystore.type",
            "PEM",
            "ssl.keystore.location",
            store(issue("CN=broker", "localhost")),
            "ssl.truststore.certificates",
            ca.identity().certificatePem(),
            "sasl.enabled.mechanisms",
            "PLAIN",
            USERS,
            PLAIN + "user_ann=pw;"));
    start();
  }

  private void start() {
    broker =
        BrokerProcess.start(
            BrokerConfig.parse(settings, new HostDefaults(3, folder.resolve("data").toString())));
    admin = Admin.create(Map.of("bootstrap.servers", "localhost:" + port(0)));
  }

  @AfterEach
  void stop() {
    admin.close();
    broker.stop();
  }

  private int port(int listener) {
    return broker.addresses().get(listener).getPort();
  }

  private Identity issue(String subject, String host) throws Exception {
    return ca.issue(subject, List.of(host), from, WEEK);
  }

  private String store(Identity identity) throws IOException {
    return Files.writeString(
            Files.createTempFile(folder, "keys", ".pem"),
            identity.keyPem() + identity.certificatePem())
        .toString();
  }

  private void set(String name, String value) throws Exception {
    admin
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.BROKER, "1"),
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
        .all()
        .get();
  }

  private void refused(String name, String value, String why) {
    assertThatThrownBy(() -> set(name, value))
        .hasCauseInstanceOf(InvalidRequestException.class)
        .hasMessageContaining(why);
  }

  private Certificate shown() {
    try (SSLSocket socket =
        (SSLSocket)
            JdkTls.load(TlsSettings.from(settings::get))
                .socketFactory()
                .createSocket("localhost", port(1))) {
      return socket.getSession().getPeerCertificates()[0];
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aKeyStoreIsCheckedBeforeItIsStored() throws Exception {
    Certificate first = shown();
    Identity renewed = issue("CN=broker", "localhost");
    List<String> here = List.of("localhost");
    refused(
        KEYS,
        store(new Identity(ca.identity().key(), renewed.certificate())),
        "does not match the certificate");
    refused(KEYS, folder.resolve("none").toString(), "no such file");
    refused(KEYS, store(issue("CN=other", "localhost")), "ssl.allow.dn.changes");
    refused(KEYS, store(issue("CN=broker", "other")), "ssl.allow.san.changes");
    refused(KEYS, store(ca.issue("CN=broker", here, from, Duration.ofSeconds(1))), "expired");
    refused(
        KEYS,
        store(Authority.create("CN=New", from, WEEK).issue("CN=broker", here, from, WEEK)),
        "trust each other");
    refused("ssl.enabled.protocols", "TLSv1", "insecure");
    refused("principal.builder.class", "com.acme.Own", "principal.builder.class");
    assertThat(shown()).isEqualTo(first);

    set(KEYS, store(renewed));
    Eventually.holds(() -> shown().equals(renewed.certificate()), this::shown);

    stop();
    settings.putAll(Map.of("ssl.allow.dn.changes", "true", "ssl.allow.san.changes", "true"));
    start();
    assertThat(shown()).as("at the first connection").isEqualTo(renewed.certificate());
    Identity other = issue("CN=other", "other");
    set(KEYS, store(other));
    Eventually.holds(() -> shown().equals(other.certificate()), this::shown);
  }

  @Test
  void plainUsersChangeWithoutARestart() throws Exception {
    refused(USERS, PLAIN + "user_bob=pw", "semicolon");
    refused("sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER", "restart");
    assertThat(logsIn("ann")).isTrue();
    set(USERS, PLAIN + "user_bob=pw;");
    Eventually.holds(() -> logsIn("bob"), () -> "bob is refused");
    assertThat(logsIn("ann")).isFalse();
  }

  private boolean logsIn(String user) {
    try (Admin client =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                "localhost:" + port(2),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "password=pw username=" + user + ";"))) {
      return client
          .listTopics()
          .names()
          .toCompletionStage()
          .handle((_, failure) -> failure == null)
          .toCompletableFuture()
          .join();
    }
  }

  @Test
  void aLoneBrokersBootstrapUserStaysDeleted() throws Exception {
    String login =
        "org.apache.kafka.common.security.scram.ScramLoginModule required username=node password=pw;";
    settings.put("inter.broker.listener.name", "SASL_PLAINTEXT");
    settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-256");
    settings.put("sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-256");
    settings.put("listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config", login);
    stop();
    start();
    logInByScram(login);

    ScramMechanism scram = ScramMechanism.SCRAM_SHA_256;
    admin
        .alterUserScramCredentials(
            List.of(
                new UserScramCredentialUpsertion(
                    "node", new ScramCredentialInfo(scram, 4096), "pw")))
        .all()
        .get();
    logInByScram(login);
    admin
        .alterUserScramCredentials(List.of(new UserScramCredentialDeletion("node", scram)))
        .all()
        .get();
    assertThatThrownBy(() -> logInByScram(login))
        .hasCauseInstanceOf(SaslAuthenticationException.class);
    stop();
    start();
    assertThatThrownBy(() -> logInByScram(login))
        .hasCauseInstanceOf(SaslAuthenticationException.class);

    stop();
    Files.delete(folder.resolve("data/created-SCRAM-SHA-256-node"));
    start();
    logInByScram(login);
  }

  private void logInByScram(String login) throws Exception {
    try (Admin client =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                "localhost:" + port(2),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                login))) {
      client.listTopics().names().get();
    }
  }
}
