package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Create;
import io.barnabas.protocol.mirror.MirrorCommand.Pin;
import io.barnabas.protocol.mirror.MirrorOrigin;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MirrorRestoreTest {
  @Test
  void aRestoredMirrorStaysReadOnlyAndItsSecretIsEncryptedInTheBucket() throws IOException {
    BackedUpNode node = linkedNode();
    node.create(
        new MirrorOrigin("old", Uuid.ZERO)
            .addTo(
                new CreateTopicsRequest.CreatableTopic()
                    .name("orders")
                    .numPartitions(1)
                    .replicationFactor((short) 1)));
    node.awaitBackup();
    var links = MirrorLink.all(node.image);
    var orders = node.image.state(ConfigResource.ofTopic("orders"));
    assertThat(node.bucket.content().values())
        .isNotEmpty()
        .noneMatch(
            it -> StandardCharsets.ISO_8859_1.decode(it.duplicate()).toString().contains("s3cr3t"));
    node.restore().start();
    assertThat(MirrorLink.all(node.image)).hasSize(1).isEqualTo(links);
    assertThat(node.image.state(ConfigResource.ofTopic("orders"))).isNotEmpty().isEqualTo(orders);
    assertThat(Topics.error(node.topics.produce("orders", 0, Topics.batch(1))))
        .isEqualTo(ErrorCode.POLICY_VIOLATION);
  }

  @Test
  void aDeletedMirrorComesBackWithoutTheSourcesProducers() {
    BackedUpNode node = mirrorWithARecordOfProducer7();
    node.topics.delete("orders");
    node.awaitBackup();

    assertThat(node.create(node.prepare("orders"))).isEqualTo(ErrorCode.NONE);

    assertTakesARecordOfProducer7(node);
  }

  @Test
  void aPromotedMirrorForgetsThemThoughItsBackupLacksTheMarker() throws IOException {
    BackedUpNode node = mirrorWithARecordOfProducer7();
    String early = node.keys(RestorePoint.FOLDER).getLast();
    command(node, new MirrorCommand.Change(MirrorCommand.Action.FAILOVER, List.of()));
    node.awaitBackup();
    node.awaitBackup();
    node.broker.crash();
    // Combine newer metadata with older logs, since a restore point captures its metadata after its
    // end offsets.
    RestorePoint last = point(node, node.keys(RestorePoint.FOLDER).getLast());
    node.bucket.remove(last.name().key());
    node.await(
        new RestorePoint(last.name(), last.metadata(), point(node, early).logs(), List.of())
            .write(node.store()));

    assertTakesARecordOfProducer7(node.restore().start());
  }

  @Test
  void aMirrorThatGoesOnGetsNoMarker() throws IOException {
    assertThat(mirrorWithARecordOfProducer7().restore().start().fetch("orders", 0).highWatermark())
        .isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTieredMirrorEndsBeforeItsOpenTransactionAndGetsNoMarker(boolean isDamaged)
      throws IOException {
    BackedUpNode node = linkedNode();
    Uuid id = node.topics.create("orders", 1, Map.of("remote.storage.enable", "true"));
    node.fill("orders", 2);
    node.awaitMerge();
    new TransactionalProducer(node.broker, "p").write("orders", 0);
    node.fill("orders", 1);
    cut(node, id, 4);
    node.chooseNow();

    if (isDamaged) {
      node.broker.crash();
      node.allowGaps().keys("topics/orders").stream()
          .filter(it -> it.endsWith(".manifest"))
          .forEach(node.bucket::remove);
    }
    node.plan(ClusterRestore.Mode.REHEARSAL);
    assertThat(node.report).anyMatch(it -> it.startsWith("Left out: the offsets 2 to 3"));

    var restored = node.restore().start().fetch("orders", 2);

    assertThat(restored.highWatermark()).isEqualTo(2);
    assertThat(node.read("orders", 0)).containsOnlyKeys(0L, 1L);

    node.awaitBackup();
    assertThat(node.create(node.prepare("orders", Optional.of("all")))).isEqualTo(ErrorCode.NONE);
    assertThat(node.read("all", 0)).containsKey(3L);
  }

  private static RestorePoint point(BackedUpNode node, String key) {
    return node.await(RestorePoint.Name.of(key, 0).orElseThrow().read(node.store()));
  }

  private static void assertTakesARecordOfProducer7(BackedUpNode node) {
    assertThat(node.topics.produce("orders", 0, Topics.batch(7, 0)).errorCode()).isZero();
    assertThat(node.read("orders", 0)).containsOnlyKeys(0L, 2L);
  }

  /** Builds the mirror by truncation, as a failback does, so that no running source is needed. */
  private static BackedUpNode mirrorWithARecordOfProducer7() {
    BackedUpNode node = linkedNode();
    Uuid id = node.topics.create("orders", 1);
    assertThat(
            node.topics
                .produce(
                    "orders",
                    0,
                    new RecordBatchBuilder()
                        .producer(7, (short) 0, 0)
                        .add(node.broker.world().wallMs(), null, null)
                        .build())
                .errorCode())
        .isZero();
    cut(node, id, 1);
    return node;
  }

  private static void cut(BackedUpNode node, Uuid id, long offset) {
    command(
        node,
        new MirrorCommand.Cut(
            List.of(
                new MirrorCommand.TopicCut(
                    new MirrorCommand.Seen(id, 0), Uuid.ZERO, 0, Map.of(0, offset)))));
    node.awaitBackup();
    node.awaitBackup();
  }

  private static BackedUpNode linkedNode() {
    var node = new BackedUpNode().start();
    command(
        node, new Create(Map.of("bootstrap.servers", "127.0.0.1:1", "ssl.key.password", "s3cr3t")));
    command(node, new Pin(MirrorLink.all(node.image).getFirst().revision(), "source"));
    return node;
  }

  private static void command(BackedUpNode node, MirrorCommand command) {
    MirrorWire.check(node.client.ask(1, MirrorWire.request("old", command)));
  }
}
