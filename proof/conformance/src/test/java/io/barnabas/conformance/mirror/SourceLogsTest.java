package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Mirrors Kafka logs with every codec and message format, and logs that are trimmed or recreated at
 * the source.
 */
@Tag("long")
@Timeout(600)
class SourceLogsTest {
  private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private Site target;

  @BeforeEach
  void startTarget() throws IOException {
    target = Site.single(folder.resolve("target"), Make.barnabas());
  }

  @AfterEach
  void stopTarget() throws IOException {
    target.close();
  }

  private Site kafka(String release) throws IOException {
    Path home = folder.resolve("source");
    return release.equals("2.1")
        ? Site.ofKafka21(home, 1)
        : Site.single(home, KafkaServer.V4_4.make());
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.1", "4.4"})
  void batchesAreKeptAndTopicsAreFollowed(String release) throws Exception {
    try (Site source = kafka(release)) {
      SiteTopic codecs =
          source.create(
              "codecs",
              1,
              Map.of("message.timestamp.type", "LogAppendTime", "retention.ms", "123456789"));
      for (String codec : CODECS) {
        writeBatch(codecs, codec, true);
      }
      SiteTopic trimmed = source.create("trimmed", 1);
      for (String codec : CODECS) {
        writeBatch(trimmed, codec, true);
      }
      trimmed.deleteBefore(15); // inside a batch
      SiteTopic emptied = source.create("emptied", 1);
      emptied.write("a", "b");
      emptied.deleteBefore(2);
      Link link = Link.create(source, target, ".*");

      List<RecordBatch> copied = codecs.awaitCopy(target).batches();
      assertThat(copied).extracting(it -> it.compressionType().name).isEqualTo(CODECS);
      assertThat(copied)
          .extracting(RecordBatch::checksum)
          .isEqualTo(codecs.batches().stream().map(RecordBatch::checksum).toList());
      ConfigResource settings = new ConfigResource(ConfigResource.Type.TOPIC, "codecs");
      assertThat(
              target
                  .admin()
                  .describeConfigs(List.of(settings))
                  .all()
                  .get()
                  .get(settings)
                  .get("retention.ms")
                  .value())
          .isEqualTo("123456789");
      assertThat(trimmed.awaitCopy(target).logStartOffset()).isEqualTo(15);
      trimmed.deleteBefore(30);
      assertThat(trimmed.awaitCopy(target).logStartOffset()).isEqualTo(30);

      SiteTopic large = source.create("large", 1, Map.of("max.message.bytes", "5000000"));
      source.admin().createPartitions(Map.of("codecs", NewPartitions.increaseTo(2))).all().get();
      try (var producer = source.producer(Map.of("max.request.size", 5_000_000))) {
        large.write(producer, "x".repeat(2_000_000));
        source.await(
            () ->
                assertThat(
                        source
                            .admin()
                            .describeTopics(List.of("codecs"))
                            .allTopicNames()
                            .get()
                            .get("codecs")
                            .partitions())
                    .hasSize(2));
        producer.send(new ProducerRecord<>("codecs", 1, "tombstone", null)).get();
      }
      large.awaitCopy(target);
      codecs.awaitCopy(target);

      link.run("--cutover");
      target.topic("emptied").write("c");
      assertThat(target.topic("emptied").read())
          .extracting(SiteTopic.Entry::offset)
          .containsExactly(2L);
    }
  }

  @Test
  void messagesOfFormatsV0AndV1KeepTheirOffsets() throws Exception {
    try (Site source = kafka("2.1")) {
      List<SiteTopic> topics =
          List.of(
              source.create("v0", 1, Map.of("message.format.version", "0.9.0")),
              source.create("v1", 1, Map.of("message.format.version", "0.10.2")),
              source.create(
                  "v1-appended",
                  1,
                  Map.of(
                      "message.format.version",
                      "0.10.2",
                      "message.timestamp.type",
                      "LogAppendTime")));
      for (SiteTopic topic : topics) {
        for (String codec : CODECS.subList(0, 4)) {
          writeBatch(topic, codec, false);
        }
        assertThat(topic.batches()).allMatch(it -> topic.name().startsWith("v" + it.magic()));
      }
      Link link = Link.create(source, target, "v.*");
      // After each restart, the leader compares its last batch (converted to v2) with the source's
      // old-format batch.
      for (String codec : List.of("none", "gzip")) {
        topics.forEach(it -> it.awaitCopy(target));
        target.kill(1);
        target.start(1);
        for (SiteTopic topic : topics) {
          writeBatch(topic, codec, false);
        }
      }
      target.awaitInSync();
      link.run("--cutover");
      assertThat(link.run("--verify --all-records")).contains("Records that are equal: 180.");
      for (SiteTopic topic : topics) {
        assertThat(target.topic(topic.name()).read()).hasSize(60).isEqualTo(topic.read());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.1", "4.4"})
  void aRecreatedTopicStopsTheCopyUntilItIsRecoveredAndAGapIsNamed(String release)
      throws Exception {
    try (Site source = kafka(release)) {
      List<SiteTopic> topics =
          List.of(
              source.create("running", 1),
              source.create("paused", 1),
              source.create("overtaken", 1));
      Link link = Link.create(source, target, ".*");
      for (SiteTopic topic : topics) {
        topic.write("a", "b");
        topic.awaitCopy(target);
      }
      topics.getFirst().consume("readers", 2);
      target.topic("running").awaitCommitted("readers", 2);
      link.run("--pause --topics paused,overtaken");
      for (String name : List.of("running", "paused")) {
        source.admin().deleteTopics(List.of(name)).all().get();
        source.await(() -> source.create(name, 1));
      }
      // Write more records than before, so that the mirror's next offset exists in the recreated
      // logs.
      for (SiteTopic topic : topics) {
        topic.write("x", "y", "z");
      }
      topics.getLast().deleteBefore(3);
      link.run("--resume");

      target.await(
          () ->
              assertThat(link.fail("--describe"))
                  .contains(
                      "running-0 failed",
                      "paused-0 failed",
                      "recreated",
                      "overtaken-0: the source deleted 1 offsets"));
      assertThat(link.fail("--cutover")).contains("--recover");
      for (SiteTopic topic : topics.subList(0, 2)) {
        assertThat(target.topic(topic.name()).values()).containsExactly("a", "b");
      }

      link.run("--recover --topics .*");
      topics.forEach(it -> it.awaitCopy(target));
      target.await(() -> link.run("--describe"));
      assertThat(link.run("--verify")).containsOnlyOnce("overtaken-0: the source deleted");
      link.run("--cutover");
      target.topic("running").awaitCommitted("readers", 0);
    }
  }

  @Test
  void aQuotaOfAnOldKafkaOnlySlowsTheCopy() throws Exception {
    try (Site source =
        Site.ofKafka21(folder.resolve("source"), 1, Map.of("quota.consumer.default", "200000"))) {
      SiteTopic orders = source.create("orders", 1);
      orders.write(Collections.nCopies(250, "x".repeat(10_000)).toArray(String[]::new));

      Link link = Link.create(source, target, "orders");

      link.run("--cutover --timeout 120");
      assertThat(target.topic("orders").values()).hasSize(250);
    }
  }

  @Test
  void ourToolsWorkWithAnOldKafka() throws Exception {
    try (Site source = kafka("2.1")) {
      source.create("orders", 1).write("first");

      assertThat(
              tool(
                  source,
                  "console-consumer.sh --topic orders --group g --from-beginning --max-messages 1"))
          .contains("first");
      assertThat(tool(source, "consumer-groups.sh --describe --group g")).contains("orders");
      assertThat(tool(source, "topics.sh --describe --topic orders")).contains("PartitionCount: 1");
      tool(source, "topics.sh --delete --topic orders");
      source.await(
          () -> assertThat(source.admin().listTopics().names().get()).doesNotContain("orders"));
    }
  }

  private static String tool(Site site, String call) throws IOException {
    String line = "../../bin/kafka-" + call + " --bootstrap-server " + site.servers();
    Command run = Command.run("", List.of(line.split(" ")));
    assertThat(run.exitCode()).as("%s", run).isZero();
    return run.output();
  }

  @Test
  void strandedRecordsStayNamedWhenCompactionHasRemovedOursAtTheirOffsets() throws Exception {
    try (Site source = kafka("4.4");
        var there = source.producer(Map.of());
        var here = target.producer(Map.of())) {
      var settings =
          Map.of(
              "cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0.01");
      source.create("table", 1, settings);
      var update = new ProducerRecord<>("table", "key", "value");
      there.send(update).get();
      Link link = Link.create(source, target, "table");
      link.run("--cutover");
      for (int i = 0; i < 5; i++) {
        there.send(update).get();
      }
      target.await(
          () -> {
            here.send(update).get();
            assertThat(target.topic("table").read().getFirst().offset()).isGreaterThan(10);
          });

      assertThat(link.fail("--verify")).contains("offsets 1 to 5 are stranded");
    }
  }

  /** Writes a batch of ten records. Formats before v2 have neither producer ids nor headers. */
  private static void writeBatch(SiteTopic topic, String codec, boolean isV2) throws Exception {
    try (var producer =
        topic
            .site()
            .producer(
                Map.of(
                    "compression.type", codec, "linger.ms", 60_000, "enable.idempotence", isV2))) {
      List<Future<RecordMetadata>> sent = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        var record =
            new ProducerRecord<>(
                topic.name(), 0, i == 3 ? null : "key " + i, i == 4 ? null : codec + i);
        if (isV2) {
          record.headers().add("number", new byte[] {(byte) i});
        }
        sent.add(producer.send(record));
      }
      producer.flush();
      for (Future<RecordMetadata> each : sent) {
        each.get();
      }
    }
  }
}
