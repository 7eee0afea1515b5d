package io.barnabas.conformance.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.secure.SecureCommand;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.security.tls.PemText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code barnabas secure} on customized config files. */
@Timeout(180)
class SecureListenersTest {
  @TempDir Path folder;
  private final int inside = Ports.free();
  private final int outside = Ports.free();
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();

  private Path file() {
    return folder.resolve("server.properties");
  }

  private String twoListeners() {
    return """
        listeners = IN://127.0.0.1:%1$d,\\
           OUT://127.0.0.1:%2$d
        # 北京
        advertised.listeners: IN://127.0.0.1:%1$d,OUT://localhost:%2$d
        listener.security.protocol.map=IN:PLAINTEXT,OUT:SASL_PLAINTEXT
        sasl.enabled.mechanisms=PLAIN
        listener.name.out.plain.sasl.jaas.config=PlainLoginModule required user_ops=pw;
        inter.broker.listener.name=IN
        super.users=User:ops;User:CN=a\\\\,b
        log.dirs=%3$s/data"""
        .formatted(inside, outside, folder);
  }

  private int secure(String... more) {
    PrintStream out = new PrintStream(said, true, UTF_8);
    return Tool.run(
        SecureCommand::new,
        new Console(System.in, out, out),
        Stream.concat(Stream.of("--config", file().toString()), Stream.of(more))
            .toArray(String[]::new));
  }

  private BrokerConfig config() throws IOException {
    return BrokerConfig.parse(UserProperties.read(file()), new HostDefaults(3, "data"));
  }

  private void createTopic(String name, int port, Map<String, String> login) throws Exception {
    Map<String, Object> settings =
        new HashMap<>(UserProperties.read(folder.resolve("security/client.properties")));
    settings.putAll(login);
    settings.put("bootstrap.servers", "localhost:" + port);
    try (Admin admin = Admin.create(settings)) {
      admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
      assertThat(admin.describeCluster().controller().get().port()).isEqualTo(port);
    }
  }

  @Test
  void listenersUsersAndSuperUsersAreKept() throws Exception {
    Files.writeString(file(), twoListeners());
    assertThat(secure()).as("%s", said).isZero();
    BrokerProcess broker = BrokerProcess.start(config());
    try {
      createTopic("a", inside, Map.of());
      createTopic("b", outside, Map.of());
      createTopic(
          "c",
          outside,
          Map.of(
              "sasl.mechanism",
              "PLAIN",
              "sasl.jaas.config",
              "org.apache.kafka.common.security.plain.PlainLoginModule required username=ops password=pw;"));
    } finally {
      broker.stop();
    }
    assertMetadataIsPrivate();

    for (Path path : metadata()) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    BrokerProcess.start(config()).stop();
    assertMetadataIsPrivate();
  }

  private List<Path> metadata() throws IOException {
    try (Stream<Path> paths = Files.walk(folder.resolve("data/__cluster_metadata-0"))) {
      return paths.toList();
    }
  }

