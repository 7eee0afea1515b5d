package io.barnabas.remotelog.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStore;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.IncarnationFile;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.BucketOwner;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * Pins the formats of release 0.3.0; never change the expected bytes. These formats must stay
 * readable forever, and must be written as long as the previous release needs them. All fields have
 * distinct values, so that swapped fields are detected.
 */
class ReleasedFormatsTest {
  private static final Path ROOT = Path.of("/disk");
  private static final LogIdentity LOG =
      new LogIdentity(ROOT.resolve("orders-7"), new TopicPartition("orders", 7), new Uuid(1, 2));
  private static final String PREFIX = "topics/orders-AAAAAAAAAAEAAAAAAAAAAg/7/";

  private static final Extent PAGE =
      new Extent(Extent.Kind.PAGE, new Attempt(13, 14), 15, 16, 17, 18, 67);
  private static final Extent TRUNCATED =
      new Extent(Extent.Kind.TRUNCATED, new Attempt(20, 21), 22, 23, 24, 25, 26);
  private static final Extent SEGMENT =
      new Extent(Extent.Kind.SEGMENT, new Attempt(27, -28), 29, 30, 31, 32, 33);
  private static final Catalog CATALOG =
      new Catalog(
          new Catalog.Author(new Attempt(1, 2), 3, 4, 5),
          6,
          7,
          8,
          List.of(new LeaderEpochs.Entry(9, 10), new LeaderEpochs.Entry(11, 12)),
          List.of(PAGE, TRUNCATED, SEGMENT));
  private static final Manifest MANIFEST =
      new Manifest(
          List.of(new Manifest.Block(1, 2, 3, 4, 5, 6)),
          List.of(new AbortedTransaction(7, 8, 9, 10)));

  private static final String CATALOG_BYTES =
      """
      000000fb7da76e9b000100000000000000010000000000000002000000000000000300000004000000000000
      00050000000000000006000000000000000700000000000000080000000200000009000000000000000a0000
      000b000000000000000c0000000350000000000000000d000000000000000e000000000000000f0000000000
      0000100000000000000011000000000000001200000043540000000000000014000000000000001500000000
      000000160000000000000017000000000000001800000000000000190000001a53000000000000001bffffff
      ffffffffe4000000000000001d000000000000001e000000000000001f000000000000002000000021
      """;
  private static final String COMPACTED_CATALOG_BYTES =
      """
      0000010b9dd62607000100000000000000010000000000000002000000000000000300000004000000000000
      00050000000000000006000000000000000700000000000000080000000200000009000000000000000a0000
      000b000000000000000c0000000350000000000000000d000000000000000e000000000000000f0000000000
      0000100000000000000011000000000000001200000043540000000000000014000000000000001500000000
      000000160000000000000017000000000000001800000000000000190000001a53000000000000001bffffff
      ffffffffe4000000000000001d000000000000001e000000000000001f000000000000002000000021000000
      00000000220000000000000023
      """;
  private static final String MANIFEST_BYTES =
      """
      0000004c976cef1d000100000001000000000000000100000002000000030000000000000004000000000000
      00050000000600000001000000000000000700000000000000080000000000000009000000000000000a
      """;
  private static final String PAGE_BYTES =
      """
      00000039179344db00010000000153000000000000001bffffffffffffffe4000000000000001d0000000000
      00001e000000000000001f000000000000002000000021
      """;
  private static final String CHECKPOINT_TAIL_BYTES =
      """
      00000010a2aa918e000100000000000000220000000000000023
      """;

  private static final String SEEDED_CHECKPOINT_TAIL_BYTES =
      """
      0000001888383f980001000000000000002200000000000000230000000000000024
      """;

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final SimulatedVolume volume = world.newVolume(ROOT);
  private final SimulatedObjectStore bucket = new SimulatedObjectStore(world);
  private final ObjectStore store = bucket.connect();
  private final RemotePartition objects = RemotePartition.of(store, LOG);

  @Test
  void aCatalog() {
    String key = PREFIX + "catalog/09223372036854775806";
    assertThat(await(objects.commit(CATALOG))).isTrue();
    assertThat(bucket.content(key)).contains(bytes(CATALOG_BYTES));
    assertThat(await(objects.latest())).isEqualTo(CATALOG);
  }

