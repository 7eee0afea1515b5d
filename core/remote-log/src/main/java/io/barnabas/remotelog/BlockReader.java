package io.barnabas.remotelog;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.remotelog.catalog.BlockRange;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.Manifest;
import io.barnabas.replication.CopyLimit;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Loads a log's blocks into the cache: single blocks on demand, and ranges for read-ahead. */
record BlockReader(TieredLog log) {
  static final int FIRST_BLOCKS_AHEAD = 4;

  /** Cached bytes, and where the wanted block begins in them. */
  record Loaded(String key, ByteBuffer bytes, int position, boolean isReused) {}

  List<BlockRange> ranges(Manifest manifest, long offset, long blocks) {
    return BlockRange.from(manifest, offset, cache().maxRangeBytes(), blocks);
  }

  /**
   * Loads a block, from its range if that was read ahead. If the range is corrupt, loads the block
   * alone.
   */
  CompletionStage<Loaded> load(Extent segment, BlockRange range, long offset) {
    Manifest.Block block =
        range.blocks().stream().filter(it -> it.endOffset() > offset).findFirst().orElseThrow();
    BlockRange alone = new BlockRange(block);
    return !isCached(segment, range)
        ? load(segment, alone, block)
        : load(segment, range, block)
            .exceptionallyCompose(
                recovery(
                    failure ->
                        ObjectStoreException.isLoss(failure)
                            ? load(segment, alone, block)
                            : CompletableFuture.failedStage(failure)));
  }

  private CompletionStage<Loaded> load(Extent segment, BlockRange range, Manifest.Block block) {
    RemoteCache.Item<ByteBuffer> item = blocks(segment, range);
    return cache()
        .get(item, false)
        .thenApply(
            bytes -> new Loaded(item.key(), bytes, range.positionOf(block), reusesBuffer(range)));
  }

  /**
   * Reads ranges ahead, and returns the distance of their end from the reader. All distances are in
   * blocks.
   */
  long readAhead(Extent segment, List<BlockRange> ranges, long offset, long start, int ahead) {
    long distance = start;
    for (BlockRange range : ranges) {
      boolean isCached = isCached(segment, range);
      // Single blocks arrive sooner, and suit a reader that may stop.
      boolean isWhole =
          isCached
              || (distance >= FIRST_BLOCKS_AHEAD
                  && range.blocks().stream()
                      .noneMatch(it -> isCached(segment, new BlockRange(it))));
      for (BlockRange part :
          isWhole ? List.of(range) : range.blocks().stream().map(BlockRange::new).toList()) {
        int unread = part.blocksAbove(offset);
        if (!isCached && unread > 0 && distance >= 0) {
          // Require more free cache for deeper read-ahead, so that readers get equal shares.
          long spareBytes = distance * (part.sizeBytes() / unread) / 4;
          if (distance + unread > ahead || !cache().mayReadAhead(part.sizeBytes() + spareBytes)) {
            return ahead;
          }
          if (!isCached(segment, part)) {
            Stages.watch(cache().get(blocks(segment, part), true));
          }
        }
        distance += unread;
      }
    }
    return distance;
  }

  RemoteCache.Item<ByteBuffer> block(Extent segment, Manifest.Block block) {
    return blocks(segment, new BlockRange(block));
  }

  private boolean isCached(Extent segment, BlockRange range) {
    return cache().contains(key(segment, range));
  }

  private String key(Extent segment, BlockRange range) {
    return log.objects().prefix()
        + segment.attempt().id()
        + "@"
        + range.blocks().getFirst().endOffset()
        + "+"
        + range.blocks().size();
  }

  private RemoteCache.Item<ByteBuffer> blocks(Extent segment, BlockRange range) {
    String key = key(segment, range);
    boolean reuses = reusesBuffer(range);
    return new RemoteCache.Item<>(
        key,
        reuses ? cache().maxRangeBytes() : range.sizeBytes(),
        true,
        () -> {
          CopyLimit limit = log.remote().host().settings().fetches();
          long nowNs = log.remote().nowNs();
          if (!limit.admits(nowNs)) {
            return CompletableFuture.failedStage(new RemoteCache.Busy());
          }
          limit.count(range.sizeBytes(), nowNs);
          return log.unlessExpired(
              segment,
              log.objects().blocks(segment, range, reuses ? cache().bufferFor(key) : null));
        });
  }

  private boolean reusesBuffer(BlockRange range) {
    return range.blocks().size() > 1 && range.sizeBytes() > cache().maxRangeBytes() / 2;
  }

  private RemoteCache cache() {
    return log.remote().blocks();
  }
}
