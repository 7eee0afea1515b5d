package io.barnabas.conformance.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Layout;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs Apache Kafka's own tools from a Barnabas installation, both alongside our tools and instead
 * of them.
 */
@Tag("long")
@Timeout(600)
class ApacheProgramsTest {
  private static final int PORT = Ports.free();
  private static final String USERS_CLASS =
      """
      import java.io.*;
      import java.util.*;
      import org.apache.kafka.clients.producer.ProducerRecord;
      import org.apache.kafka.common.serialization.Deserializer;
      import org.apache.kafka.tools.api.*;
      public class Mine implements RecordReader, Decoder<String>, Deserializer<String> {
        public Iterator<ProducerRecord<byte[], byte[]>> readRecords(InputStream in) {
          return new Scanner(in).tokens()
              .map(it -> new ProducerRecord<byte[], byte[]>("words", it.getBytes())).iterator();
        }
        public String fromBytes(byte[] bytes) { return "<" + new String(bytes) + ">"; }
        public String deserialize(String topic, byte[] bytes) { return fromBytes(bytes); }
        public void close() {}
      }
      """;

  private static Layout installation;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    installation = Layout.in(folder.resolve("with a space"), PORT);
    output("bin/kafka-server-start.sh -daemon");
    output("seq 5 | bin/kafka-console-producer.sh SERVER --topic jobs");
  }

  @AfterAll
  static void stop() throws IOException {
    installation.stop();
  }

  private static String output(String line) throws IOException {
    Command result =
        installation.typed(line.replace("SERVER", "--bootstrap-server localhost:" + PORT));
    assertThat(result.exitCode()).as("%s\n%s%s", line, result.output(), result.errors()).isZero();
    return result.output();
  }

  @ParameterizedTest
  @CsvSource({
    "cluster, ClusterTool, list-endpoints SERVER --include-fenced-brokers",
    "cluster, ClusterTool, api-versions SERVER",
    "features, FeatureCommand, SERVER version-mapping",
    "features, FeatureCommand, SERVER version-mapping --release-version 3.8",
    "features, FeatureCommand, SERVER version-mapping --release-version 4.2-IV0",
    "features, FeatureCommand, SERVER feature-dependencies --feature kraft.version=1"
        + " --feature kraft.version=0 --feature metadata.version=30 --feature share.version=2"
        + " --feature eligible.leader.replicas.version=1 --feature transaction.version=2"
  })
  void oursPrintsWhatKafkasPrints(String script, String program, String arguments)
      throws IOException {
    assertThat(output("bin/kafka-%s.sh %s".formatted(script, arguments)))
        .isEqualTo(
            output(
                "bin/kafka-run-class.sh -apache org.apache.kafka.tools.%s %s"
                    .formatted(program, arguments)));
  }

  @Test
  void theMetadataShellReadsOurLog() throws IOException {
    output("mkdir -p copy/a; cp data/__cluster_metadata-0/*0.log copy/a");

    assertThat(
            output("bin/kafka-metadata-shell.sh --snapshot copy/a/*.log ls /image/topics/byName"))
        .contains("jobs");
  }

  @Test
  void connectsTopicsAreCreatedAndItsPluginsListed() throws IOException {
    output(
        "sed 's/localhost:9092/localhost:%d/' config/connect-distributed.properties > worker"
            .formatted(PORT));
    output("bin/connect-internal-topics.sh create --worker-config worker");

    assertThat(output("bin/kafka-topics.sh SERVER --list"))
        .contains("connect-offsets", "connect-configs", "connect-status");
    assertThat(
            output("bin/connect-plugin-path.sh list --plugin-location apache-kafka/connect-file*"))
        .contains("FileStreamSourceConnector");
  }

  @Test
  void aShareGroupBeginsAtTheOffsetsOfAFile() throws IOException {
    output("echo jobs,0,3 > offsets.csv");
    output(
        "bin/kafka-share-groups.sh SERVER --reset-offsets --group q --from-file offsets.csv --execute");

    assertThat(
            output(
                "bin/kafka-console-share-consumer.sh SERVER --topic jobs --group q --max-messages 2"))
        .contains("4\n5\n");
  }

  @Test
  void classesOfTheUserReadAndPrintRecords() throws IOException {
    Path source = Files.writeString(installation.home().resolve("Mine.java"), USERS_CLASS);
    String jars =
        "target/kafka-tools/kafka-tools-api-4.4.0.jar:" + System.getProperty("java.class.path");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", jars, source.toString()))
        .isZero();

    output(
        "echo one two | CLASSPATH=. bin/kafka-console-producer.sh SERVER --topic words --line-reader Mine");

    assertThat(
            output(
                "CLASSPATH=. bin/kafka-console-consumer.sh SERVER --topic words --partition 0"
                    + " --offset 0 --max-messages 2 --value-deserializer Mine"))
        .contains("<one>\n<two>\n");
    installation.stop();
    output("bin/kafka-server-start.sh -daemon");
    String dump = "CLASSPATH=. bin/kafka-dump-log.sh --files data/words-0/*0.log ";
    assertThat(output(dump + "--value-decoder-class Mine")).contains("payload: <two>");
    assertThat(output(dump + "--remote-log-metadata-decoder")).contains("Error at offset 0");
    assertThat(installation.typed(dump + "--value-decoder-class Absent").exitCode()).isNotZero();
  }
}
