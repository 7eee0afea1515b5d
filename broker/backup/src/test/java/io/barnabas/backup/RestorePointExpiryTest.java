package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.backup.ClusterRestore.Mode;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsResponse;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.SimulatedObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RestorePointExpiryTest {
  private final BackedUpNode node = new BackedUpNode().start();

  /** Backs up some records in the partition's own objects, and some in packs. */
  private Map<Long, String> backUp(boolean isTiered) {
    node.createTopic("t", isTiered);
    node.put("t", "k", "first secret");
    node.fill("t", 6);
    node.awaitMerge();
    node.fill("t", 3);
    node.put("t", "k", "last secret");
    node.awaitBackup();
    return node.read("t", 0);
  }

  private void suffer(String accident) {
    switch (accident) {
      case "delete-records" -> node.deleteRecords("t", 11);
      case "delete-topic" -> node.topics.delete("t");
      default -> node.configure("t", accident, "1");
    }
    node.broker.runForMs(BackedUpNode.WINDOW_MS - BackedUpNode.LAG_MS);
    assertThat(node.fetch("t", 0).errorCode()).isNotZero();
  }

  static Stream<Arguments> accidents() {
    return Stream.of("retention.ms", "delete-records", "delete-topic")
        .flatMap(it -> Stream.of(Arguments.of(it, false), Arguments.of(it, true)));
  }

  @ParameterizedTest
  @MethodSource("accidents")
  void theClusterGoesBackToBeforeAnAccidentAndKeepsItsObjects(String accident, boolean isTiered)
      throws IOException {
    var records = backUp(isTiered);
    node.chooseNow();
    suffer(accident);

    assertThat(node.restore().start().read("t", 0)).isEqualTo(records);
    node.broker.runForMs(4 * BackedUpNode.WINDOW_MS);
    assertThatThrownBy(() -> node.plan(Mode.DRY_RUN))
        .hasMessageContaining("the oldest restore point was taken at");
    node.choice = RestorePoints.Choice.NEWEST;
    assertThat(node.restore().start().read("t", 0)).isEqualTo(records);
  }

  @ParameterizedTest
  @MethodSource("accidents")
  void aTopicComesBackBesideTheLiveOneAndOutlivesItsObjects(String accident, boolean isTiered)
      throws IOException {
    var records = backUp(isTiered);
    node.chooseNow();
    suffer(accident);

    assertThat(node.create(node.prepare("t", Optional.of("copy")))).isEqualTo(ErrorCode.NONE);
    assertThat(node.read("copy", 0)).isEqualTo(records);
    node.broker.runForMs(4 * BackedUpNode.WINDOW_MS);
    assertThat(node.troubles()).isEmpty();
    node.choice = RestorePoints.Choice.NEWEST;
    assertThat(node.restore().start().read("copy", 0)).isEqualTo(records);
  }

  @ParameterizedTest
  @MethodSource("accidents")
  void whatWasDeletedLeavesTheBucketAfterTheWindow(String accident, boolean isTiered) {
    backUp(isTiered);
    node.topics.create("neighbour", 1);
    node.fill("neighbour", 1);
    suffer(accident);
    assertThat(node.keysWith("secret")).isNotEmpty();

    node.broker.runForMs(2 * BackedUpNode.WINDOW_MS);

    assertThat(node.keysWith("secret")).isEmpty();
    assertThat(node.problems()).isEmpty();
    assertThat(node.keys("")).hasSizeLessThan(35);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasedKeyLeavesTheBucket(boolean isMerged) throws IOException {
    node.topics.create(
        "t",
        1,
        Map.of("cleanup.policy", "compact", "segment.ms", "200", "min.cleanable.dirty.ratio", "0"));
    node.topics.create("neighbour", 1);
    node.fill("neighbour", 1);
    node.put("t", "kept", "1");
    node.put("t", "gone", "secret");
    node.put("t", "gone", null);
    node.broker.runForMs(BackedUpNode.LAG_MS + (isMerged ? BackedUpNode.WINDOW_MS : 0));
    assertThat(node.keysWith("secret")).isNotEmpty();

    node.put("t", "rolls", "1");
    node.broker.runForMs(3 * BackedUpNode.WINDOW_MS);

    assertThat(node.keysWith("secret")).isEmpty();
    assertThat(node.restore().start().read("t", 0).values())
        .containsExactly("kept=1", "gone=", "rolls=1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void retentionSparesAnOldBackupUntilItIsLowered(boolean isTiered) throws IOException {
    var records = backUp(isTiered);
    node.configure("t", "retention.ms", "60000");
    node.awaitBackup();
    node.broker.crash();
    node.broker.runForMs(30 * 86_400_000L);

    node.restore().start().broker.runForMs(90_000);
    node.broker.crash();
    node.start().awaitBackup();
    assertThat(node.read("t", 0)).isEqualTo(records);

    node.configure("t", "retention.ms", "59999");
    node.awaitBackup();
    assertThat(node.fetch("t", 0).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
  }

  @Test
  void aRestoreOfTheWrongOldPointCanBeRepeated() throws IOException {
    var records = backUp(true);
    node.chooseNow();
    RestorePoints.Choice right = node.choice;
    suffer("retention.ms");
    node.broker.crash();
    node.broker.runForMs(86_400_000);
    node.choice = RestorePoints.Choice.NEWEST;
    node.restore().start().broker.runForMs(BackedUpNode.WINDOW_MS - BackedUpNode.LAG_MS);

    node.choice = right;
    assertThat(node.restore().start().read("t", 0)).isEqualTo(records);
  }

  /** Restores to a point before the topic's second partition was added. */
  private Map<Long, String> restoreBeforeGrowth(boolean isTiered) throws IOException {
    var records = backUp(isTiered);
    node.chooseNow();
    grow();
    ByteBuffer large = StandardCharsets.UTF_8.encode("dropped".repeat(100_000));
    for (int i = 0; i < 6; i++) {
      node.topics.produce(
          "t", i % 2, new RecordBatchBuilder().add(0, null, large.duplicate()).build());
    }
    node.awaitBackup();
    assertThat(node.keysWith("dropped"))
        .anyMatch(it -> it.contains("/0/data/"))
        .anyMatch(it -> it.contains("/1/data/"));
    node.restore().start();
    node.choice = RestorePoints.Choice.NEWEST;
    return records;
  }

  private void grow() {
    var two =
        new CreatePartitionsRequest.CreatePartitionsTopic().name("t").count(2).assignments(null);
    CreatePartitionsResponse response =
        node.client.ask(3, new CreatePartitionsRequest().topics(List.of(two)));
    assertThat(response.results().getFirst().errorCode()).isZero();
    node.broker.runForMs(1_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatARestoreHasDroppedLeavesTheBucketAfterTheWindow(boolean isTiered) throws IOException {
    var records = restoreBeforeGrowth(isTiered);
    node.broker.runForMs(BackedUpNode.WINDOW_MS - BackedUpNode.LAG_MS);
    assertThat(node.keysWith("dropped")).isNotEmpty();

    node.awaitMerge();

    assertThat(node.keysWith("dropped")).isEmpty();
    assertThat(node.troubles()).isEmpty();
    assertThat(node.restore().start().read("t", 0)).isEqualTo(records);
  }

  @ParameterizedTest
  @CsvSource({"false,0", "true,0", "false,60000", "true,60000"})
  void aTopicThatGrowsAgainAfterARestoreGetsAnEmptyPartition(boolean isTiered, int laterMs)
      throws IOException {
    restoreBeforeGrowth(isTiered);
    node.broker.runForMs(laterMs);

    grow();

    assertThat(node.topics.produce("t", 1, Topics.batch(1)))
        .extracting(it -> it.errorCode(), it -> it.baseOffset())
        .containsExactly((short) 0, 0L);
    node.awaitMerge();
    node.awaitMerge();
    assertThat(node.troubles()).isEmpty();
    assertThat(node.keysWith("dropped")).isEmpty();
    node.plan(Mode.REHEARSAL);
    assertThat(node.report).anyMatch(it -> it.contains("t-1: start offset 0, end offset 1,"));
  }

  @Test
  void aRestoreLeavesWhatWasSetAsideAsDiverged() throws IOException {
    node.topics.create("t", 1);
    node.put("t", "k", "x".repeat(600_000));
    node.put("t", "k", "x".repeat(600_000));
    node.awaitBackup();
    node.chooseNow();
    node.put("t", "k", "set aside" + "x".repeat(600_000));
    node.put("t", "k", "x".repeat(600_000));
    node.awaitBackup();
    node.broker.crash();
    String data = node.keysWith("set aside").getLast();
    ByteBuffer catalog = node.bucket.content(node.keys("topics/t-").getFirst()).orElseThrow();
    node.await(node.store().put(data.replace(".log", ".diverged"), catalog));

    node.restore().start().broker.runForMs(3 * BackedUpNode.WINDOW_MS);

    assertThat(node.keys("")).contains(data, data.replace(".log", ".diverged"));
    assertThat(node.keys("metadata/")).noneMatch(it -> it.matches("metadata/0*1-.*"));
  }

  @Test
  void aPartitionThatIsInNoPointHasNoRecordsFromAfterTheChosenTime() throws IOException {
    node.topics.create("t", 1);
    for (int i = 0; i < 4; i++) {
      node.put("t", "k", "x".repeat(600_000));
      node.put("t", "k", "x".repeat(600_000));
      node.awaitBackup();
      if (i == 1) {
        node.chooseNow();
      }
    }
    node.broker.crash();
    for (String key : node.keys(RestorePoint.FOLDER)) {
      RestorePoint point =
          node.await(RestorePoint.Name.of(key, 0).orElseThrow().read(node.store()));
      node.bucket.remove(key);
      node.await(
          new RestorePoint(point.name(), point.metadata(), Map.of(), List.of("t-0"))
              .write(node.store()));
    }

    assertThat(node.allowGaps().restore().start().read("t", 0)).hasSize(4);
  }

  /** Kafka Streams does this: it purges its repartition topics after each commit. */
  @Test
  void recordsThatAreDeletedRightAfterTheCutAreInItsPoint() throws IOException {
    node.topics.create("t", 1);
    node.awaitBackup();
    node.bucket.delay(400_000_000, 400_000_000);
    boolean[] isCut = {false};
    node.bucket.observe(
        (kind, key) ->
            isCut[0] |= kind == SimulatedObjectStore.Request.LIST && key.startsWith("topics/t-"));
    node.fill("t", 3);
    node.broker.world().runUntil(() -> isCut[0], 20_000_000_000L);
    node.chooseNow();
    node.deleteRecords("t", 3);
    node.bucket.delay(1_000_000, 2_000_000);
    node.awaitBackup();

    assertThat(node.restore().start().read("t", 0)).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"retention.bytes,400", "retention.ms,3000"})
  void anOutagePinsNothingBeyondTheTopicsRetention(String limit, String value) throws IOException {
    backUp(true);
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    node.configure("t", limit, value);
    node.fill("t", 50);
    node.awaitBackup();
    assertThat(node.fetch("t", 50).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    assertThat(node.broker.volume().fileSizes().keySet())
        .filteredOn(it -> it.toString().matches(".*/t-0/.*log"))
        .hasSizeLessThan(8);

    node.configure("t", limit, "-1");
    node.bucket.calm();
    node.fill("t", 5);
    node.awaitBackup();
    assertThat(node.troubles()).isEmpty();
    assertThat(node.restore().start().read("t", 61)).hasSize(5);
  }

  @Test
  void requestsFollowTimeAndNotPartitions() {
    node.broker.unset("remote.backup.max.lag.ms");
    node.broker.unset("remote.backup.retention.ms");
    node.broker.crash();
    node.start().topics.create("t", 50);
    long before = 0;
    for (int point = 0; point < 12; point++) {
      before = point == 2 ? node.bucket.requests() : before;
      for (int partition = 0; partition < 50; partition++) {
        node.topics.produce("t", partition, Topics.batch(1));
      }
      node.broker.runForMs(120_000);
      assertThat(node.troubles()).isEmpty();
    }

    assertThat(node.bucket.requests() - before).isLessThan(10 * 25);
    node.plan(Mode.REHEARSAL);
    assertThat(node.report).contains("Read 600 records of 1 topics.");
  }
}
