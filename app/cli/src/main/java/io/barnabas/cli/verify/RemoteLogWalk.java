package io.barnabas.cli.verify;

import static io.barnabas.cli.verify.BucketVerification.await;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.RemotePartition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Reads every object in a partition's catalog, then lists unreferenced objects. The leader may keep
 * uploading meanwhile. Holds one name per segment in memory.
 */
final class RemoteLogWalk {
  private static final int PARALLEL_BLOCKS = 8;

  private final RemotePartition partition;
  private final Report report;
  private final Set<String> namedAttempts = new HashSet<>();
  private Catalog catalog = Catalog.EMPTY;
  private long nextOffset;
  private boolean knowsAllSegments = true;

  RemoteLogWalk(RemotePartition partition, Report report) {
    this.partition = partition;
    this.report = report;
  }

  /**
   * Reports no orphans if restore points exist, because they reference objects that the catalog has
   * dropped.
   */
  void run(boolean hasPoints) {
    knowsAllSegments = !hasPoints;
    try {
      catalog = await(partition.latest());
      nextOffset = catalog.startOffset();
      catalog.extents().forEach(this::verify);
      expect(catalog.endOffset());
      findUnnamed();
      report.countLog();
    } catch (ObjectStoreException e) {
      requireLoss(e);
      report.problem(partition.prefix() + ": not verified: " + e.getMessage());
    }
  }

  private void verify(Extent extent) {
    expect(extent.baseOffset());
    namedAttempts.add(attemptOf(partition.key(extent)));
    try {
      if (extent.isPage()) {
        await(partition.segments(extent)).forEach(this::verify);
      } else {
        read(extent);
      }
    } catch (ObjectStoreException e) {
      requireLoss(e);
      knowsAllSegments &= !extent.isPage();
      Catalog now = await(partition.latest());
      if (extent.attempt().number() > now.expiredNumber()
          && extent.endOffset() > now.startOffset()
          && now.number() > 0) {
        problem(extent.baseOffset(), extent.endOffset(), "are not all readable: " + e.getMessage());
      }
    }
    nextOffset = Math.max(nextOffset, extent.endOffset());
  }

  private void expect(long offset) {
    if (offset > nextOffset) {
      problem(nextOffset, offset, "are in no segment");
      nextOffset = offset;
    }
  }

  private void problem(long from, long to, String what) {
    report.problem(partition.prefix() + ": offsets " + from + " to " + (to - 1) + " " + what);
  }

  private void read(Extent segment) {
    await(partition.producers(segment));
    await(partition.manifest(segment)).blocks().stream()
        .map(it -> partition.block(segment, it))
        .gather(Gatherers.windowFixed(PARALLEL_BLOCKS))
        .forEach(
            reads ->
                report.progress(
                    partition.prefix(),
                    reads.stream().mapToLong(it -> await(it).remaining()).sum(),
                    nextOffset - catalog.startOffset(),
                    catalog.endOffset() - catalog.startOffset()));
  }

  private void findUnnamed() {
    long highest = 0;
    long pending = 0;
    String after = "";
    List<ObjectStore.Entry> page;
    do {
      page = await(partition.store().list(partition.dataPrefix(), after, ObjectStore.MAX_LISTED));
      for (ObjectStore.Entry object : page) {
        after = object.key();
        String name = after.substring(partition.dataPrefix().length());
        long number = SegmentPaths.baseOffsetOf(name.split("-", 2)[0], "").orElse(0);
        highest = Math.max(highest, number);
        if (number > catalog.number()) {
          pending++;
        } else if (knowsAllSegments && !namedAttempts.contains(attemptOf(after))) {
          report.say(after + ": orphan of " + object.sizeBytes() + " bytes");
        }
      }
    } while (page.size() == ObjectStore.MAX_LISTED);
    // An upload's number is its catalog's number plus one, so a higher number implies a missing
    // catalog.
    if (pending > 0 && highest > await(partition.latest()).number() + 1) {
      report.problem(
          partition.prefix()
              + ": the latest catalog is missing, unless the topic is being deleted");
    } else if (pending > 0) {
      report.say(
          partition.prefix() + ": objects of uploads that are in no catalog yet: " + pending);
    }
  }

  private String attemptOf(String key) {
    String name = key.substring(partition.dataPrefix().length());
    return name.substring(0, name.lastIndexOf('-') + 1);
  }

  /**
   * Rethrows unless the object is missing or corrupt. An unreachable store is no evidence of data
   * loss.
   */
  private static void requireLoss(ObjectStoreException e) {
    if (e.reason() != ObjectStoreException.Reason.MISSING
        && e.reason() != ObjectStoreException.Reason.CORRUPT) {
      throw e;
    }
  }
}
