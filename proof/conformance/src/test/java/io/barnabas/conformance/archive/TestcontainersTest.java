package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replays how Testcontainers' Kafka modules start a container: their variables, their start script
 * and what they wait for. Read at the commits deb78e1e6 (Java), 5dec9ddf8 (Go), c958e40c (Python)
 * and 457707f3 (Node).
 */
@Tag("long")
class TestcontainersTest {
  private static final String ID = "4L6g3nShT-eMCtK--X86sw";
  private static final String SCRIPT = "/tmp/testcontainers_start.sh";
  private static final String RUNNING = "Transitioning from RECOVERY to RUNNING";
  private static final String STARTED = "[KafkaServer id=1] started";
  private static final String ADVERTISE =
      "export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:19093,BROKER://";
  private static final String STEPS = "/etc/confluent/docker/";
  private static final String NO_CHECKS = "echo '' > " + STEPS + "ensure";
  private static final String ZOOKEEPER =
      """
      printf '%s\\n' clientPort=2181 dataDir=/var/lib/zookeeper/data dataLogDir=/var/lib/zookeeper/log > zookeeper.properties
      zookeeper-server-start zookeeper.properties &
      """;
  private static final String TRANSACTIONS =
      """
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR=1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR=1
      """;
  private static final String SECURE =
      """
      KAFKA_SSL_PROTOCOL=TLSv1.2
      KAFKA_SSL_KEYSTORE_LOCATION=/etc/kafka/secrets/server.keystore.pfx
      KAFKA_SSL_KEYSTORE_PASSWORD=secret
      KAFKA_SSL_KEYSTORE_TYPE=PKCS12
      KAFKA_SASL_ENABLED_MECHANISMS=SCRAM-SHA-512
      KAFKA_LISTENER_NAME_SECURE_SCRAM-SHA-512_SASL_JAAS_CONFIG=org.apache.kafka.common.security.scram.ScramLoginModule required;
      """;

  @TempDir Path folder;
  @AutoClose private Container container;
  private String listeners = "PLAINTEXT://0.0.0.0:9093,BROKER://0.0.0.0:9092";
  private String protocols = "BROKER:PLAINTEXT,PLAINTEXT:PLAINTEXT";

  @BeforeEach
  void setWhatAllModulesSet() throws Exception {
    container =
        new Container(folder)
            .with(
                """
        KAFKA_INTER_BROKER_LISTENER_NAME=BROKER
        KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
        KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS=1
        KAFKA_LOG_FLUSH_INTERVAL_MESSAGES=9223372036854775807
        KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS=0
        """);
  }

