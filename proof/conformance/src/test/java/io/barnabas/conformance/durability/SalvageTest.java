package io.barnabas.conformance.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code barnabas verify} on a single broker, whose topic has ten batches of one record. */
class SalvageTest {
  @TempDir Path folder;

  private static Command verify(String... arguments) throws IOException {
    return Tools.ofBarnabas(
        "io.barnabas.cli.front.BarnabasCommand",
        Stream.concat(Stream.of("verify"), Stream.of(arguments)).toList());
  }

  private static Map<String, Object> servers(BrokerProcess broker) {
    return Map.of("bootstrap.servers", "127.0.0.1:" + broker.broker().address().getPort());
  }

  private static void produce(BrokerProcess broker, int from, int to) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(servers(broker), new StringSerializer(), new StringSerializer())) {
      for (int i = from; i < to; i++) {
        assertThat(producer.send(new ProducerRecord<>("t", 0, null, "value-" + i)).get().offset())
            .isEqualTo(i);
      }
    }
  }

  private static void corrupt(Path file, String value) throws IOException {
    String content = Files.readString(file, StandardCharsets.ISO_8859_1);
    assertThat(content).contains(value);
    Files.writeString(
        file, content.replace(value, value.toUpperCase(Locale.ROOT)), StandardCharsets.ISO_8859_1);
  }

  private static void assertSalvaged(BrokerSettings settings, Integer... kept) throws Exception {
    try (BrokerProcess broker = BrokerProcess.start(settings);
        KafkaConsumer<String, String> consumer =
            new KafkaConsumer<>(
                servers(broker), new StringDeserializer(), new StringDeserializer())) {
      produce(broker, 10, 11);
      consumer.assign(List.of(new TopicPartition("t", 0)));
      consumer.seekToBeginning(List.of());
      List<String> values = new ArrayList<>();
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(it -> values.add(it.value()));
            return values.contains("value-10");
          },
          () -> values);
      assertThat(values).isEqualTo(Stream.of(kept).map(it -> "value-" + it).toList());
    }
  }

  @Test
  void corruptBatchesOfASegmentAreNamedAndLeftOut() throws Exception {
    BrokerSettings settings = BrokerSettings.in(folder);
    String data = settings.dataFolder().toString();
    try (BrokerProcess broker = BrokerProcess.start(settings)) {
      produce(broker, 0, 10);
      assertThat(verify("--salvage", data).errors()).contains("in use by a broker");
      broker.stop();
    }
    Path segment = Path.of(data, "t-0", "00000000000000000000.log");
    corrupt(segment, "value-4");
    corrupt(segment, "value-9");
    byte[] corrupt = Files.readAllBytes(segment);

    Command checked = verify(data);
    assertThat(checked.exitCode()).isEqualTo(1);
    assertThat(checked.output())
        .contains("t-0: offsets 4 to 4 are lost", "t-0: offsets 9 to 9 are lost");
    assertThat(segment).hasBinaryContent(corrupt);

    assertThat(verify("--salvage", data).exitCode()).isZero();
    assertSalvaged(settings, 0, 1, 2, 3, 5, 6, 7, 8, 10);
  }

  @Test
  void whatFollowsACorruptJournalEntryIsKept() throws Exception {
    BrokerSettings settings = BrokerSettings.in(folder);
    try (BrokerProcess broker = BrokerProcess.start(settings)) {
      produce(broker, 0, 10);
      broker.kill();
    }
    corrupt(settings.dataFolder().resolve("1.journal"), "value-4");

    assertThat(verify("--salvage", settings.dataFolder().toString()).output())
        .contains("t-0: offsets 4 to 4 are lost");
    assertSalvaged(settings, 0, 1, 2, 3, 5, 6, 7, 8, 9, 10);
  }
}
