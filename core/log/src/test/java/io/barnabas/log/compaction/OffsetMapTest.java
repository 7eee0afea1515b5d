package io.barnabas.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OffsetMapTest {
  private final KeyHashes hashes = new KeyHashes(1, 2);

  private static ByteBuffer key(int number) {
    return StandardCharsets.UTF_8.encode("key-" + number);
  }

  private static RecordBatch batchOf(int number, long offset) {
    RecordBatchBuilder builder = new RecordBatchBuilder().baseOffset(offset);
    builder.add(0, key(number), null);
    return RecordBatch.at(builder.build(), 0);
  }

  /** Returns whether the map had room for the key. */
  private boolean put(OffsetMap map, int number, long offset) {
    StoredRecords.forEach(batchOf(number, offset), (record, _) -> hashes.add(record));
    putHashes(map);
    return !map.isFull();
  }

  private void putHashes(OffsetMap map) {
    map.put(hashes);
    hashes.clear();
  }

  private static long find(OffsetMap map, int number) {
    long[] found = new long[1];
    StoredRecords.forEach(batchOf(number, 0), (record, _) -> found[0] = map.find(record));
    return found[0];
  }

  @Test
  void itKnowsTheLatestOffsetOfEachKey() {
    Random chance = new Random(5);
    OffsetMap map = new OffsetMap(700, 0.9, hashes);
    Map<Integer, Long> expected = new HashMap<>();
    for (long offset = 0; offset < 5_000; offset++) {
      int number = chance.nextInt(600);
      assertThat(put(map, number, offset)).isTrue();
      expected.put(number, offset);
    }
    expected.forEach((number, offset) -> assertThat(find(map, number)).isEqualTo(offset));
    assertThat(find(map, 600)).isEqualTo(OffsetMap.NONE);
    assertThat(map.size()).isEqualTo(expected.size());
    assertThat(map.latestOffset()).isEqualTo(4_999);
  }

  @Test
  void itTakesKnownKeysWhenItIsFullAndNoOthers() {
    OffsetMap map = new OffsetMap(10, 0.5, hashes);
    for (int number = 0; number < 5; number++) {
      assertThat(put(map, number, number)).isTrue();
    }
    assertThat(put(map, 0, 6)).isTrue();
    assertThat(put(map, 5, 7)).isFalse();
    assertThat(find(map, 0)).isEqualTo(6);
    assertThat(map.latestOffset()).isEqualTo(6);
  }

  /** Small maps fill up, or have too few bits; the first records stand for the clean part. */
  @Test
  void aRecordIsReplacedExactlyIfALaterOneWithItsKeyWasPut() {
    Random chance = new Random(5);
    for (int round = 0; round < 40; round++) {
      int[] keys = chance.ints(2 * KeyHashes.CAPACITY + 99, 0, 1 + chance.nextInt(300)).toArray();
      RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.NONE, 0);
      for (int number : keys) {
        builder.add(0, key(number), null);
      }
      RecordBatch batch = RecordBatch.at(builder.build(), 0);
      OffsetMap map = new OffsetMap(chance.nextInt(500), 0.9, hashes);
      StoredRecords.forEach(
          batch,
          (record, index) -> {
            if (index >= 50) {
              hashes.add(record);
            }
            if (hashes.isFull()) {
              putHashes(map);
            }
          });
      putHashes(map);
      int[] latest = new int[300];
      for (int offset = 50; offset <= map.latestOffset(); offset++) {
        latest[keys[offset]] = offset;
      }
      StoredRecords.forEach(
          batch,
          (record, index) ->
              assertThat(map.isReplaced(batch, record)).isEqualTo(index < latest[keys[index]]));
      assertThat(map.isReplaced(batch)).isFalse();
    }
  }

  @Test
  void theSmallestMapHoldsAKey() {
    OffsetMap map = new OffsetMap(0, 0.1, hashes);
    assertThat(put(map, 1, 3)).isTrue();
    assertThat(put(map, 2, 4)).isFalse();
    assertThat(find(map, 2)).isEqualTo(OffsetMap.NONE);
  }
}
