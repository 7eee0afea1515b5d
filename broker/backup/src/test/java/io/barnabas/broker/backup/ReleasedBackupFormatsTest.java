package io.barnabas.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.RestoredTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.remote.ShardStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The bytes are those of 0.3.0, and never change. No two fields have the same value. */
class ReleasedBackupFormatsTest {
  private static final Uuid ID = new Uuid(1, 2);
  private static final SavedTopic TOPIC =
      new SavedTopic("orders", ID, 4, 5, 6, Map.of("retention.ms", "7"));

  private static final String KEPT_BYTES =
      """
      00000057ef09d0040001000000000000000100044b455054000000000000000800066f726465727300164141
      414141414141414145414141414141414141416700000004000000050000000600000001000c726574656e74
      696f6e2e6d73000137
      """;
  private static final String RESTORING_BYTES =
      """
      0000005c7fbbd52f000100000000000000020009524553544f52494e47000000000000000900066f72646572
      7300164141414141414141414145414141414141414141416700000004000000050000000600000001000c72
      6574656e74696f6e2e6d73000137
      """;
  private static final String PURGING_BYTES =
      """
      0000005ad432ab1a00010000000000000003000750555247494e47000000000000000a00066f726465727300
      164141414141414141414145414141414141414141416700000004000000050000000600000001000c726574
      656e74696f6e2e6d73000137
      """;

  /** Encrypted with the key of {@link BackedUpNode}. */
  private static final String METADATA_BYTES =
      """
      00000062ac17c5eb000177b90e77c16a97ebbb867049fb49a45bbcdf280180fbce780396e5d675cdca84cc21
      4270ff57b08d6304baf0186520c6f7b863f905ec4de92daed6b702cee6a843f4145975b5ef22345ad577c309
      29b27ce7694d6537fa14da5934b88e40720ffab4
      """;

  private final BackedUpNode node = new BackedUpNode();
  private final ObjectStore store = node.bucket.connect();

  @Test
  void aDeletedTopicInEachState() {
    assertStoredAs(new Deletion(1, Deletion.State.KEPT, 8, TOPIC), KEPT_BYTES);
    assertStoredAs(new Deletion(2, Deletion.State.RESTORING, 9, TOPIC), RESTORING_BYTES);
    assertStoredAs(new Deletion(3, Deletion.State.PURGING, 10, TOPIC), PURGING_BYTES);
  }

  private void assertStoredAs(Deletion deletion, String hex) {
    String key = "deleted/AAAAAAAAAAEAAAAAAAAAAg/" + deletion.number();
    node.await(deletion.write(store));
    assertThat(node.bucket.content(key)).contains(bytes(hex));
    assertThat(node.await(Deletion.read(store, key))).isEqualTo(deletion);
  }

  @Test
  void aCopyOfTheMetadata() {
    node.await(
        store.put("metadata/00000000000000000002-00000000000000000003", bytes(METADATA_BYTES)));
    var name = new MetadataCopies.Name(2, 3);
    MetadataCopies copies = copies();

    assertThat(node.await(copies.list())).containsExactly(name);
    MetadataCopies.Copy copy = node.await(copies.read(name));
    assertThat(copy.timeMs()).isEqualTo(4);
    assertThat(copy.settings()).isEqualTo(Map.of("retention.ms", "5"));
    assertThat(copy.image().clusterId()).isEqualTo("cluster");
    assertThat(copy.image().nextProducerId()).isEqualTo(6);
  }

  @Test
  void theRequestThatRestoresATopic() {
    assertThat(new RestoredTopic(ID, 3).addTo(new CreatableTopic()).unknownTaggedFields())
        .isEqualTo(
            List.of(
                new RawTaggedField(10_000, bytes("0000000000000001 0000000000000002 00000003"))));
  }

  private MetadataCopies copies() {
    var world = node.broker.world();
    Shard shard = world.start(world.newVolume(Path.of("/reader")), 1).shards().getFirst();
    return new MetadataCopies(new ShardStore(store, shard), node.broker.config().backup());
  }

  private static ByteBuffer bytes(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replaceAll("\\s", "")));
  }
}
