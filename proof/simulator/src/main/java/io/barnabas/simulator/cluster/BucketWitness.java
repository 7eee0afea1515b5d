package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.RemoteCheckpoint;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulator.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks one partition's objects in the bucket after every request to them. */
final class BucketWitness {
  private static final Logger LOG = LoggerFactory.getLogger(BucketWitness.class);

  private final SimulatedPartition partition;
  private final SimulatedObjectStore bucket;
  private final RemotePartition objects;
  private final Set<String> data = new TreeSet<>();

  /**
   * The catalogs that were once the latest. Excludes a late write that reuses a deleted catalog's
   * number, which stays until the next sweep.
   */
  private final Set<String> catalogs = new HashSet<>();

  /** The keys of the latest catalog and of the objects that it references. */
  private Set<String> needed = Set.of();

  /** The objects that a catalog has dropped or expired, but that are not yet deleted. */
  private final Set<String> garbage = new TreeSet<>();

  private NavigableMap<Long, RecordBatch> batches = new TreeMap<>();
  private Catalog catalog = Catalog.EMPTY;
  private boolean mayBeCut;
  private long requests;
  private long writes;
  private long dataReads;

  BucketWitness(SimulatedPartition partition) {
    this.partition = partition;
    bucket = partition.cluster().bucket();
    objects = partition.key().in(bucket.connect());
  }

  SimulatedPartition partition() {
    return partition;
  }

  Catalog catalog() {
    return catalog;
  }

  /** Returns the batches of the latest catalog, by base offset. */
  NavigableMap<Long, RecordBatch> batches() {
    return batches;
  }

  long requests() {
    return requests;
  }

  long writes() {
    return writes;
  }

  long dataReads() {
    return dataReads;
  }

  Set<String> garbage() {
    return garbage;
  }

  boolean isOldCatalog(String key) {
    return catalogs.contains(key) && !needed.contains(key);
  }

  boolean isTiered() {
    return partition
        .cluster()
        .image()
        .configs(ConfigResource.ofTopic(partition.topic()))
        .containsKey("remote.storage.enable");
  }

  /** Allows truncation from now on, by a failback, a recovery or an unclean election. */
  void allowCut() {
    mayBeCut = true;
  }

  void onRequest(SimulatedObjectStore.Request kind, String key) {
    if (key.startsWith(objects.prefix())) {
      requests++;
      switch (kind) {
        case PUT -> onPut(key);
        case DELETE -> onDelete(key);
        case GET -> dataReads += data.contains(key) ? 1 : 0;
        case LIST -> {}
      }
    }
  }

  private void onDelete(String key) {
    require(!needed.contains(key), "has lost " + key);
    data.remove(key);
    catalogs.remove(key);
    garbage.remove(key);
  }

  private void onPut(String key) {
    writes++;
    require(mayBeCut || !key.endsWith(".diverged"), "is cut, though no election was unclean");
    if (key.startsWith(objects.dataPrefix())) {
      data.add(key);
    } else if (key.compareTo(objects.catalogKey(catalog.number())) < 0) {
      onCatalog(key);
    }
  }

  private void onCatalog(String key) {
    var read = new SavedObjects(bucket, objects, this::violation);
    Catalog next = read.readCatalog(key);
    LOG.info(
        "The bucket has {} from {} to {}: {}",
        partition,
        next.startOffset(),
        next.endOffset(),
        next.author());
    // Offsets must not decrease, except on truncation or when the backup of a compacted log starts
    // over.
    require(
        mayBeCut
            || (!isTiered() && next.extents().isEmpty())
            || (next.startOffset() >= catalog.startOffset()
                && next.endOffset() >= catalog.endOffset()),
        "goes back");
    require(
        !isTiered() || next.startOffset() <= partition.history().everDeletedBelow(),
        "starts at " + next.startOffset() + " without a reason");
    boolean expires = next.expiredNumber() > catalog.expiredNumber();
    catalog = next;
    catalogs.add(key);
    // Truncated objects are kept until they expire, and so is a page whose entries moved back into
    // the catalog.
    if (!isCut(next)) {
      needed.stream().filter(it -> !it.endsWith(".page")).forEach(garbage::add);
    }
    garbage.retainAll(data);
    needed = read.needed().keySet();
    batches = read.batches();
    String end = objects.dataPrefix() + "%020d".formatted(next.expiredNumber() + 1);
    // Expired objects become garbage only at a sweep. A write that arrives later stays until the
    // next sweep.
    data.stream().filter(it -> expires && it.compareTo(end) < 0).forEach(garbage::add);
    garbage.removeAll(needed);
    if (isTiered()) {
      read.requireNoGap(next.startOffset(), next.endOffset());
    }
  }

  private boolean isCut(Catalog next) {
    String prefix = objects.dataPrefix() + "%020d".formatted(next.number());
    return data.stream().anyMatch(it -> it.startsWith(prefix) && it.endsWith(".diverged"));
  }

  /** Returns a replica's batches, preceded by the batches that are only in the bucket. */
  StoredLog complete(StoredLog local, ClusterNode node) {
    if (!isTiered()) {
      return local;
    }
    long start =
        local.batches().isEmpty() ? Long.MAX_VALUE : local.batches().getFirst().baseOffset();
    for (RecordBatch batch : local.batches()) {
      require(
          batches.getOrDefault(batch.baseOffset(), batch).bytes().equals(batch.bytes()),
          "has diverged from " + local.name());
    }
    if (start > catalog.endOffset() && startsAtOrAbove(node, start)) {
      return local; // A former leader may have deleted records that its successor keeps.
    }
    return new StoredLog(
        local.name(),
        Stream.concat(batches.headMap(start).values().stream(), local.batches().stream()).toList());
  }

  private boolean startsAtOrAbove(ClusterNode node, long offset) {
    try {
      for (Path directory : ClusterNode.DIRECTORIES) {
        var checkpoint =
            RemoteCheckpoint.read(node.volume(), directory.resolve(partition.toString()));
        if (checkpoint.isPresent()) {
          return checkpoint.get().startOffset() >= offset;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw violation(otherwise);
    }
  }

  private Violation violation(String what) {
    return new Violation(
        "%s in the bucket %s, at catalog %d".formatted(partition, what, catalog.number()));
  }
}
