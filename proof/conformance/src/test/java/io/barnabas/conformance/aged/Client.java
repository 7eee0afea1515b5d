package io.barnabas.conformance.aged;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.kcat.NewLibrdkafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A client library with its default settings, in a small reader program. Only connection timeouts
 * are raised, because hundreds of consumers start at once.
 *
 * <p>Each argument of a reader is a read, {@code SERVER/TOPIC/START}, where START is an offset or
 * {@code earliest}. The reader follows partition 0 of each read, until its standard input ends. It
 * prints {@code READ OFFSET HEX-KEY VALUE-MD5} for a record, with {@code null} for a tombstone's
 * digest, and {@code READ error MESSAGE} for an error that reaches the application.
 */
public enum Client {
  JAVA,
  LIBRDKAFKA,
  LIBRDKAFKA_2_14,
  KAFKAJS,
  KAFKA_PYTHON,
  /** Debian's sarama defaults to Fetch version 0, so the broker converts the batches. */
  SARAMA,
  /** The same sarama with {@code Version} 2.1, which gets the batches as they are stored. */
  SARAMA_PROTOCOL_2_1,
  /** Debian's kafka-go has only Fetch version 2. */
  KAFKA_GO;

  private static final Path SOURCES = Path.of("src/test/resources/aged").toAbsolutePath();
  private static final Path INSTALLED = Path.of("target/aged").toAbsolutePath();
  private static final String PYTHON = "/usr/bin/python3";

  /** All clients but the one that takes long to install. */
  static List<Client> standard() {
    return Stream.of(values()).filter(it -> it != LIBRDKAFKA_2_14).toList();
  }

  /** Returns the clients for which this release is the newest Kafka that serves them. */
  static List<Client> comparedOn(KafkaServer release) {
    return Stream.of(values()).filter(it -> it.newestKafka() == release).toList();
  }

  boolean readsCommitted() {
    return this == LIBRDKAFKA || this == LIBRDKAFKA_2_14 || this == KAFKAJS;
  }

  /** Kafka 4 has dropped the Fetch versions below 4 (KIP-896). */
  KafkaServer newestKafka() {
    return this == SARAMA || this == KAFKA_GO ? KafkaServer.V3_9 : KafkaServer.V4_4;
  }

  /**
   * Installs the reader if necessary, and returns its command. Skips a test that lacks a package.
   */
  List<String> command() throws IOException {
    String script = SOURCES.resolve("reader.py").toString();
    return switch (this) {
      case JAVA ->
          Command.ofJava(
              "target/test-classes:target/clients/4.4.0/*", JavaReader.class.getName(), List.of());
      case LIBRDKAFKA -> List.of(pythonWith("confluent_kafka"), script, "librdkafka");
      case LIBRDKAFKA_2_14 -> List.of(NewLibrdkafka.python().toString(), script, "librdkafka");
      case KAFKAJS -> List.of("node", nodeScript("reader.mjs"));
      case KAFKA_PYTHON -> List.of(pythonWith("kafka"), script, "kafka-python");
      case SARAMA -> List.of(goProgram("reader"), "sarama");
      case SARAMA_PROTOCOL_2_1 -> List.of(goProgram("reader"), "sarama-2.1");
      case KAFKA_GO -> List.of(goProgram("reader"), "kafka-go");
    };
  }

  private static String pythonWith(String module) throws IOException {
    require("python3-" + module.replace('_', '-'), PYTHON + " -c 'import " + module + "'");
    return PYTHON;
  }

  /** Installs KafkaJS, and returns the path of a script beside it. */
  public static String nodeScript(String name) throws IOException {
    require("npm", "command -v npm");
    install(
        """
        cmp -s "$from/package-lock.json" node_modules/installed.json || {
          cp "$from"/package*.json .; npm ci --ignore-scripts --no-audit --no-fund
          cp package-lock.json node_modules/installed.json; }
        for script in "$from"/*.mjs; do cmp -s "$script" "${script##*/}" || cp "$script" .; done
        """);
    return INSTALLED.resolve(name).toString();
  }

  /** Builds a program that uses sarama or kafka-go, and returns its path. */
  public static String goProgram(String name) throws IOException {
    require("golang-go", "command -v go");
    require("gcc", "command -v gcc");
    String exists = "test -d /usr/share/gocode/src/github.com/";
    require("golang-github-shopify-sarama-dev", exists + "Shopify/sarama");
    require("golang-github-segmentio-kafka-go-dev", exists + "segmentio/kafka-go");
    install(
        "GO111MODULE=off GOPATH=/usr/share/gocode go build -o go-%s \"$from/%s.go\""
            .formatted(name, name));
    return INSTALLED.resolve("go-" + name).toString();
  }

  static void require(String debianPackage, String check) throws IOException {
    assumeTrue(
        Command.run("", List.of("sh", "-c", check)).exitCode() == 0,
        debianPackage + " is not installed");
  }

  private static synchronized void install(String script) throws IOException {
    new Terminal(Files.createDirectories(INSTALLED), Map.of())
        .begin("set -e; from='" + SOURCES + "'\n" + script)
        .awaitExit(0);
  }
}
