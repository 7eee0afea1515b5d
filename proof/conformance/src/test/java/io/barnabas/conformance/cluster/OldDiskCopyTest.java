package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.store.RestorePoints;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node returns on a copy of its disk that has half of an unreplicated topic's backup. */
class OldDiskCopyTest {
  private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
  @TempDir Path folder;
  @TempDir Path bucket;

  @Test
  void theNodeDownloadsTheRestAndNoGroupSkips() throws Exception {
    Map<String, String> backup =
        Map.of(
            "remote.storage.url",
            bucket.toUri().toString(),
            "remote.backup.enable",
            "true",
            "remote.backup.key",
            "A".repeat(43),
            "remote.backup.max.lag.ms",
            "2000");
    try (ThreeNodes nodes = ThreeNodes.start(folder, backup)) {
      String servers = "127.0.0.1:" + nodes.broker(1).address().getPort();
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
        admin
            .createTopics(List.of(new NewTopic(PARTITION.topic(), Map.of(0, List.of(3)))))
            .all()
            .get();
      }
      produce(servers, 1, 100);
      nodes.process(3).stop();
      copy(nodes.dataFolder(3), folder.resolve("copy"));
      nodes.restart(3);
      nodes.process(3).awaitReady();
      produce(servers, 101, 200);
      assertThat(consume(servers, "billing")).isEqualTo(range(1, 200));
      awaitBackup();

      nodes.process(3).stop();
      new NioVolume().deleteRecursively(nodes.dataFolder(3));
      Files.move(folder.resolve("copy"), nodes.dataFolder(3));
      nodes.restart(3);
      produce(servers, 201, 350);

      assertThat(consume(servers, "billing")).isEqualTo(range(201, 350));
      assertThat(consume(servers, "audit")).isEqualTo(range(1, 350));
      awaitBackup();
      Path file =
          Files.writeString(folder.resolve("node.properties"), nodes.settingsOf(1).properties());
      Command rehearsal =
          Tools.ofBarnabas(
              "io.barnabas.cli.front.BarnabasCommand",
              List.of("restore", "-c", file.toString(), "--rehearse"));
      assertThat(rehearsal.output()).containsPattern("orders-0: .* 350 records read");
    }
  }

  private static List<Integer> range(int first, int last) {
    return IntStream.rangeClosed(first, last).boxed().toList();
  }

  private static void produce(String servers, int first, int last) {
    try (var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", servers),
            new IntegerSerializer(),
            new IntegerSerializer())) {
      var sent =
          range(first, last).stream()
              .map(it -> producer.send(new ProducerRecord<>(PARTITION.topic(), it)))
              .toList();
      assertThat(sent).allSatisfy(it -> assertThat(it.get().hasOffset()).isTrue());
    }
  }

  /** Reads from the group's offset to the end, and commits. */
  private static List<Integer> consume(String servers, String group) {
    List<Integer> values = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers", servers, "group.id", group, "auto.offset.reset", "earliest"),
            new IntegerDeserializer(),
            new IntegerDeserializer())) {
      consumer.assign(List.of(PARTITION));
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(200)).forEach(it -> values.add(it.value()));
            return consumer.currentLag(PARTITION).orElse(1) == 0;
          },
          () -> values);
      consumer.commitSync();
    }
    return values;
  }

  private void awaitBackup() {
    Instant now = Instant.now();
    Eventually.holds(() -> newestPoint().isAfter(now), this::newestPoint);
  }

  private Instant newestPoint() {
    try {
      return RestorePoints.newestComplete(bucket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