  /** Covers KafkaContainer and ConfluentKafkaContainer of org.testcontainers.kafka. */
  @ParameterizedTest
  @ValueSource(strings = {"/etc/kafka/docker/run", STEPS + "run"})
  void javaStartsIt(String run) throws Exception {
    listeners = "PLAINTEXT://0.0.0.0:9092,BROKER://0.0.0.0:9093";
    container.with(TRANSACTIONS);
    choose(true, ID);
    start("", SCRIPT, ADVERTISE + "box:9093", run).awaitOutput(RUNNING);
    assertServes(9092, "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void javasDeprecatedClassStartsIt(boolean kraft) throws Exception {
    container.withoutEntryPoint().with(TRANSACTIONS).with("KAFKA_BROKER_ID=1");
    choose(kraft, ID);
    start(
            "",
            SCRIPT,
            ADVERTISE + "box:9092",
            NO_CHECKS,
            kraft ? format(ID) : ZOOKEEPER,
            STEPS + "run")
        .awaitOutput(kraft ? RUNNING : STARTED);
    assertServes(9093, "");
  }

  @Test
  void goStartsIt() throws Exception {
    choose(true, "test-cluster");
    container
        .withoutEntryPoint()
        .with(TRANSACTIONS)
        .with("KAFKA_BROKER_ID=1\nKAFKA_REST_BOOTSTRAP_SERVERS=" + listeners);
    start(
            "bash ",
            "/usr/sbin/testcontainers_start.sh",
            "source " + STEPS + "bash-config",
            ADVERTISE + "box:9092",
            format("\"$(kafka-storage random-uuid)\""),
            NO_CHECKS,
            STEPS + "configure",
            STEPS + "launch")
        .awaitOutput(RUNNING);
    assertServes(9093, "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pythonStartsIt(boolean kraft) throws Exception {
    String id = "MkU3OEVBNTcwNTJENDM2Qk";
    container.with("KAFKA_BROKER_ID=1\nKAFKA_LOG_FLUSH_INTERVAL_MESSAGES=10000000");
    choose(kraft, id);
    start(
            "sh ",
            "/tc-start.sh",
            kraft ? format(id) : ZOOKEEPER,
            ADVERTISE + "$(hostname -i):9092",
            ". " + STEPS + "bash-config",
            STEPS + "configure",
            STEPS + "launch")
        .awaitOutput(kraft ? "Kafka Server started" : STARTED);
    assertServes(9093, "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodeStartsIt(boolean kraft) throws Exception {
    startAsNode(kraft, "PLAINTEXT://localhost:19093", "");
    assertServes(9093, "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodeStartsItWithAScramUser(boolean kraft) throws Exception {
    listeners = "SECURE://0.0.0.0:9096," + listeners;
    protocols += ",SECURE:SASL_SSL";
    container.with(SECURE);
    String key =
        """
        /opt/barnabas/runtime/bin/keytool -genkeypair -keyalg EC -dname CN=localhost -storepass secret \
          -keystore $KAFKA_SSL_KEYSTORE_LOCATION
        """;
    String user = format(ID + " --add-scram \"SCRAM-SHA-512=[name=ann,password=secret]\"");
    startAsNode(
        kraft, "PLAINTEXT://localhost:19094,SECURE://localhost:19093", key + (kraft ? user : ""));
    if (!kraft) {
      container.exec(
          """
          kafka-configs --alter --zookeeper localhost:2181 --entity-type users --entity-name ann \
            --add-config 'SCRAM-SHA-512=[password=secret]'
          """);
    }
    assertServes(
        9096,
        "-X security.protocol=SASL_SSL -X enable.ssl.certificate.verification=false"
            + " -X sasl.mechanism=SCRAM-SHA-512 -X sasl.username=ann -X sasl.password=secret");
  }

  /**
   * Starts the container as the Node.js module does, which waits for the port instead of a log
   * line.
   */
  private void startAsNode(boolean kraft, String published, String step) throws Exception {
    container
        .withoutEntryPoint()
        .with(
            """
        KAFKA_BROKER_ID=1
        KAFKA_TRANSACTION_STATE_LOG_MIN_ISR=1
        KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE=false
        """);
    choose(kraft, ID);
    start(
            "echo Waiting; ",
            SCRIPT,
            "export KAFKA_ADVERTISED_LISTENERS=BROKER://box:9092," + published,
            step,
            kraft ? "" : NO_CHECKS + "\n" + ZOOKEEPER,
            STEPS + "run")
        .awaitOutput("Waiting");
    awaitPort(9093);
  }

  private void choose(boolean kraft, String id) {
    if (!kraft) {
      container.with("KAFKA_ZOOKEEPER_CONNECT=localhost:2181");
      return;
    }
    listeners += ",CONTROLLER://0.0.0.0:9094";
    protocols += ",CONTROLLER:PLAINTEXT";
    container
        .with("CLUSTER_ID=" + id)
        .with(
            """
        KAFKA_NODE_ID=1
        KAFKA_PROCESS_ROLES=broker,controller
        KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
        KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9094
        """);
  }

  private static String format(String idAndOptions) {
    return """
        sed -i '/KAFKA_ZOOKEEPER_CONNECT/d' %1$s
        echo 'kafka-storage format --ignore-formatted -t %2$s -c /etc/kafka/kafka.properties' >> %1$s
        """
        .formatted(STEPS + "configure", idAndOptions);
  }

  private Job start(String prefix, String script, String... lines) throws Exception {
    container
        .with("KAFKA_LISTENERS=" + listeners)
        .with("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=" + protocols);
    container.copyScript(script, "#!/bin/bash\n" + String.join("\n", lines));
    return container.start("sh", "-c", prefix + script);
  }

  private void awaitPort(int port) throws Exception {
    container.exec(
        "until (< /dev/tcp/localhost/%d) 2> /dev/null; do sleep 0.1; done".formatted(port));
  }

  /**
   * Publishes the port only after startup, because under a real container engine the published port
   * is unreachable from inside the container.
   */
  private void assertServes(int port, String login) throws Exception {
    container.exec("nc -ll -p 19093 -e nc 127.0.0.1 %d &> /dev/null < /dev/null &".formatted(port));
    awaitPort(19093);
    String client = "-b localhost:19093 " + login;
    container.kcat("hello", client + " -P -t letters");
    assertThat(
            container.kcat("", client + " -X auto.offset.reset=earliest -c 1 -G readers letters"))
        .endsWith("hello\n");
    assertThat(container.exec("stat -c %u /var/lib/kafka/data/letters-0")).isEqualTo("1000\n");
  }
}
