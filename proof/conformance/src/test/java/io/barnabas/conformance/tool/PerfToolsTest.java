package io.barnabas.conformance.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.SharedBroker;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.client.Topics;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each perf tool runs beside Apache Kafka's, with the same options. */
@Tag("long")
@Timeout(300)
@ExtendWith(SharedBroker.class)
class PerfToolsTest {
  private record Run(String topic, Command producer, Command consumer) {}

  private static Run run(Broker broker, boolean isOurs, String options) throws IOException {
    String topic = Topics.create(broker, "perf", 1, Map.of());
    String common =
        "--bootstrap-server %s --topic %s --num-records 300 "
            .formatted(broker.bootstrapServers(), topic);
    List<String> write = List.of((common + options).split(" "));
    List<String> read = List.of((common + "--timeout 60000").split(" "));
    return isOurs
        ? new Run(
            topic,
            Tools.ofBarnabas("io.barnabas.cli.performance.ProducerPerformanceCommand", write),
            Tools.ofBarnabas("io.barnabas.cli.performance.ConsumerPerformanceCommand", read))
        : new Run(
            topic,
            Tools.ofKafka("org.apache.kafka.tools.ProducerPerformance", write),
            Tools.ofKafka("org.apache.kafka.tools.ConsumerPerformance", read));
  }

  private static String values(Broker broker, Run run) throws IOException {
    return Command.run(
            "",
            List.of(
                "kcat",
                "-C",
                "-e",
                "-q",
                "-K:",
                "-b",
                broker.bootstrapServers(),
                "-t",
                run.topic()))
        .output();
  }

  /** The lines with figures, each kind once and without its measured numbers. */
  private static List<String> shapeOf(String output) {
    return output
        .lines()
        .filter(it -> it.contains("records sent"))
        .map(it -> it.contains("50th") ? it : it.replaceFirst("\\d+", "N"))
        .map(it -> it.replaceAll("[\\d.]+ (?=records/sec|MB/sec|ms)", "N "))
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--record-size 1000 --throughput 100 --reporting-interval 500 --warmup-records 100",
        "--payload-monotonic --throughput -1 --key-distribution range --record-key-range 7"
      })
  void theSameRecordsAreSentAndReported(String options, Broker broker) throws IOException {
    Run ours = run(broker, true, options);
    Run kafkas = run(broker, false, options);

    assertThat(values(broker, ours)).hasLineCount(300).isEqualTo(values(broker, kafkas));
    assertThat(shapeOf(ours.producer().output()))
        .containsAll(
            shapeOf(kafkas.producer().output()).stream()
                .filter(it -> it.contains("50th") || options.contains("interval"))
                .toList())
        .isNotEmpty();
    List<String> own = ours.consumer().output().lines().toList();
    List<String> original = kafkas.consumer().output().lines().toList();
    assertThat(own.getFirst()).isEqualTo(original.getFirst());
    for (int column : List.of(2, 4)) {
      assertThat(own.getLast().split(", ", -1)[column])
          .isEqualTo(original.getLast().split(", ", -1)[column]);
    }
  }
}
