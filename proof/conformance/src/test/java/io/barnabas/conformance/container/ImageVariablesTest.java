package io.barnabas.conformance.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.container.ContainerCommand;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests environment variables written for the apache, confluentinc and bitnami images. */
@Timeout(180)
class ImageVariablesTest {
  private static final String ID = "MkU3OEVBNTcwNTJENDM2Qk";
  private static final String MODULES = "org.apache.kafka.common.security.";

  @TempDir Path root;
  private final int port = Ports.free();
  private Path home = Path.of("../..");
  private final Map<String, String> variables = new HashMap<>();
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();

  private void set(String lines) {
    lines.lines().map(line -> line.split("=", 2)).forEach(it -> variables.put(it[0], it[1]));
  }

  private void quorum(String prefix, String clients, String controllers) {
    set(
        """
        *NODE_ID=0
        *PROCESS_ROLES=controller,broker
        *LISTENERS=MY_CLIENTS://localhost:%1$d,CONTROLLER://localhost:%2$d
        *LISTENER_SECURITY_PROTOCOL_MAP=MY_CLIENTS:%3$s,CONTROLLER:%4$s
        *CONTROLLER_QUORUM_VOTERS=0@localhost:%2$d
        *CONTROLLER_LISTENER_NAMES=CONTROLLER
        *INTER_BROKER_LISTENER_NAME=MY_CLIENTS
        *SASL_MECHANISM_INTER_BROKER_PROTOCOL=PLAIN
        """
            .replace("*", prefix)
            .formatted(port, Ports.free(), clients, controllers));
  }

