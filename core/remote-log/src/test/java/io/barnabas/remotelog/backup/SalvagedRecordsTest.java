package io.barnabas.remotelog.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.SavedLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The partition has three segments, each with two batches. */
class SalvagedRecordsTest extends BackupFixture {
  private static final int BATCH_BYTES = data(0).sizeBytes();
  private static final int EPOCH_POSITION = 12;

  SalvagedRecordsTest() {
    for (int offset = 0; offset < 6; offset += 2) {
      upload(data(offset), data(offset + 1));
    }
  }

  private Recording salvage(Optional<SavedLog> saved) {
    return read(await(SavedBatches.salvaged(shard, objects, saved, objects::latestUnlessLost)));
  }

  private Recording salvage() {
    return salvage(Optional.of(point(0, 6)));
  }

  private String keyOf(int segment) {
    Extent extent = catalog.extents().get(segment);
    return objects.key(extent.attempt(), extent.baseOffset(), ".log");
  }

  private void change(int segment, UnaryOperator<ByteBuffer> change) {
    ByteBuffer copy = Frame.join(List.of(bucket.content(keyOf(segment)).orElseThrow()));
    await(store.put(keyOf(segment), change.apply(copy)));
  }

  private void removeAll(String part) {
    bucket.content().keySet().stream().filter(it -> it.contains(part)).forEach(bucket::remove);
  }

  @Test
  void recordsAreFoundWithoutCatalogsAndManifests() {
    removeAll("/catalog/");
    removeAll(".manifest");

    assertThat(salvage().seen).containsExactly("0", "1", "2", "3", "4", "5");
    assertThat(salvage(Optional.empty()).seen).startsWith("0", "1", "2", "3", "4", "5");
  }

  @Test
  void aLostObjectIsAGapAtAnyPlace() {
    bucket.remove(keyOf(1));
    assertThat(salvage().seen).containsExactly("0", "1", "gap", "4", "5");
    bucket.remove(keyOf(2));
    assertThat(salvage().seen).containsExactly("0", "1", "gap");
    bucket.remove(keyOf(0));
    assertThat(salvage().seen).containsExactly("gap");
  }

  @Test
  void aWrongChecksumCostsOneBatch() {
    change(1, it -> it.put(BATCH_BYTES - 2, (byte) 9));
    assertThat(salvage().seen).containsExactly("0", "1", "gap", "3", "4", "5");
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 0, 3, 77, Long.MAX_VALUE})
  void aBatchWhoseOffsetDoesNotFitIsDropped(long offset) {
    change(1, it -> it.putLong(0, offset));
    assertThat(salvage().seen).containsExactly("0", "1", "gap", "3", "4", "5");
  }

  @Test
  void aTruncatedObjectKeepsItsWholeBatches() {
    change(1, it -> it.limit(BATCH_BYTES + 20));
    assertThat(salvage().seen).containsExactly("0", "1", "2", "gap", "4", "5");
  }

  @Test
  void leaderEpochsComeFromTheCatalogAndAreZeroWithoutIt() {
    change(1, it -> it.putInt(EPOCH_POSITION, 9_999));
    assertThat(salvage().batches).hasSize(6).allMatch(it -> it.partitionLeaderEpoch() == EPOCH);
    removeAll("/catalog/");
    assertThat(salvage().batches).hasSize(6).allMatch(it -> it.partitionLeaderEpoch() == 0);
  }

  @Test
  void objectsThatTheCatalogDoesNotNameAreIgnored() {
    await(store.put(objects.key(new Attempt(3, -1), 2, ".log"), data(2, 99).bytes()));
    await(store.put(objects.dataPrefix() + "notes.txt", ByteBuffer.allocate(3)));

    assertThat(salvage().batches).hasSize(6).allMatch(it -> it.sizeBytes() == BATCH_BYTES);
  }

  @Test
  void onlyThePointsRecordsCount() {
    SavedLog saved = point(3, 6);
    upload(data(6));
    assertThat(salvage(Optional.of(saved)).seen).containsExactly("3", "4", "5");
  }

  @Test
  void anOutageIsNoLoss() {
    bucket.refuse(Reason.UNAVAILABLE, Long.MAX_VALUE);
    SavedBatches source =
        await(SavedBatches.salvaged(shard, objects, Optional.of(point(0, 6)), objects::latest));
    assertFails(source.merged(new Recording()), Reason.UNAVAILABLE);
  }

  @Property(tries = 300)
  void aFlippedBitChangesNoRecordAndHidesNoLoss(Draw draw) {
    int segment = draw.index(3);
    int position = draw.index(2 * BATCH_BYTES);
    int bit = 1 << draw.index(8);
    UnaryOperator<ByteBuffer> flip = it -> it.put(position, (byte) (it.get(position) ^ bit));
    change(segment, flip);
    Recording found = salvage();
    change(segment, flip);

    assertThat(found.batches).hasSizeGreaterThanOrEqualTo(4);
    assertThat(found.batches).allMatch(it -> it.bytes().equals(data(it.baseOffset()).bytes()));
    Recording expected = new Recording();
    for (long offset = 0; offset < 6; offset++) {
      if (found.seen.contains(Long.toString(offset))) {
        await(expected.add(List.of(data(offset))));
      } else {
        expected.gap();
      }
    }
    assertThat(found.seen).isEqualTo(expected.seen);
  }
}
