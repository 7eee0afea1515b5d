package io.barnabas.simulator.cluster;

import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.Manifest;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulator.Violation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads one partition directly from the bucket's objects, and records which objects were needed.
 */
final class SavedObjects {
  private final SimulatedObjectStore bucket;
  private final RemotePartition objects;
  private final Function<String, Violation> violation;
  private final Map<String, ByteBuffer> needed = new HashMap<>();
  private final NavigableMap<Long, RecordBatch> batches = new TreeMap<>();

  SavedObjects(
      SimulatedObjectStore bucket, RemotePartition objects, Function<String, Violation> violation) {
    this.bucket = bucket;
    this.objects = objects;
    this.violation = violation;
  }

  Map<String, ByteBuffer> needed() {
    return needed;
  }

  /** Returns the batches read so far, by base offset. */
  NavigableMap<Long, RecordBatch> batches() {
    return batches;
  }

  Catalog readCatalog(String key) {
    Catalog catalog = Catalog.decode(key, content(key));
    catalog.extents().forEach(this::read);
    return catalog;
  }

  void read(SavedLog log) {
    SavedLog.Merged merged = log.merged();
    if (merged.endOffset() > log.startOffset()) {
      Catalog catalog = readCatalog(objects.catalogKey(merged.catalog().number()));
      require(SavedLog.Merged.of(catalog).equals(merged), "has another catalog than it names");
    }
    for (SavedLog.Piece piece : log.tail()) {
      batchesIn(Packs.keyOf(piece.pack()), piece.position(), piece.sizeBytes()).stream()
          .filter(it -> it.nextOffset() > merged.endOffset())
          .forEach(this::add);
    }
    require(end() <= log.endOffset(), "has records beyond its end");
  }

  private void read(Extent extent) {
    String key = objects.key(extent);
    if (extent.isPage()) {
      Extent.decodePage(key, content(key)).forEach(this::read);
      return;
    }
    for (Manifest.Block block : Manifest.decode(key, content(key)).blocks()) {
      for (RecordBatch batch :
          batchesIn(objects.key(extent, block), block.position(), block.sizeBytes())) {
        if (batch.baseOffset() >= extent.endOffset()) {
          require(
              extent.kind() == Extent.Kind.TRUNCATED,
              "has a segment that is longer than its catalog says");
          return;
        }
        add(batch);
      }
    }
  }

  private List<RecordBatch> batchesIn(String key, int position, int sizeBytes) {
    ByteBuffer bytes = ByteBuffer.allocate(sizeBytes).put(0, content(key), position, sizeBytes);
    List<RecordBatch> found = new ArrayList<>();
    RecordBatches.whole(bytes).forEach(it -> found.add(RecordBatch.at(bytes, it.position())));
    return found;
  }

  private void add(RecordBatch batch) {
    require(batch.isCrcValid(), "has a corrupt batch");
    require(batch.baseOffset() >= end(), "has batches that overlap");
    batches.put(batch.baseOffset(), batch);
  }

  private long end() {
    return batches.isEmpty() ? 0 : batches.lastEntry().getValue().nextOffset();
  }

  void requireNoGap(long startOffset, long endOffset) {
    long next = startOffset;
    for (RecordBatch batch : batches.values()) {
      next = batch.baseOffset() <= next ? batch.nextOffset() : next;
    }
    require(next == endOffset, "has a gap at " + next);
  }

  private ByteBuffer content(String key) {
    ByteBuffer content = bucket.content(key).orElseThrow(() -> violation.apply("lacks " + key));
    needed.put(key, content);
    return content.duplicate();
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw violation.apply(otherwise);
    }
  }
}
