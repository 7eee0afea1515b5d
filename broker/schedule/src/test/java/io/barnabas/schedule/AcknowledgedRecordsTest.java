package io.barnabas.schedule;

import static io.barnabas.schedule.ScheduleClient.batch;
import static io.barnabas.schedule.ScheduleClient.headers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.observability.topics.ScheduleStatus;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.protocol.schedule.ScheduleDetailsRequest;
import io.barnabas.record.CompressionType;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a schedule topic acknowledges happens, whatever ordinary code sends. */
@Tag("slow")
class AcknowledgedRecordsTest {
  private final SimulatedBroker broker =
      new SimulatedBroker(2).set("transaction.state.log.num.partitions", "1");
  private ScheduleClient client;

  private void create(
      int targetPartitions,
      Map<String, String> ofTarget,
      int partitions,
      Map<String, String> more) {
    broker.start();
    client = new ScheduleClient(broker.connect());
    Map<String, String> configs = new TreeMap<>(more);
    configs.put("schedule.target", "now");
    new Topics(client.wire()).create("now", targetPartitions, ofTarget);
    new Topics(client.wire()).create("later", partitions, configs);
  }

  private void create(int partitions) {
    create(partitions, Map.of(), -1, Map.of());
  }

  private void restart() {
    broker.crash();
    broker.start();
    client = new ScheduleClient(broker.connect());
  }

  private long nowMs() {
    return 1_767_225_600_000L + broker.world().nowNs() / 1_000_000;
  }

  private void sendBy(KeyHash hash, int partitions, String key, String value, String headers) {
    client.send(hash.partitionOf(UTF_8.encode(key), partitions), key, value, headers);
  }

  @ParameterizedTest
  @CsvSource({"'', 99", "topic, 0"})
  void anIdBelongsToItsKeyUnlessTheTopicSaysOtherwise(String scope, int expected) {
    create(1, Map.of(), 1, scope.isEmpty() ? Map.of() : Map.of("schedule.id.scope", scope));
    IntStream.range(0, 100)
        .forEach(it -> client.send(0, "order" + it, "" + it, "delay=20s id=expiry"));
    client.send(0, "order7", null, "cancel=expiry");
    restart();
    broker.runForMs(21_000);
    assertThat(client.delivered(1)).hasSize(expected).doesNotContain("7");
  }

  /** Spring's envelope is that of "a7" in quotes. Camel writes numbers in binary. */
  static Stream<Arguments> spellingsOfOneId() {
    String uuid = "3f2b8c1e-9d4a-4c6b-8e1f-5a7d2c9b0e43";
    return Stream.of(
        arguments('"' + uuid + '"', uuid),
        arguments("\"a\\\\b\\\"ü\"", "a\\b\"ü"),
        arguments("\"caf\\u00e9\\t\\uD83D\\uDE00\\u0024\\\\u0041\"", "café\t😀$\\u0041"),
        arguments("{\"headerValue\":\"ImE3Ig==\",\"untrustedType\":\"shop.Id\"}", "a7"),
        arguments("\0\0\0\0\0\0\1\2", "258"),
        arguments("\0\0\1\2", "258"));
  }

  @ParameterizedTest
  @MethodSource("spellingsOfOneId")
  void anIdIsTheSameInEverySpelling(String typed, String text) {
    create(2);
    int key = 0;
    for (List<String> ids :
        List.of(List.of(typed, text), List.of(text, typed), List.of(typed, typed))) {
      for (int partition = 0; partition < 2; partition++) {
        client.send(0, "k" + ++key, "cancelled", "delay=20s id=" + ids.getFirst());
        client.send(partition, "k" + key, null, "cancel=" + ids.getLast());
        client.send(0, "k" + ++key, "replaced", "delay=20s id=" + ids.getFirst());
        client.send(partition, "k" + key, "kept", "delay=20s id=" + ids.getLast());
        client.send(partition, "k" + key, null, "cancel=" + ids.getLast() + "0");
      }
    }
    restart();
    broker.runForMs(21_000);
    assertThat(client.delivered(2)).hasSize(6).containsOnly("kept");
  }

