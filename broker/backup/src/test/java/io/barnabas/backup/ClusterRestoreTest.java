package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.backup.ClusterRestore.Mode;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ScramUsers;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.simulated.SimulatedObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ClusterRestoreTest {
  private final BackedUpNode node = new BackedUpNode().start();

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void anOpenTransactionIsAbortedAndOneThatSpansTheCatalogsEndKeepsItsFate(
      boolean isTiered, boolean commits) throws IOException {
    node.topics.create("t", 1, Map.of("remote.storage.enable", "" + isTiered));
    var first = new TransactionalProducer(node.broker, "first");
    var open = new TransactionalProducer(node.broker, "open");
    first.write("t", 0);
    first.end(false);
    node.fill("t", 1);
    first.write("t", 0);
    open.write("t", 0);
    first.end(commits);
    node.awaitMerge();
    assertThat(node.troubles()).isEmpty();

    node.restore().start();
    var next = new TransactionalProducer(node.broker, "first");
    next.write("t", 0);
    next.end(true);
    node.awaitBackup();

    Set<Long> visible = commits ? Set.of(2L, 3L, 7L) : Set.of(2L, 7L);
    assertThat(node.read("t", 0).keySet()).isEqualTo(visible);
    assertThat(next.producerId()).isGreaterThan(open.producerId());
    assertThat(node.report).anyMatch(it -> it.contains("t-0: start offset 0, end offset 6"));
    assertThat(node.troubles()).isEmpty();
    assertThat(node.restore().start().read("t", 0).keySet()).isEqualTo(visible);
  }

  @Test
  void anUnformattedSecondLogDirectoryIsNotMissing() throws IOException {
    node.topics.create("t", 1);
    node.fill("t", 2);
    node.awaitBackup();
    var first = node.restore().broker.config().storage().logDirs().getFirst();
    node.broker.set("log.dirs", first + "," + first + "b");

    assertThat(node.start().read("t", 0)).hasSize(2);
    DescribeLogDirsResponse answer = node.client.ask(4, new DescribeLogDirsRequest());
    assertThat(answer.results()).hasSize(2).allMatch(it -> it.errorCode() == 0);
  }

  @Test
  void aCompactedTopicKeepsItsLatestValuesAndNoDeletedKey() throws IOException {
    node.topics.create(
        "t",
        1,
        Map.of(
            "cleanup.policy",
            "compact",
            "segment.ms",
            "200",
            "delete.retention.ms",
            "100",
            "min.cleanable.dirty.ratio",
            "0"));
    node.put("t", "gone", "1");
    node.put("t", "kept", "1");
    node.awaitBackup();
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, 8_000_000_000L);
    node.put("t", "gone", null);
    for (int i = 0; i < 40; i++) {
      node.broker.runForMs(300);
      node.put("t", "k", "v" + i);
    }
    node.awaitBackup();
    assertThat(node.read("t", 0).values()).noneMatch(it -> it.startsWith("gone"));

    Map<Long, String> restored = node.restore().start().read("t", 0);

    assertThat(restored)
        .containsEntry(1L, "kept=1")
        .containsEntry(42L, "k=v39")
        .doesNotContainKey(0L)
        .hasSizeLessThan(20);
  }

  @Test
  void groupsThatWereBeyondTheRestoredEndGoOnThere() throws IOException {
    Uuid id = node.topics.create("t", 1);
    node.fill("t", 3);
    node.startCoordinators(id);
    node.commit("ahead", 9);
    node.commit("behind", 9);
    node.commit("behind", 2);
    node.startSharesAt(id, 9);
    node.awaitBackup();

    node.restore().start();

    assertThat(node.committed("ahead")).isEqualTo(3);
    assertThat(node.committed("behind")).isEqualTo(2);
    assertThat(node.shareStart(id)).isEqualTo(3);
  }

  @Test
  void theOffsetsOfAnOldBackupDoNotExpireAtOnce() throws IOException {
    backUpRecords();
    node.client.ask(3, new FindCoordinatorRequest().key("g"));
    node.broker.runForMs(1_000);
    node.commit("g", 2);
    node.awaitBackup();
    node.broker.set("offsets.retention.check.interval.ms", "1000").crash();
    node.broker.runForMs(30 * 86_400_000L);

    node.restore().start().awaitBackup();

    assertThat(node.committed("g")).isEqualTo(2);
  }

  @Test
  void usersComeBackThoughNoObjectShowsThemAndSettingsOfOneBrokerDoNot() throws IOException {
    String salt = "salt-of-alice";
    var user =
        new AlterUserScramCredentialsRequest.ScramCredentialUpsertion()
            .name("alice")
            .mechanism((byte) 1)
            .iterations(4096)
            .salt(StandardCharsets.UTF_8.encode(salt))
            .saltedPassword(ByteBuffer.allocate(32));
    node.client.ask(0, new AlterUserScramCredentialsRequest().upsertions(List.of(user)));
    var own =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType((byte) 4)
            .resourceName("1")
            .configs(
                List.of(
                    new AlterConfigsRequest.AlterableConfig()
                        .name("log.cleaner.backoff.ms")
                        .value("700")));
    var ofAll =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType((byte) 4)
            .resourceName("")
            .configs(
                List.of(
                    new AlterConfigsRequest.AlterableConfig()
                        .name("balancer.known.brokers")
                        .value("1")));
    node.client.ask(1, new AlterConfigsRequest().resources(List.of(own, ofAll)));
    assertThat(node.image.storedConfigs(ConfigResource.ALL_BROKERS))
        .containsKey("balancer.known.brokers");
    node.topics.create("t", 1);
    node.awaitBackup();
    ScramUsers users = node.image.users();
    node.broker.unset("log.retention.ms");

    node.restore().start();

    assertThat(users.byName()).containsKey("alice");
    assertThat(node.image.users()).isEqualTo(users);
    assertThat(node.bucket.content().values())
        .noneMatch(it -> StandardCharsets.ISO_8859_1.decode(it).toString().contains(salt));
    assertThat(node.image.configs(ConfigResource.ofBroker(1))).isEmpty();
    assertThat(node.image.storedConfigs(ConfigResource.ALL_BROKERS))
        .doesNotContainKey("balancer.known.brokers");
    assertThat(node.report).contains("Not restored: log.cleaner.backoff.ms of broker 1");
    assertThat(node.image.configs(ConfigResource.ofTopic("t")))
        .isEqualTo(Map.of("retention.ms", "-1"));
  }

  /**
   * Kills the node, and leaves the bucket as 0.3.0 would: catalogs and metadata, but no restore
   * point.
   */
  private void asReleased() {
    node.broker.crash();
    node.broker.runForMs(1_000);
    node.keys("backup/").forEach(node.bucket::remove);
    node.keys("metadata/").forEach(node.bucket::remove);
    node.await(
        new MetadataCopies(node.store(), node.broker.config().backup())
            .write(
                new MetadataCopies.Name(1, 1), new MetadataCopies.Copy(1, Map.of(), node.image)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutAPointATransactionThatSpansTheEndKeepsItsFate(boolean commits) throws IOException {
    node.topics.create("t", 1);
    var first = new TransactionalProducer(node.broker, "first");
    first.write("t", 0);
    new TransactionalProducer(node.broker, "open").write("t", 0);
    first.end(commits);
    node.awaitMerge();
    asReleased();

    assertThat(node.restore().start().read("t", 0)).hasSize(commits ? 1 : 0);
  }

  private Map<Long, String> backUpRecords() {
    node.topics.create("t", 3);
    node.fill("t", 5);
    node.awaitMerge();
    return node.read("t", 0);
  }

  @Test
  void aDryRunAWrongKeyAndACorruptCatalogFenceNothing() {
    backUpRecords();
    node.broker.crash();
    long puts = node.bucket.requests(SimulatedObjectStore.Request.PUT);

    assertThat(node.plan(Mode.DRY_RUN).topics().find("t")).isNotNull();
    node.bucket.corrupt(node.keys("topics/").getFirst());
    assertThatThrownBy(() -> node.plan(Mode.TAKE_OVER))
        .hasMessageContainingAll("/0/catalog/", "wrong checksum");
    node.broker.set("remote.backup.key", "Q".repeat(43));
    assertThatThrownBy(() -> node.plan(Mode.TAKE_OVER))
        .hasMessageContaining("remote.backup.key is not the key");

    assertThat(node.bucket.requests(SimulatedObjectStore.Request.PUT)).isEqualTo(puts);
  }

  @Test
  void recordsWithoutTheirCatalogDoNotPassForAnEmptyPartition() {
    backUpRecords();
    node.fill("t", 1);
    node.awaitMerge();
    asReleased();
    node.keys("topics/").stream()
        .filter(it -> it.contains("/catalog/"))
        .forEach(node.bucket::remove);
    List<String> keys = node.keys("");

    assertThatThrownBy(() -> node.plan(Mode.TAKE_OVER))
        .hasMessageContaining("/0/ has records, but its catalog is missing");
    assertThat(node.keys("")).isEqualTo(keys);
  }

  @Test
  void aFirstUploadWithoutItsCatalogIsNamed() {
    node.topics.create("t", 2);
    node.fill("t", 1);
    node.awaitMerge();
    asReleased();
    node.bucket.remove(node.keys("topics/").getFirst());

    node.plan(Mode.TAKE_OVER);

    assertThat(node.report)
        .filteredOn(it -> it.startsWith("Not restored"))
        .singleElement()
        .asString()
        .contains("/0/data/ is in no catalog");
  }

  @Test
  void theOldClusterServesOnButWritesNoMore() throws IOException {
    Map<Long, String> records = backUpRecords();
    node.plan(Mode.TAKE_OVER);
    node.fill("t", 1);
    node.awaitBackup();
    List<String> keys = node.keys("");
    node.topics.delete("t");
    node.topics.create("u", 1);
    node.fill("u", 1);
    node.broker.runForMs(2 * BackedUpNode.GRACE_MS);

    assertThat(node.keys("")).isEqualTo(keys);
    assertThat(node.troubles())
        .singleElement()
        .asString()
        .contains("a restore has given the bucket");
    assertThat(node.restore().start().read("t", 0)).isEqualTo(records);
  }

  @Test
  void aRestoreAndADownloadThatAreKilledCanBeRepeated() throws IOException {
    Map<Long, String> records = backUpRecords();
    for (int ms = 100; ms < 700; ms += 20) {
      try (ObjectStore store = node.bucket.connect()) {
        node.beginRestore(store, Mode.TAKE_OVER);
        node.beginRestore(store, Mode.TAKE_OVER);
        node.broker.runForMs(ms);
      }
    }
    assertThat(node.plan(Mode.TAKE_OVER)).isEqualTo(node.plan(Mode.TAKE_OVER));
    node.restore();
    for (int ms = 0; ms < 400; ms += 25) {
      node.broker.start();
      node.broker.runForMs(ms);
      node.broker.crash();
    }

    assertThat(node.start().read("t", 0)).isEqualTo(records);
    assertThat(node.keys("owner/")).containsExactly("owner/1", "owner/2", "owner/probe");
  }

  @Test
  void aMissingObjectKeepsItsPartitionOfflineUntilItIsBack() throws IOException {
    Map<Long, String> records = backUpRecords();
    String key =
        node.keys("topics/").stream().filter(it -> it.endsWith(".log")).findFirst().orElseThrow();
    ByteBuffer content = node.bucket.content().get(key);
    node.restore();
    node.bucket.remove(key);

    assertThat(node.start().fetch("t", 0).errorCode())
        .isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    node.await(node.bucket.connect().put(key, content));
    node.awaitBackup();
    assertThat(node.read("t", 0)).isEqualTo(records);
  }

  @Test
  void aTopicThatIsNewerThanTheMetadataIsNamedAndCanBeBroughtBack() throws IOException {
    node.awaitBackup();
    ClusterImage before = node.image;
    Map<Long, String> records = backUpRecords();
    node.image = before;
    asReleased();

    node.restore().start().awaitBackup();

    assertThat(node.report).anyMatch(it -> it.startsWith("Not restored: topic t "));
    node.create(node.prepare("t"));
    assertThat(node.read("t", 0)).isEqualTo(records);
  }

  @Test
  void aBackupThatWasSwitchedOffStaysAndLaterGoesOnAtTheLogStart() throws IOException {
    backUpRecords();
    var keys = List.of(node.keys("topics/"), node.keys("metadata/"));
    node.broker.set("remote.backup.enable", "false").crash();
    node.start().fill("t", 5);
    node.deleteRecords("t", 7);
    node.broker.runForMs(2 * BackedUpNode.GRACE_MS);
    assertThat(List.of(node.keys("topics/"), node.keys("metadata/"))).isEqualTo(keys);
    assertThat(node.troubles())
        .singleElement()
        .asString()
        .contains("no broker has remote.backup.enable=true");

    node.broker.set("remote.backup.enable", "true").crash();
    node.start().awaitBackup();

    assertThat(node.restore().start().read("t", 7)).containsOnlyKeys(7L, 8L, 9L);
    assertThat(node.fetch("t", 6).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
  }

  @Test
  void eachRestoreSinceThePointHasTheRegistrySkipIds() throws IOException {
    var node = new BackedUpNode().start();
    for (String topic : List.of("_schemas", "other")) {
      node.topics.create(topic, 1);
      node.put(topic, "k", "v");
    }
    node.awaitBackup();
    node.chooseNow();

    assertThat(failoverMarkers(node.restore().start(), "_schemas")).isOne();
    assertThat(failoverMarkers(node, "other")).isZero();
    assertThat(failoverMarkers(node.restore().start(), "_schemas")).isEqualTo(2);
  }

  private static int failoverMarkers(BackedUpNode node, String topic) {
    int markers = 0;
    for (long offset = 0; offset < node.fetch(topic, 0).highWatermark(); ) {
      for (var batch : RecordBatches.withPartialTail(node.fetch(topic, offset).records().bytes())) {
        if (batch.producerId() == RecordBatch.RESET_PRODUCER_ID
            && EndTransactionMarker.ofFailover().equals(EndTransactionMarker.in(batch))) {
          markers++;
        }
        offset = batch.nextOffset();
      }
    }
    return markers;
  }
}
