package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.RestoredTopic;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Pins the stored formats of 0.3.0, and those that later releases added. The bytes must never
 * change. No two fields have the same value.
 */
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

  private static final RestorePoint POINT =
      new RestorePoint(
          new RestorePoint.Name(1, 2, 3, false, true, 0),
          new Attempt(4, -5),
          Map.of(
              new SavedLog.Key("orders", new Uuid(6, 7), 8),
              new SavedLog(
                  9,
                  10,
                  11,
                  new SavedLog.Merged(new Attempt(12, 13), 14, 15),
                  List.of(new SavedLog.Piece(new Attempt(16, 17), 18, 19, 20, 21)),
                  List.of(22L))),
          List.of("é"));
  private static final String POINT_BYTES =
      """
      000000a4525928bd00010000000000000004fffffffffffffffb000000010002c3a90000000100066f726465
      727300000000000000060000000000000007000000080000000000000009000000000000000a000000000000
      000b000000000000000c000000000000000d000000000000000e000000000000000f00000001000000000000
      001000000000000000110000001200000013000000140000000000000015000000010000000000000016
      """;

  /** The copy that {@link #POINT} names, with an entry of the cluster's state. */
  private static final String POINT_METADATA_BYTES =
      """
      00000073522c314f00010c34be8c88ff316759fe10c925d6a37672b0e5c636695dd2dbb856bed729656e56fd
      fba4c35763374b20c8ff9407b0a8f6027b340c98f271a771de9ae750af759d0890b3cdff42a15c2506cc9c57
      12f015474253c4063f81d2a992a1581e3e5e4336e5df112c8214338c3b8dcc2dfc53db9223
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

  @Test
  void aRestorePoint() {
    String key = "backup/points/00000000000000000001-00000000000000000002-3-partial-break";
    ShardStore bucket = connect();
    node.await(POINT.write(bucket));
    assertThat(node.bucket.content(key)).contains(bytes(POINT_BYTES));
    assertThat(RestorePoint.Name.of(key, 0)).contains(POINT.name());
    assertThat(node.await(POINT.name().read(bucket))).isEqualTo(POINT);
  }

  @Test
  void theKeyOfACompletePoint() {
    String key = "backup/points/00000000000000000001-00000000000000000002-3-complete";
    var name = new RestorePoint.Name(1, 2, 3, true, false, 0);
    assertThat(name.key()).isEqualTo(key);
    assertThat(RestorePoint.Name.of(key, 0)).contains(name);
  }

  /** Operators have noted the ids that 0.5.0 lists, for {@code restore --at}. */
  @Test
  void theIdOfAPoint() {
    assertThat(new RestorePoint.Name(1, 2, 3, true, false, 0).id()).isEqualTo("1-2-5951");
  }

  @Test
  void theMetadataOfARestorePoint() {
    String key = "metadata/00000000000000000001-00000000000000000004-fffffffffffffffb";
    node.await(store.put(key, bytes(POINT_METADATA_BYTES)));
    MetadataCopies copies = copies();

    assertThat(node.await(copies.list())).containsExactly(POINT.metadataName());
    MetadataCopies.Copy copy = node.await(copies.read(POINT.metadataName()));
    assertThat(copy.timeMs()).isEqualTo(2);
    assertThat(copy.settings()).isEqualTo(Map.of("retention.ms", "3"));
    assertThat(ClusterState.SCHEMA_DELETIONS.get(copy.image())).isEqualTo(6);
  }

  /**
   * A pack is the concatenation of its pieces, without a header. The restore point holds each
   * piece's CRC-32C.
   */
  @Test
  void aPack() {
    ShardStore bucket = connect();
    PackWriter packs = new PackWriter(bucket);
    node.await(packs.begin(1, false));
    SavedLog.Piece first = node.await(packs.add(bucket.shard(), bytes("0a0b"), 4));
    SavedLog.Piece second = node.await(packs.add(bucket.shard(), bytes("0c0d0e"), 5));
    node.await(packs.flush());

    var pack = new Attempt(1, first.pack().id());
    assertThat(node.bucket.content(Packs.keyOf(pack))).contains(bytes("0a0b0c0d0e"));
    assertThat(second).isEqualTo(new SavedLog.Piece(pack, 2, 3, 0xaaafbc91, 5));
    assertThat(Packs.keyOf(new Attempt(1, -2)))
        .isEqualTo("backup/packs/00000000000000000001-fffffffffffffffe-pack");
  }

  /** Brokers compare this digest at each restore point, and raise an alert if it differs. */
  @Test
  void theDigestOfTheSettings() {
    assertThat(node.broker.config().backup().digest()).isEqualTo(0x6668348d);
  }

  /** In the inventory of 0.6.0, an entry without a suffix promises a catalog. */
  @Test
  void theInventoryOfTieredPartitions() {
    node.await(store.put("tiered/orders-AAAAAAAAAAEAAAAAAAAAAg/3", bytes("00")));
    node.await(store.put("tiered/orders-AAAAAAAAAAEAAAAAAAAAAg/4.new", bytes("00")));
    List<String> problems = new ArrayList<>();

    assertThat(node.await(new TieredInventory(connect()).verify(Optional.empty(), problems::add)))
        .isTrue();
    assertThat(problems).singleElement().asString().startsWith("orders-3 is missing");
  }

  /** With this file, 0.6.0 leaves a log's comparison with the bucket to the next run. */
  @Test
  void theFlagOfAnOverdueBucketCheck() throws IOException {
    node.start().createTopic("t", false);
    node.fill("t", 1);
    node.awaitBackup();
    node.broker.crash();
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, TimeUnit.HOURS.toNanos(1));
    node.start().awaitBackup();
    node.broker.stop();
    Path flag =
        Path.of(node.broker.config().storage().logDirs().getFirst(), "t-0", "awaits-bucket-check");
    assertThat(node.broker.volume().readFully(flag)).isEqualTo(bytes(""));

    node.broker.crash();
    node.bucket.calm();
    node.start().awaitBackup();
    assertThat(node.broker.volume().exists(flag)).isFalse();
  }

  private MetadataCopies copies() {
    return new MetadataCopies(connect(), node.broker.config().backup());
  }

  private ShardStore connect() {
    var world = node.broker.world();
    Shard shard = world.start(world.newVolume(Path.of("/reader")), 1).shards().getFirst();
    return new ShardStore(store, shard);
  }

  private static ByteBuffer bytes(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replaceAll("\\s", "")));
  }
}
