package io.barnabas.conformance.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a broker's MBeans over JMX, and compares them with a list read from Apache Kafka 4.3.1. */
class MBeansTest {
  private static final Path KAFKAS =
      Path.of(
          "../../broker/observability/src/test/resources/io/barnabas/observability/export/kafka-4.3-mbeans.txt");
  private static final String TOPICS = "kafka.server:type=BrokerTopicMetrics,name=";

  @TempDir Path folder;

  private final int jmxPort = Ports.free();

  @Test
  @SuppressWarnings("BanJNDI") // connects only to this test's own broker
  void eachOfKafkasIsServedOrHasAReasonInTheReference() throws Exception {
    try (BrokerProcess broker = BrokerProcess.start(settings());
        Operator operator = new Operator(broker)) {
      Operator.consolePort(broker);
      use(broker, operator);
      try (JMXConnector jmx =
          JMXConnectorFactory.connect(
              new JMXServiceURL(
                  "service:jmx:rmi:///jndi/rmi://127.0.0.1:" + jmxPort + "/jmxrmi"))) {
        MBeanServerConnection beans = jmx.getMBeanServerConnection();
        // MBeans are refreshed one at a time, so retry all assertions together.
        Supplier<Throwable> complaint = () -> catchThrowable(() -> assertShowTheUse(beans));
        Eventually.holds(() -> complaint.get() == null, complaint);
      }
      assertThat(Operator.logOf(broker))
          .contains("Incrementing the log start offset of old-0 from 0 to 1", "retention.ms=1,");
    }
  }

  private static void assertShowTheUse(MBeanServerConnection beans)
      throws JMException, IOException {
    assertThat(
            read(
                beans,
                "kafka.coordinator.group:type=GroupMetadataManager,name=NumOffsets",
                "Value"))
        .isEqualTo(1);
    assertThat(read(beans, TOPICS + "NoKeyCompactedTopicRecordsPerSec", "Count")).isEqualTo(1);
    assertThat(read(beans, TOPICS + "BytesRejectedPerSec", "Count")).isGreaterThan(2_000);
    assertThat(
            read(
                beans,
                "kafka.log:type=Log,name=RetentionSizeInPercent,topic=orders,partition=0",
                "Value"))
        .isBetween(20L, 30L);
    assertThat(
            read(
                beans,
                "kafka.network:type=RequestMetrics,name=RequestBytes,request=Produce",
                "Max"))
        .isGreaterThan(2_000);
    assertThat(read(beans, "kafka.server:type=raft-metrics", "current-leader")).isEqualTo(1);
    assertThat(read(beans, "kafka.server:type=group-coordinator-metrics", "offset-commit-count"))
        .isEqualTo(1);
    assertThat(
            read(
                beans,
                "kafka.network:type=RequestMetrics,name=ErrorsPerSec,request=Produce,error=MESSAGE_TOO_LARGE",
                "Count"))
        .isEqualTo(1);
    assertThat(
            read(
                beans,
                "kafka.server:type=socket-server-metrics,listener=PLAINTEXT,networkProcessor=0",
                "connection-creation-total"))
        .isPositive();
    assertThat(
            (Double)
                beans.getAttribute(
                    new ObjectName(
                        "kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent"),
                    "OneMinuteRate"))
        .isBetween(0.001, 1.0);
    compare(served(beans));
  }

  private BrokerSettings settings() {
    BrokerSettings plain = BrokerSettings.in(folder).forGroups();
    String controller = "127.0.0.1:" + Ports.free();
    return plain
        .madeBy(Make.barnabas())
        .withJmx(jmxPort)
        .with("console.port", "0")
        .with("log.retention.check.interval.ms", "200")
        .with("process.roles", "broker,controller")
        .with("controller.listener.names", "CONTROLLER")
        .with("controller.quorum.voters", "1@" + controller)
        .with("listeners", plain.configs().get("listeners") + ",CONTROLLER://" + controller);
  }

  private static void use(BrokerProcess broker, Operator operator) throws Exception {
    operator.create("orders", List.of(1), Map.of("retention.bytes", "10000"));
    operator.create("old", List.of(1), Map.of("retention.ms", "1"));
    operator.create(
        "strict", List.of(1), Map.of("cleanup.policy", "compact", "max.message.bytes", "1000"));
    operator.write("orders", 10);
    operator.write("old", 1);
    assertThatThrownBy(() -> operator.write("strict", 1)).hasMessageContaining("key");
    assertThatThrownBy(
            () ->
                operator
                    .producer()
                    .send(new ProducerRecord<>("strict", "key", "x".repeat(2_000)))
                    .get())
        .hasMessageContaining("RecordTooLarge");
    TopicPartition orders = new TopicPartition("orders", 0);
    try (var consumer =
        new KafkaConsumer<>(
            Map.<String, Object>of(
                "bootstrap.servers",
                broker.broker().bootstrapServers(),
                "auto.offset.reset",
                "earliest"),
            new StringDeserializer(),
            new StringDeserializer())) {
      consumer.assign(List.of(orders));
      Eventually.holds(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty(), () -> "no records");
    }
    broker.awaitOutput(Pattern.compile("log start offset of old-0"));
    operator
        .admin()
        .alterConsumerGroupOffsets("mail", Map.of(orders, new OffsetAndMetadata(3)))
        .all()
        .get();
  }

  private static long read(MBeanServerConnection beans, String name, String attribute) {
    try {
      return ((Number) beans.getAttribute(new ObjectName(name), attribute)).longValue();
    } catch (JMException | IOException e) {
      throw new AssertionError(e);
    }
  }

  /**
   * Returns an "MBean attribute" line per attribute, with the version and directory normalized to
   * match Kafka's list.
   */
  private static Set<String> served(MBeanServerConnection beans) throws JMException, IOException {
    Set<String> served = new TreeSet<>();
    for (ObjectName name : beans.queryNames(new ObjectName("kafka.*:*"), null)) {
      String listed =
          name.toString().replaceAll("version=\\d+", "version=1").replaceAll("\".*\"", "\"/data\"");
      for (MBeanAttributeInfo attribute : beans.getMBeanInfo(name).getAttributes()) {
        served.add(listed + " " + attribute.getName());
      }
    }
    return served;
  }

  private static void compare(Set<String> served) throws IOException {
    List<String> kafkas =
        Files.readAllLines(KAFKAS).stream()
            .map(line -> List.of(line.split(" ", -1)))
            .flatMap(
                words ->
                    words.stream().skip(1).map(attribute -> words.getFirst() + " " + attribute))
            .toList();
    List<String> excused = notServed();

    assertThat(
            kafkas.stream()
                .filter(it -> !served.contains(it) && excused.stream().noneMatch(it::contains)))
        .as("not served, without a reason")
        .isEmpty();
    assertThat(
            served.stream()
                .filter(kafkas::contains)
                .filter(it -> excused.stream().anyMatch(it::contains)))
        .as("served, but listed as not")
        .isEmpty();
  }

  /** Returns the metrics in the "Not served" table of the metrics reference. */
  private static List<String> notServed() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/metrics.md"));
    return page.substring(
            page.indexOf("## Not served"), page.indexOf("## With a controller quorum"))
        .lines()
        .filter(line -> line.startsWith("| `"))
        .flatMap(
            line ->
                Pattern.compile("`\\*?([^`*]+)\\*?`").matcher(line.split("\\|", -1)[1]).results())
        .map(name -> name.group(1))
        .toList();
  }
}
