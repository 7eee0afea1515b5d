package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With default memory settings, our tools handle the same workloads as Kafka's tools. */
@Tag("long")
class ToolMemoryTest {
  private static final String LARGE = "200000000";

  @TempDir static Path folder;
  private static Terminal terminal;
  private static BrokerProcess broker;

  @BeforeAll
  static void start() throws IOException {
    terminal = Terminal.withSharedRuntime(folder.resolve("home"), Map.of());
    broker =
        BrokerProcess.start(
            BrokerSettings.in(folder.resolve("broker"))
                .withMemory(2048)
                .with("message.max.bytes", LARGE)
                .with("socket.request.max.bytes", LARGE));
  }

  @AfterAll
  static void stop() throws IOException {
    broker.close();
    terminal.output("find . -type l -delete");
  }

  @Test
  void aLargeMessageIsProducedConsumedAndDumped() {
    type(
        "head -c 100000000 /dev/zero | tr '\\0' x | bin/kafka-console-producer.sh $server --topic large"
            + " --producer-property max.request.size=$large --producer-property buffer.memory=$large"
            + " --request-timeout-ms 120000 --producer-property delivery.timeout.ms=240000");

    assertThat(consume("large", 1)).endsWith("\n100000001\n");
    assertThat(dump("large")).contains("valueSize: 100000000");
  }

  @Test
  void aSmallBatchThatExpandsIsConsumedAndDumped() {
    type(
        "{ head -c 999999 /dev/zero | tr '\\0' x; echo; } > line; bin/kafka-producer-perf-test.sh --topic packed"
            + " --payload-file line --num-records 150 --throughput -1 --producer-props bootstrap.servers=${server#*=}"
            + " compression.type=zstd batch.size=180000000 linger.ms=100000 delivery.timeout.ms=240000"
            + " max.request.size=$large buffer.memory=$large");

    assertThat(consume("packed", 150)).endsWith("\n150000000\n");
    assertThat(dump("packed")).contains("count: 150", "offset: 149 ");
  }

  @Test
  void aLargePayloadFileIsRead() {
    assertThat(
            type(
                "yes \"$(printf %01000d 0)\" | head -n 300000 > payloads; bin/kafka-producer-perf-test.sh --topic payloads"
                    + " --payload-file payloads --num-records 10 --throughput -1 --producer-props bootstrap.servers=${server#*=}"))
        .contains("10 records sent");
  }

  @Test
  void aHeapThatIsTooSmallIsNamed() {
    assertThat(
            type(
                "! head -c 100000000 /dev/zero | KAFKA_HEAP_OPTS=-Xmx32m bin/kafka-console-producer.sh $server --topic none"))
        .contains("out of memory", "KAFKA_HEAP_OPTS")
        .hasLineCount(1);
  }

  private static String consume(String topic, int records) {
    return type(
        "bin/kafka-console-consumer.sh $server --topic %s --partition 0 --offset 0 --max-messages %d | wc -c"
            .formatted(topic, records));
  }

  private static String dump(String topic) {
    return type(
        "bin/kafka-dump-log.sh --deep-iteration --files ../broker/data/%s-0/00000000000000000000.log"
            .formatted(topic));
  }

  private static String type(String line) {
    return terminal
        .begin(
            "server=--bootstrap-server=%s large=%s; %s"
                .formatted(broker.broker().bootstrapServers(), LARGE, line))
        .awaitExit(0);
  }
}