  /** Release 0.4.0 added trailing fields that record when a compacted log's upload began. */
  @Test
  void theCatalogOfACompactedLog() {
    Catalog catalog = CATALOG.as(new Catalog.Copy(34, 35));
    assertThat(catalog.encode()).isEqualTo(bytes(COMPACTED_CATALOG_BYTES));
    assertThat(Catalog.decode("catalog", bytes(COMPACTED_CATALOG_BYTES))).isEqualTo(catalog);
  }

  @Test
  void aManifest() {
    assertThat(MANIFEST.encode()).isEqualTo(bytes(MANIFEST_BYTES));
    assertThat(Manifest.decode("manifest", bytes(MANIFEST_BYTES))).isEqualTo(MANIFEST);
  }

  @Test
  void aPage() {
    String key = PREFIX + "data/00000000000000000013-000000000000000e-00000000000000000015.page";
    await(store.put(key, bytes(PAGE_BYTES)));
    assertThat(await(objects.segments(PAGE))).containsExactly(SEGMENT);
    assertThat(Extent.PAGE_SEGMENTS).as("a catalog counts a page as so many").isEqualTo(256);
  }

  @Test
  void theKeysOfASegment() {
    String attempt = PREFIX + "data/00000000000000000027-ffffffffffffffe4-";
    assertThat(objects.key(SEGMENT)).isEqualTo(attempt + "00000000000000000029.manifest");
    assertThat(objects.key(SEGMENT, MANIFEST.blocks().getFirst()))
        .isEqualTo(attempt + "00000000000000000001.log");
    assertThat(RemotePartition.prefixOf("t".repeat(249), LOG.topicId()))
        .isEqualTo("topics/" + "t".repeat(200) + "-AAAAAAAAAAEAAAAAAAAAAg/");
  }

  /** Client tests cannot catch a format change here, since a broker falls back to the bucket. */
  @Test
  void aCheckpoint() throws IOException {
    var checkpoint = new RemoteCheckpoint(CATALOG, 34, 35);
    volume.createDirectories(LOG.folder());
    checkpoint.write(volume, LOG);
    assertThat(volume.readFully(LOG.folder().resolve("remote-log-checkpoint")))
        .isEqualTo(bytes(CATALOG_BYTES + CHECKPOINT_TAIL_BYTES));
    assertThat(RemoteCheckpoint.read(volume, LOG.folder())).contains(checkpoint);
  }

  /** 0.6.0 and 0.7.0 stored a last field if the replica had skipped records. */
  @Test
  void theCheckpointOfAReplicaThatStartedFromTheBucket() throws IOException {
    volume.createDirectories(LOG.folder());
    volume.replace(
        LOG.folder().resolve("remote-log-checkpoint"),
        bytes(CATALOG_BYTES + SEEDED_CHECKPOINT_TAIL_BYTES));
    assertThat(RemoteCheckpoint.read(volume, LOG.folder()))
        .contains(new RemoteCheckpoint(CATALOG, 34, 35));
  }

  /** Release 0.6.0 added the inventory. */
  @Test
  void theInventoryOfTieredPartitions() {
    String key = "tiered/orders-AAAAAAAAAAEAAAAAAAAAAg/7";
    await(objects.register(false));
    assertThat(bucket.content()).isEqualTo(Map.of(key + ".new", bytes("00")));
    await(objects.register(true));
    assertThat(bucket.content(key)).contains(bytes("00"));
  }

  @Test
  void theOwner() {
    var owner = new BucketOwner(12, "id", "cluster id");
    assertThat(await(owner.claim(store))).isTrue();
    assertThat(bucket.content("owner/12")).contains(UTF_8.encode("id cluster id\n"));
    assertThat(await(BucketOwner.latest(store))).contains(owner);
  }

  @Test
  void theIncarnationOfALogDirectory() throws IOException {
    new IncarnationFile(ROOT).write(volume, 5, new Uuid(1, 2));
    assertThat(volume.readFully(ROOT.resolve("broker-incarnation")))
        .isEqualTo(UTF_8.encode("5 AAAAAAAAAAEAAAAAAAAAAg\n"));
  }

  @Test
  void theMarkerThatResetsProducers() {
    assertThat(RecordBatch.RESET_PRODUCER_ID).isEqualTo(0x7ffffffffffffffdL);
  }

  private static ByteBuffer bytes(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replaceAll("\\s", "")));
  }

  private <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> result = stage.toCompletableFuture();
    assertThat(world.runUntil(result::isDone, 60_000_000_000L)).isTrue();
    return result.join();
  }
}