  @Test
  void aLookupFindsAnIdOnceIfItAlsoHasTheHashOfItsBytes() {
    create(2);
    client.send(0, "k", "pending", "delay=20s id=\"a\"");
    broker.runForMs(1_000);
    // A leader that runs 0.7.0 sends both hashes.
    var lookup =
        new ScheduleDetailsRequest()
            .ids(
                Stream.of("a", "\"a\"")
                    .map(it -> IdTable.Id.of(UTF_8.encode(it)).within(UTF_8.encode("k")))
                    .map(it -> new Uuid(it.high(), it.low()))
                    .toList());
    var topic =
        new DescribeProducersRequest.TopicRequest().name("later").partitionIndexes(List.of(0));
    var request =
        new DescribeProducersRequest()
            .topics(List.of(topic))
            .unknownTaggedFields(List.of(ScheduleStatus.detailsTag(lookup)));

    DescribeProducersResponse response = client.wire().ask(0, request);

    var tags = response.topics().getFirst().partitions().getFirst().unknownTaggedFields();
    assertThat(ScheduleStatus.detailsIn(tags).orElseThrow().found()).hasSize(1);
  }

  @Test
  void aFollowUpThatSpellsItsIdAnewReplaces() {
    create(1);
    client.send(0, "k", "first", "delay=0 id=\"a\"");
    broker.runForMs(2_000);
    client.send(0, "k", "replaced", "delay=5s id=a");
    followUp(client.records("now", 0).getLast(), "next", "delay=5s id=a", 1);
    restart();
    broker.runForMs(6_000);
    assertThat(client.delivered(1)).containsExactly("first", "next");
  }

  @Test
  void anIdThatOnlyResemblesSpringsEnvelopeIsTakenAsItIs() {
    String id = "{\"headerValue\":\"=a==\",\"untrustedType\":\"shop.Id\"}";
    create(1);
    client.send(0, "k", "replaced", "delay=5s id=" + id);
    client.send(0, "k", "kept", "delay=5s id=" + id);
    broker.runForMs(6_000);
    assertThat(client.delivered(1)).containsExactly("kept");
  }

  @Test
  void anIdIsInheritedInSpringsEnvelope() {
    String envelope = "{\"headerValue\":\"ImEi\",\"untrustedType\":\"shop.Id\"}";
    create(1);
    client.send(0, "k", "first", "delay=0 id=\"a\"");
    broker.runForMs(2_000);
    client.send(0, "k", "pending", "delay=5s id=a");
    followUp(client.records("now", 0).getLast(), "next", "delay=5s id=" + envelope, 1);
    broker.runForMs(6_000);
    assertThat(client.delivered(1)).containsExactly("first", "pending", "next");
  }

