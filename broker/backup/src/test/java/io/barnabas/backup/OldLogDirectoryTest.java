package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a single node whose metadata is current, but whose log directory is an older copy. */
@Tag("slow")
class OldLogDirectoryTest {
  private final BackedUpNode node = new BackedUpNode();
  private final Map<Path, byte[]> copy = new TreeMap<>();

  OldLogDirectoryTest() {
    node.broker.set("metadata.log.dir", SimulatedBroker.ROOT.resolve("metadata").toString());
    node.start();
  }

  private void takeCopy() throws IOException {
    node.broker.stop();
    for (Path file : node.broker.volume().fileSizes().keySet()) {
      if (file.startsWith(SimulatedBroker.LOG_DIR)) {
        copy.put(file, node.broker.volume().content(file));
      }
    }
    node.broker.crash();
    node.start();
  }

  private void revert() throws IOException {
    node.broker.crash();
    SimulatedVolume volume = node.broker.volume();
    volume.restart();
    volume.deleteRecursively(SimulatedBroker.LOG_DIR);
    for (var file : copy.entrySet()) {
      volume.createDirectoriesDurably(file.getKey().getParent());
      volume.replace(file.getKey(), ByteBuffer.wrap(file.getValue()));
    }
  }

  @Test
  void recordsDeletionsAndTheOffsetsOfGroupsComeBack() throws IOException {
    Uuid id = node.topics.create("t", 1);
    node.startCoordinators(id);
    node.fill("t", 10);
    node.commit("g", 5);
    takeCopy();
    node.fill("t", 10);
    node.commit("g", 15);
    node.startSharesAt(id, 17);
    node.deleteRecords("t", 3);
    node.awaitBackup();
    revert();
    node.start().awaitBackup();
    assertThat(node.committed("g")).isEqualTo(15);
    assertThat(node.shareStart(id)).isEqualTo(17);
    assertThat(node.fetch("t", 3).logStartOffset()).isEqualTo(3);
    assertThat(node.read("t", 3)).hasSize(17);
    assertThat(node.problems()).isEmpty();
  }

  @Test
  void aKeyStaysDeletedAfterItsTombstoneHasExpired() throws IOException {
    node.topics.create(
        "t",
        1,
        Map.of(
            "cleanup.policy",
            "compact",
            "segment.ms",
            "200",
            "delete.retention.ms",
            "500",
            "min.cleanable.dirty.ratio",
            "0"));
    node.put("t", "gone", "value");
    takeCopy();
    node.put("t", "gone", null);
    for (int i = 0; i < 8; i++) {
      node.put("t", "key" + i, "value");
      node.broker.runForMs(1_000);
    }
    node.awaitMerge();
    Map<Long, String> records = node.read("t", 0);
    assertThat(records).hasSize(8);
    revert();
    node.start().awaitBackup();
    assertThat(node.read("t", 0)).isEqualTo(records);
  }

  /** The first policy has the rest appended, and the second has the log replaced. */
  @ParameterizedTest
  @ValueSource(strings = {"delete", "compact"})
  void crashesDuringTheDownloadLoseNothing(String policy) throws IOException {
    node.topics.create("t", 1, Map.of("cleanup.policy", policy));
    node.fill("t", 3);
    takeCopy();
    for (int i = 0; i < 3; i++) {
      node.put("t", "large", "x".repeat(600_000));
    }
    node.awaitBackup();
    revert();
    Path segment = SimulatedBroker.LOG_DIR.resolve("t-0/00000000000000000000.log");
    for (int bytes : new int[] {500_000, 1_000_000, 1_500_000}) {
      node.broker.start();
      assertThat(
              node.broker
                  .world()
                  .runUntil(
                      () ->
                          node.broker.volume().fileSizes().entrySet().stream()
                              .anyMatch(
                                  it ->
                                      it.getKey().endsWith(segment.getFileName())
                                          && it.getValue() > bytes),
                      60_000_000_000L))
          .isTrue();
      node.broker.crash();
    }
    node.start().awaitBackup();
    node.fill("t", 1);
    assertThat(node.read("t", 0).keySet()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void transactionsKeepTheirOutcomesAndAnOpenOneIsAborted(boolean isTiered) throws IOException {
    node.createTopic("t", isTiered);
    node.startCoordinators(node.image.topics().find("t").id());
    new TransactionalProducer(node.broker, "p").write("t", 0);
    takeCopy();
    node.topics.create("newer", 1);
    var producer = new TransactionalProducer(node.broker, "p");
    producer.write("t", 0);
    commit(producer, 1);
    node.fill("newer", 1);
    node.awaitBackup();
    Map<Long, String> committed = node.read("t", 0);
    producer.write("t", 0);
    node.awaitBackup();
    revert();
    node.start().awaitBackup();
    assertThat(node.read("t", 0)).hasSize(1).isEqualTo(committed);
    assertThat(node.read("newer", 0)).hasSize(1);
    var next = new TransactionalProducer(node.broker, "p");
    assertThat(next.write("t", 0)).isEqualTo(ErrorCode.NONE);
    assertThat(node.committed("g")).isEqualTo(1);
    commit(next, 2);
    node.awaitBackup();
    assertThat(node.read("t", 0)).hasSize(2);
    assertThat(node.committed("g")).isEqualTo(2);
  }

  private void commit(TransactionalProducer producer, long offset) {
    var position =
        new TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition().committedOffset(offset);
    var topic =
        new TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic()
            .name("t")
            .partitions(List.of(position));
    node.client.ask(
        5,
        new TxnOffsetCommitRequest()
            .transactionalId("p")
            .groupId("g")
            .topics(List.of(topic))
            .producerId(producer.producerId())
            .producerEpoch(producer.epoch()));
    producer.end(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "compact"})
  void aDamagedBucketDoesNotCostTheLocalRecords(String policy) throws IOException {
    node.topics.create("t", 1, Map.of("cleanup.policy", policy));
    node.fill("t", 3);
    takeCopy();
    node.fill("t", 3);
    node.awaitMerge();
    revert();
    node.keys("topics/").stream().filter(it -> it.endsWith(".log")).forEach(node.bucket::remove);
    node.start().awaitBackup();
    assertThat(node.fetch("t", 5).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    node.configure("t", "unclean.leader.election.enable", "true");
    node.awaitMerge();
    node.fill("t", 1);
    assertThat(node.read("t", 0)).hasSize(4);
  }
}