  private void assertMetadataIsPrivate() throws IOException {
    assertThat(metadata())
        .hasSizeGreaterThan(1)
        .allSatisfy(
            path ->
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                    .endsWith("---"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GBK", "UTF-8", "UTF-16LE"})
  void theFileKeepsItsEncoding(String name) throws IOException {
    Charset charset = Charset.forName(name);
    Files.writeString(
        file(),
        (name.equals("GBK") ? "" : "\uFEFF") + twoListeners().replace("\n", "\r\n"),
        charset);
    assertThat(secure("localhost")).as("%s", said).isZero();
    assertThat(Files.readString(file(), charset)).contains("# 北京\r\n");
    assertThat(config().warnings()).isEmpty();
    assertThat(config().listeners().bound())
        .hasSize(2)
        .allMatch(it -> it.protocol().isEncrypted() && it.protocol().hasLogin());
    assertThat(config().authorizer().orElseThrow().superUsers())
        .containsOnly("User:ops", "User:admin", "User:barnabas-node", "User:CN=a\\,b");
  }

  @Test
  void theOwnerOfTheDataGetsKeyAndSettingsButNotTheCa() throws IOException {
    Files.writeString(file(), twoListeners());
    Path data = Files.createDirectory(folder.resolve("data"));
    if (Files.getOwner(data).getName().equals("root")) {
      Files.setAttribute(data, "unix:uid", 65_534);
    }
    assertThat(secure("localhost")).as("%s", said).isZero();
    assertThat(Files.getOwner(file())).isEqualTo(Files.getOwner(data));
    assertThat(Files.getOwner(folder.resolve("security/broker.pem")))
        .isEqualTo(Files.getOwner(data));
    assertThat(Files.getOwner(folder.resolve("security/ca-key.pem")))
        .isEqualTo(Files.getOwner(folder));
  }

  @Test
  void aRenewalKeepsTheNames() throws Exception {
    Files.writeString(file(), twoListeners());
    assertThat(secure("a.example", "b.example") + secure()).as("%s", said).isZero();
    X509Certificate renewed =
        Identity.parse(Files.readString(folder.resolve("security/broker.pem"))).certificate();
    assertThat(renewed.getSubjectX500Principal().getName()).isEqualTo("CN=a.example");
    assertThat(renewed.getSubjectAlternativeNames().toString()).contains("b.example");
  }

  @Test
  void anOwnCertificateIsNeverReplaced() throws IOException {
    String text = twoListeners().replace("OUT:SASL_PLAINTEXT", "OUT:SSL");
    Files.writeString(file(), text);
    assertThat(secure("localhost")).isEqualTo(1);
    assertThat(said.toString(UTF_8)).contains("OUT has TLS already");
    assertThat(Files.readString(file())).isEqualTo(text);
  }

  @Test
  void aClusterOnAnOpenZooKeeperIsNotCalledSecure() throws IOException {
    String settings = "zookeeper.connect=localhost:2181\nlog.dirs=" + folder + "/data\n";
    Files.writeString(file(), settings);

    assertThat(secure("localhost")).isNotZero();

    assertThat(said.toString(UTF_8))
        .contains("can replace every password", "zookeeper.set.acl=true");
    assertThat(file()).hasContent(settings);
    assertThat(folder.resolve("security")).doesNotExist();
  }

  @Test
  void aListenerWithALoginIsNeverKeptOpen() throws IOException {
    Files.writeString(file(), twoListeners());
    assertThat(secure("--keep-open")).isNotZero();
    assertThat(secure("localhost")).isZero();
    assertThat(secure("--keep-open")).isNotZero();
    assertThat(config().sets("security.keep.open")).isFalse();
  }

  @Test
  void nodesOfAnEarlierReleaseAgreeOnTheirOwnPassword() throws IOException {
    Files.writeString(file(), "log.dirs=" + folder + "/data\n");
    assertThat(secure("localhost")).isZero();
    Path passwords = folder.resolve("security/node-passwords");
    String ofAnotherNode = Files.readString(passwords);
    Files.delete(passwords);
    Files.writeString(
        file(),
        Files.readString(file())
            .replaceAll("sasl.node.passwords.location=.*", "")
            .replace(";User:barnabas-node", ""));

    assertThat(secure()).isZero();

    assertThat(passwords).hasContent(ofAnotherNode);
    assertThat(UserProperties.read(file()))
        .containsEntry("super.users", "User:admin;User:barnabas-node")
        .containsKeys("sasl.node.passwords.location", "ssl.keystore.location");
  }

  @Test
  void anAuthorityInItsLastYearIsRenewedWithItsKey() throws Exception {
    Files.writeString(file(), "log.dirs=" + folder + "/data\n");
    Identity old = Authority.create("CN=Old", Instant.now(), Duration.ofDays(20)).identity();
    Files.createDirectory(folder.resolve("security"));
    Files.writeString(folder.resolve("security/ca-key.pem"), old.keyPem());
    Files.writeString(folder.resolve("security/ca.pem"), old.certificatePem());

    assertThat(secure("localhost")).isZero();

    X509Certificate renewed =
        new PemText(Files.readString(folder.resolve("security/ca.pem"))).certificates().getFirst();
    assertThat(renewed.getNotAfter().toInstant())
        .isAfter(Instant.now().plus(Duration.ofDays(3000)));
    assertThat(renewed.getPublicKey()).isEqualTo(old.certificate().getPublicKey());
  }
}