  /** The order is that of a list, or any order of a map. */
  private void followUp(Record delivered, String value, String added, int order) {
    List<RecordHeader> all = new ArrayList<>(delivered.headers());
    all.removeIf(
        old -> order > 0 && headers(added).stream().anyMatch(it -> it.key().equals(old.key())));
    all.addAll(headers(added));
    if (order > 0) {
      Collections.shuffle(all, new Random(order));
    }
    assertThat(client.offer(0, batch("k", value, all))).isNull();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void allFollowUpsArriveAtTheirNewTime(boolean inheritsTime, boolean addsTime) {
    create(1);
    client.send(0, "k", "first", "id=a " + (inheritsTime ? "at=" + nowMs() : "delay=0"));
    broker.runForMs(2_000);
    for (int generation = 0; generation < 2; generation++) {
      Record delivered = client.records("now", 0).getLast();
      for (int order = 0; order < 9; order++) {
        followUp(
            delivered,
            "next",
            addsTime == (generation == 0) ? "at=" + (nowMs() + 9_000) : "delay=9s",
            order);
      }
      broker.runForMs(5_000);
      assertThat(client.delivered(1)).hasSize(1 + 9 * generation);
      broker.runForMs(5_000);
      assertThat(client.delivered(1)).hasSize(10 + 9 * generation);
    }
  }

  @Test
  void followUpsAreCancelledAndReplacedByTheirId() {
    create(1);
    client.send(0, "k", "first", "delay=0 id=a");
    broker.runForMs(2_000);
    Record first = client.records("now", 0).getLast();
    followUp(first, "cancelled", "delay=5s", 0);
    followUp(first, "cancelled", "delay=5s", 1);
    followUp(first, "cancellation", "cancel=a", 2);
    broker.runForMs(6_000);
    followUp(first, "replaced", "delay=5s", 0);
    followUp(first, "same id", "delay=5s id=a", 0);
    followUp(first, "replaced", "delay=5s id=b", 3);
    followUp(first, "new id", "delay=5s id=b", 4);
    broker.runForMs(6_000);
    assertThat(client.delivered(1)).containsExactly("first", "same id", "new id");
  }

  @Test
  void aNewDelayWinsOverTheTimeOfARecordThatAnEarlierReleaseDelivered() {
    create(1);
    client.send(0, "k", "v", "at=2025-01-01T00:00:00Z source=later-0@5 delay=5s");
    client.send(0, "k", "v", "delay=5s at=2025-01-01T00:00:00Z source=later-0@5");
    client.send(0, "k", "new time", "delay=1d source=later-0@5 at=2025-01-01T00:00:00Z");
    broker.runForMs(4_000);
    assertThat(client.delivered(1)).containsExactly("new time");
    broker.runForMs(2_000);
    assertThat(client.delivered(1)).containsExactly("new time", "v", "v");
  }

  @ParameterizedTest
  @CsvSource({
    "CRC32, CRC32, key",
    "MURMUR2, CRC32, key",
    "FNV1A, MURMUR2, key",
    "MURMUR2, CRC32, topic"
  })
  void anyPartitionerCancelsAndReplacesTheRecordsOfAnother(
      KeyHash first, KeyHash second, String scope) {
    create(6, Map.of(), 6, Map.of("schedule.id.scope", scope, "schedule.partitioner", "murmur2"));
    for (int i = 0; i < 60; i++) {
      sendBy(second, 6, "other" + i, null, "cancel=unknown");
    }
    for (int i = 0; i < 60; i++) {
      sendBy(first, 6, "k" + i, "old", "delay=30s id=" + i);
    }
    for (int i = 0; i < 60; i++) {
      if (i == 30) {
        restart();
      }
      sendBy(
          second,
          6,
          i % 3 == 0 ? "\"k" + i + "\"" : "k" + i,
          "new",
          (i % 2 == 0 ? "cancel=" : "delay=20s id=") + i);
    }
    broker.runForMs(31_000);
    assertThat(client.delivered(6)).hasSize(30).containsOnly("new");
  }

  @Test
  void aCancellationNeedsAKeyOnlyIfRecordsHaveOne() {
    create(1);
    client.send(0, "k", "keyed", "delay=5s id=a");
    assertThat(client.offer(0, batch(null, null, headers("cancel=a")))).contains("needs a key");
    client.send(0, null, "keyless", "delay=5s id=a");
    client.send(0, null, null, "cancel=a");
    broker.runForMs(6_000);
    assertThat(client.delivered(1)).containsExactly("keyed");
  }

  @Test
  void aCancellationWithoutItsKeyIsRefusedWhileTheScheduleLoads() {
    create(1);
    String value = "x".repeat(200_000);
    IntStream.range(0, 200).forEach(it -> client.send(0, "k" + it, value, "delay=1h id=a"));
    restart();
    assertThat(client.offer(0, batch(null, null, headers("cancel=a")))).contains("needs a key");
  }

  @Test
  void anInheritedTopicWideIdStillReplaces() {
    create(1, Map.of(), 1, Map.of("schedule.id.scope", "topic"));
    client.send(0, "k", "first", "delay=0 id=tick");
    broker.runForMs(2_000);
    IntStream.range(0, 3)
        .forEach(it -> followUp(client.records("now", 0).getFirst(), "" + it, "delay=5s", it));
    broker.runForMs(6_000);
    assertThat(client.delivered(1)).containsExactly("first", "2");
  }

  @ParameterizedTest
  @CsvSource({"CRC32, -1", "CRC32, 5", "FNV1A, 5", "MURMUR2, 5"})
  void aKeyReachesThePartitionThatItsProducerWouldChoose(KeyHash hash, int partitions) {
    create(6, Map.of(), partitions, Map.of());
    IntStream.range(0, 100)
        .forEach(it -> sendBy(hash, partitions < 0 ? 6 : partitions, "k" + it, "v", "delay=9s"));
    broker.runForMs(10_000);
    assertThat(client.delivered(6)).hasSize(100);
    IntStream.range(0, 6)
        .forEach(
            partition ->
                assertThat(client.records("now", partition))
                    .allMatch(it -> hash.partitionOf(it.key(), 6) == partition));
  }

  @Test
  void aCopiedReceiptEndsNothing() {
    create(2);
    client.send(0, "k", "delivered", "delay=0");
    client.send(1, "k", "pending", "delay=20s");
    broker.runForMs(2_000);
    List<RecordHeader> receipt = client.records("later", 0).getLast().headers();
    assertThat(
            client.offer(
                1,
                batch(null, null, headers("done=0"))
                    .add(0, null, UTF_8.encode("beside"), headers("delay=20s"))))
        .isNull();
    assertThat(client.offer(1, batch(null, null, headers("done=0"))))
        .contains("Leave receipts out");
    assertThat(client.offer(1, batch(null, null, receipt))).isNull();
    restart();
    broker.runForMs(21_000);
    assertThat(client.values("now", 1)).containsExactly("pending", "beside");
  }

  @Test
  void theTargetTakesWhateverWasAcknowledgedAndEachKindOfRefusalIsLoggedOnce() {
    create(1, Map.of("cleanup.policy", "compact", "max.message.bytes", "2000"), 1, Map.of());
    List<String> results = new ArrayList<>();
    try (Warnings log = new Warnings()) {
      for (int bytes = 1_780; bytes < 2_000; bytes += 5) {
        results.add(
            client.offer(0, batch("k" + bytes, "x".repeat(bytes), headers("delay=0 id=a"))));
      }
      assertThat(client.offer(0, batch(null, "v", headers("delay=0"))))
          .contains("INVALID_RECORD", "now is compacted");
      assertThat(log.with("max.message.bytes")).hasSize(1);
      assertThat(log.with("needs a key")).hasSize(1);
    }
    assertThat(results.getFirst()).isNull();
    assertThat(results.getLast()).contains("too large");
    var compressed =
        new RecordBatchBuilder(CompressionType.GZIP, 6)
            .add(0, UTF_8.encode("z"), ByteBuffer.allocate(50_000), headers("delay=0"));
    assertThat(client.offer(0, compressed)).isNull();
    broker.runForMs(3_000);
    assertThat(client.delivered(1)).hasSize(1 + Collections.frequency(results, null));
  }

  @Test
  void aJumpOfTheClockCountsOnceAProducerHasTheSameTime() {
    create(1);
    client.send(0, "k", "before", "at=" + (nowMs() + 600_000));
    broker.jumpClock(3_600_000);
    assertThat(
            client.offer(0, new RecordBatchBuilder().add(nowMs(), null, null, headers("delay=1d"))))
        .isNull();
    broker.runForMs(12_000);
    assertThat(client.delivered(1)).isEmpty();
    long awakeMs = nowMs() + 3_600_000;
    assertThat(
            client.offer(
                0,
                new RecordBatchBuilder()
                    .add(awakeMs, null, UTF_8.encode("after"), headers("at=" + (awakeMs + 1_000)))))
        .isNull();
    broker.runForMs(2_000);
    assertThat(client.delivered(1)).containsExactly("before", "after");
  }
}