  private void mount(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private int run(String... more) {
    PrintStream out = new PrintStream(said, true, UTF_8);
    return Tool.run(
        console -> new ContainerCommand(console, variables, root, home),
        new Console(System.in, out, out),
        Stream.concat(Stream.of("--write=" + root.resolve("written")), Stream.of(more))
            .toArray(String[]::new));
  }

  private Map<String, String> settings(String... more) throws IOException {
    assertThat(run(more)).as("%s", said).isZero();
    return UserProperties.read(root.resolve("written"));
  }

  private void refused(String why) {
    said.reset();
    assertThat(run()).isEqualTo(1);
    assertThat(said.toString(UTF_8)).contains(why);
  }

  private BrokerProcess start() throws IOException {
    BrokerConfig config = BrokerConfig.parse(settings(), new HostDefaults(1, "unused"));
    assertThat(config.warnings()).isEmpty();
    return BrokerProcess.start(config);
  }

  private Identity certify(String trustStore) throws Exception {
    Instant from = Instant.now().minusSeconds(60);
    Authority ca = Authority.create("CN=CA", from, Duration.ofDays(1));
    mount(trustStore, ca.identity().certificatePem());
    mount("ca.pem", ca.identity().certificatePem());
    return ca.issue("CN=broker", List.of("localhost"), from, Duration.ofDays(1));
  }

  private String clusterId(String mechanism, String user, String password) throws Exception {
    String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
    try (Admin admin =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                "localhost:" + port,
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                root.resolve("ca.pem").toString(),
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "%s%s required username='%s' password='%s';"
                    .formatted(MODULES, module, user, password)))) {
      return admin.describeCluster().clusterId().get();
    }
  }

  @Test
  void apacheAndConfluentWithSecretsAndSasl() throws Exception {
    Identity own = certify("etc/kafka/secrets/ca.pem");
    KeyStore keys = KeyStore.getInstance("JKS");
    keys.load(null, null);
    keys.setKeyEntry("k", own.key(), "of-key".toCharArray(), new Certificate[] {own.certificate()});
    try (OutputStream out = Files.newOutputStream(root.resolve("etc/kafka/secrets/k.jks"))) {
      keys.store(out, "of-store".toCharArray());
    }
    mount("etc/kafka/secrets/key", "of-key\r\n");
    mount("etc/kafka/secrets/store", "\uFEFFof-store\n");
    quorum("KAFKA_", "SASL_SSL", "PLAINTEXT");
    set(
        """
        KAFKA_SSL_KEYSTORE_FILENAME=k.jks
        KAFKA_SSL_KEYSTORE_CREDENTIALS=store
        KAFKA_SSL_KEY_CREDENTIALS=key
        KAFKA_SASL_ENABLED_MECHANISMS=PLAIN
        KAFKA_HEAP_OPTS=-Xmx1g
        KAFKA_PORT=tcp://192.0.2.1:9092
        CLUSTER_ID="""
            + ID);
    variables.put(
        "KAFKA_LISTENER_NAME_MY_CLIENTS_PLAIN_SASL_JAAS_CONFIG",
        MODULES + "plain.PlainLoginModule required \\\n username=a password=pw\n user_a=pw;\n");
    BrokerProcess broker = start();
    try {
      assertThat(clusterId("PLAIN", "a", "pw")).isEqualTo(ID);
      assertThatThrownBy(() -> clusterId("PLAIN", "a", "guess"))
          .hasMessageContaining("Authentication failed");
    } finally {
      broker.stop();
    }
    assertThat(root.resolve("var/lib/kafka/data/meta.properties")).exists();
    assertThat(run()).isZero();
    set("CLUSTER_ID=another");
    refused("belongs to the cluster " + ID);
  }

  @Test
  void bitnamiWithItsUsersAndCertificates() throws Exception {
    quorum("KAFKA_CFG_", "SASL_SSL", "SASL_PLAINTEXT");
    set(
        "KAFKA_TLS_TYPE=PEM\nKAFKA_CLIENT_USERS=ann,bob@x\nKAFKA_CLIENT_PASSWORDS_FILE=/run/secrets/pw\nKAFKA_KRAFT_CLUSTER_ID="
            + ID);
    refused("kafka.keystore.key");
    Identity own = certify("opt/bitnami/kafka/config/certs/kafka.truststore.pem");
    mount("bitnami/kafka/config/certs/kafka.keystore.key", own.keyPem());
    mount("bitnami/kafka/config/certs/kafka.keystore.pem", own.certificatePem());
    mount("run/secrets/pw", "one,t\"w=o\n");
    refused("KAFKA_INTER_BROKER_PASSWORD");
    set("KAFKA_INTER_BROKER_PASSWORD=b\nKAFKA_CONTROLLER_PASSWORD=c");
    set("KAFKA_TLS_MY_CLIENTS_CLIENT_AUTH=none");
    BrokerProcess broker = start();
    try {
      assertThat(clusterId("PLAIN", "bob@x", "t\"w=o")).isEqualTo(ID);
      assertThat(clusterId("SCRAM-SHA-512", "bob@x", "t\"w=o")).isEqualTo(ID);
      assertThatThrownBy(() -> clusterId("PLAIN", "user", "bitnami"))
          .hasMessageContaining("Authentication failed");
    } finally {
      broker.stop();
    }
    assertThat(root.resolve("bitnami/kafka/data/meta.properties")).exists();
    assertThat(settings()).containsEntry("ssl.client.auth", "required");
  }

  @Test
  void bitnamiWithNothingButItsVoters() throws IOException {
    set("KAFKA_CFG_NODE_ID=0\nKAFKA_CFG_CONTROLLER_QUORUM_VOTERS=0@a:9093,1@b:9093,2@c:9093");

    BrokerConfig config = BrokerConfig.parse(settings(), new HostDefaults(1, "unused"));

    BrokerConfig.checkStart(config);
    assertThat(config.cluster().isQuorum()).isTrue();
    assertThat(config.listeners().controllers().getFirst().port()).isEqualTo(9093);
  }

  @ParameterizedTest
  @CsvSource({
    "ciWo7IWazngRchmPES6q5A==, ciWo7IWazngRchmPES6q5A",
    "abcdefghijklmnopqrstuv, abcdefghijklmnopqrstug",
    "my.cluster+1/a, my.cluster+1/a"
  })
  void aClusterIdIsKeptAndFitsWhatOlderKafkaStored(String given, String stored) throws IOException {
    quorum("KAFKA_", "PLAINTEXT", "PLAINTEXT");
    set("CLUSTER_ID=" + given);
    Path file = Path.of(settings().get("log.dirs"), "meta.properties");
    assertThat(UserProperties.read(file)).containsEntry("cluster.id", given);

    Files.writeString(file, "version=1\nnode.id=0\ncluster.id=" + stored);
    assertThat(run()).as("%s", said).isZero();
    set("CLUSTER_ID=" + ID);
    refused("belongs to the cluster " + stored);
  }

  @Test
  void argumentsWinOverVariablesAndThoseOverAMountedFile() throws IOException {
    assertThat(settings()).containsEntry("advertised.listeners", "PLAINTEXT://localhost:9092");
    mount(
        "mnt/shared/config/server.properties",
        "num.partitions=2\nbroker.rack=file\nlog.retention.hours=5");
    set(
        """
        KAFKA_NUM_PARTITIONS=3
        KAFKA_BROKER_RACK=北京
        KAFKA_ZOOKEEPER_CONNECT=localhost:1
        KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:29092,SASL_SSL://[::1]:9092
        KAFKA_LISTENER_NAME_SASL__SSL_SCRAM___SHA___256_SASL_JAAS_CONFIG=a
        KAFKA_LISTENER_NAME_SASL_SSL_SCRAM-SHA-512_SASL_JAAS_CONFIG=b
        """);
    assertThat(settings("--override", "num.partitions=4"))
        .containsAllEntriesOf(
            Map.of(
                "num.partitions",
                "4",
                "broker.rack",
                "北京",
                "log.retention.hours",
                "5",
                "listeners",
                "PLAINTEXT://:29092,SASL_SSL://:9092",
                "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config",
                "a",
                "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
                "b"));
  }

  @Test
  void dataGoesWhereItIsOrWhereAVolumeIs() throws IOException {
    assertThat(settings().get("log.dirs")).endsWith("/var/lib/barnabas");
    set("KAFKA_NUM_PARTITIONS=3");
    mount(
        "proc/self/mountinfo",
        """
        1 0 0:1 / / rw - overlay overlay rw
        2 1 8:1 /var/lib/docker/volumes/%s/_data /var/lib/kafka/data rw - ext4 /dev/sda1 rw
        3 1 8:1 /var/lib/docker/volumes/mine/_data /tmp/kafka-logs rw - ext4 /dev/sda1 rw
        """
            .formatted("0f".repeat(32)));
    assertThat(settings().get("log.dirs")).endsWith("/tmp/kafka-logs");
    mount("bitnami/kafka/data/meta.properties", "");
    assertThat(settings().get("log.dirs")).endsWith("/bitnami/kafka/data");
    mount("var/lib/barnabas/meta.properties", "");
    refused("set KAFKA_LOG_DIRS");
  }

  /** The Kafka service of self-hosted Sentry, with free ports on loopback. */
  @Test
  void sentrysServiceStartsAndWarnsOnlyOfVariablesWithoutEffect() throws IOException {
    set(
        """
        CLUSTER_ID=%5$s
        KAFKA_NODE_ID=1001
        KAFKA_PROCESS_ROLES=broker,controller
        KAFKA_LISTENERS=PLAINTEXT://localhost:%1$d,INTERNAL://localhost:%2$d,EXTERNAL://localhost:%3$d,CONTROLLER://localhost:%4$d
        KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://127.0.0.1:%1$d,INTERNAL://kafka:%2$d,EXTERNAL://kafka:%3$d
        KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
        KAFKA_CONTROLLER_QUORUM_VOTERS=1001@127.0.0.1:%4$d
        KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
        KAFKA_INTER_BROKER_LISTENER_NAME=PLAINTEXT
        KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
        KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS=1
        KAFKA_LOG_RETENTION_HOURS=3
        KAFKA_MESSAGE_MAX_BYTES=50000000
        KAFKA_MAX_REQUEST_SIZE=50000000
        CONFLUENT_SUPPORT_METRICS_ENABLE=false
        KAFKA_LOG4J_LOGGERS=kafka.server=WARN
        KAFKA_LOG4J_ROOT_LOGLEVEL=WARN
        KAFKA_TOOLS_LOG4J_LOGLEVEL=WARN
        """
            .formatted(port, Ports.free(), Ports.free(), Ports.free(), ID));
    BrokerConfig config = BrokerConfig.parse(settings(), new HostDefaults(1, "unused"));

    BrokerProcess.start(config).stop();

    assertThat(root.resolve("var/lib/kafka/data/meta.properties")).exists();
    assertThat(config.warnings())
        .containsExactlyInAnyOrder(
            "Unknown configuration log4j.loggers",
            "Unknown configuration max.request.size",
            "Unknown configuration tools.log4j.loglevel");
  }

  /** The pod of Mimir's chart, with the mount table that containerd gives it. */
  private void mimir(String moreMounts) throws IOException {
    home = Files.createDirectories(root.resolve("opt/barnabas/config")).getParent();
    Files.createDirectories(root.resolve("var/lib/kafka/data"));
    mount(
        "proc/self/mountinfo",
        """
        1 0 0:1 / / ro - overlay overlay rw
        2 1 8:2 / /var/lib/kafka rw - ext4 /dev/sdb rw
        3 1 8:1 /pods/a/kafka-config /opt/barnabas/config rw - ext4 /dev/sda1 rw
        """
            + moreMounts);
    set(
        """
        KUBERNETES_SERVICE_HOST=192.0.2.1
        KAFKA_CLUSTER_ID=
        KAFKA_NODE_ID=0
        KAFKA_PROCESS_ROLES=broker,controller
        KAFKA_LISTENERS=PLAINTEXT://localhost:%1$d,CONTROLLER://localhost:%2$d
        KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka-0.kafka-headless.mimir.svc.cluster.local.:%1$d
        KAFKA_CONTROLLER_QUORUM_VOTERS=0@localhost:%2$d
        KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
        KAFKA_INTER_BROKER_LISTENER_NAME=PLAINTEXT
        KAFKA_LOG_DIRS=/var/lib/kafka/data
        KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
        KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR=1
        KAFKA_TRANSACTION_STATE_LOG_MIN_ISR=1
        KAFKA_LOG_RETENTION_HOURS=24
        """
            .formatted(port, Ports.free())
            .replace("/var/lib", root + "/var/lib"));
  }

  private static String volumeAtData(String source) {
    return "4 2 8:1 %s /var/lib/kafka/data rw - ext4 /dev/sda1 rw\n".formatted(source);
  }

  private String logDirs() throws IOException {
    return root.relativize(Path.of(settings("--no-format").get("log.dirs"))).toString();
  }

  @Test
  void mimirsPodStartsWithAnEmptyConfigFolderAndKeepsItsDataOnItsClaim() throws IOException {
    mimir(volumeAtData("/containers/c/volumes/" + "0f".repeat(32)));

    start().stop();

    assertThat(root.resolve("var/lib/kafka/barnabas/meta.properties")).exists();
    assertThat(root.resolve("var/lib/kafka/data")).isEmptyDirectory();
    assertThat(said.toString(UTF_8)).contains("subPath: data");
  }

  @Test
  void aClaimThatNothingHidesIsUsedAsConfiguredUnlessTheDataIsBesideIt() throws IOException {
    mimir("");
    assertThat(logDirs()).isEqualTo("var/lib/kafka/data");
    mimir(volumeAtData("/data"));
    assertThat(logDirs()).isEqualTo("var/lib/kafka/data");

    mount("var/lib/kafka/barnabas/meta.properties", "");
    assertThat(logDirs()).isEqualTo("var/lib/kafka/barnabas");
    mount("var/lib/kafka/data/meta.properties", "");
    refused("there is data in both");
  }

  @Test
  void onlyTheImagesOwnFileMayBeMissing() throws IOException {
    home = root;
    assertThat(settings()).containsEntry("advertised.listeners", "PLAINTEXT://localhost:9092");
    assertThat(run(root.resolve("absent.properties").toString())).isOne();
  }
}
