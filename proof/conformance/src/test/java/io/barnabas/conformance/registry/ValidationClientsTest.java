package io.barnabas.conformance.registry;

import static io.barnabas.conformance.registry.ValidatedWriter.VALUES;
import static io.barnabas.conformance.registry.ValidatedWriter.framed;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.group.Eventually;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Schema validation on three nodes: with Confluent's serializers, and through a failover. */
@Tag("long")
@Timeout(900)
class ValidationClientsTest {
  @TempDir Path folder;

  @Test
  void whatConfluentsSerializersWritePassesOnlyItsOwnTopic() throws Exception {
    RegistryClientsTest.install();
    try (RegistryCluster cluster = new RegistryCluster(folder);
        Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        var writer = ValidatedWriter.to(cluster.bootstrapServers(), Map.of())) {
      cluster.awaitReplicated();
      List<String[]> lines =
          new Terminal(RegistryClientsTest.INSTALLED, Map.of())
              .output("node serialize.mjs " + cluster.urls().getFirst())
              .lines()
              .map(it -> it.split(" "))
              .toList();
      assertThat(lines).hasSize(18);
      admin
          .createTopics(
              Stream.concat(
                      Stream.of("other-TopicRecordNameStrategy"), lines.stream().map(it -> it[0]))
                  .distinct()
                  .map(
                      it ->
                          new NewTopic(it, 1, (short) 3)
                              .configs(
                                  Map.of(
                                      VALUES,
                                      "true",
                                      "confluent.value.subject.name.strategy",
                                      it.replaceFirst(
                                          ".*-", "io.confluent.kafka.serializers.subject."))))
                  .toList())
          .all()
          .get();
      for (String[] line : lines) {
        assertThat(writer.send(List.of(recordOf(line[0], line))).getFirst())
            .as(line[0])
            .startsWith("offset");
        assertThat(writer.send(List.of(recordOf("other-TopicRecordNameStrategy", line))).getFirst())
            .containsPattern(
                "subject other-TopicRecordNameStrategy-(shop.Order|Invoice|shop.Second)");
      }
    }
  }

  private static ProducerRecord<byte[], byte[]> recordOf(String topic, String[] line) {
    var record = new ProducerRecord<byte[], byte[]>(topic, Base64.getDecoder().decode(line[1]));
    if (!line[2].equals("-")) {
      record
          .headers()
          .add("__value_schema_id", Base64.getDecoder().decode(line[2]))
          .add("trace", null);
    }
    return record;
  }

  @Test
  void newSchemasPassOnceAndInOrderWhileTheRegistrysLeaderDies() throws Exception {
    try (RegistryCluster cluster = new RegistryCluster(folder);
        Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        var idempotent = ValidatedWriter.to(cluster.bootstrapServers(), Map.of("batch.size", 0));
        var transactional =
            ValidatedWriter.to(
                cluster.bootstrapServers(), Map.of("batch.size", 0, "transactional.id", "t"));
        var consumer =
            new KafkaConsumer<>(
                Map.of(
                    "bootstrap.servers",
                    cluster.bootstrapServers(),
                    "isolation.level",
                    "read_committed",
                    "auto.offset.reset",
                    "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
      int leader = cluster.awaitReplicated();
      admin
          .createTopics(
              List.of(new NewTopic("orders", 3, (short) 3).configs(Map.of(VALUES, "true"))))
          .all()
          .get();
      transactional.producer().initTransactions();
      int sent = 0;
      for (int round = 0; round < 20; round++) {
        int id =
            cluster
                .register(
                    leader,
                    "orders-value",
                    "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"f%d\",\"type\":\"int\",\"default\":0}]}"
                        .formatted(round))
                .get("id")
                .asInt();
        if (round == 10) {
          cluster.nodes().process(leader).kill();
        }
        transactional.producer().beginTransaction();
        for (int i = 0; i < 36; i++, sent++) {
          var _ =
              (i % 2 == 0 ? idempotent : transactional)
                  .producer()
                  .send(
                      new ProducerRecord<>(
                          "orders", i % 3, framed(sent, 0), i < 6 ? framed(id, 1) : null));
        }
        transactional.producer().commitTransaction();
      }
      idempotent.producer().flush();
      consumer.assign(
          IntStream.range(0, 3).mapToObj(it -> new TopicPartition("orders", it)).toList());
      List<Integer> read = new ArrayList<>();
      int total = sent;
      Eventually.holds(
          () -> {
            consumer
                .poll(Duration.ofSeconds(1))
                .forEach(it -> read.add(ByteBuffer.wrap(it.key()).getInt(1)));
            return read.size() >= total;
          },
          read::size);
      assertThat(read).hasSize(total).doesNotHaveDuplicates();
      assertThat(read.stream().collect(Collectors.groupingBy(it -> it % 6)).values())
          .allSatisfy(it -> assertThat(it).isSorted());
    }
  }
}
