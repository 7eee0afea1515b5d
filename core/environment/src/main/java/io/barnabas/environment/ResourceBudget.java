package io.barnabas.environment;

/**
 * The memory and file descriptors that a process may use, divided into shares. Everything that
 * grows with client load is bounded by one share, or by the shares that {@link StateMemory} pools.
 * Nothing is allocated before it is needed.
 *
 * @param descriptors the limit on open files and sockets
 * @param shards how many shards divide the shares
 */
public record ResourceBudget(long heapBytes, long directBytes, long descriptors, int shards) {
  /** A machine-independent budget for simulations, tests and tools. */
  public static final ResourceBudget DEFAULT = new ResourceBudget(1L << 30, 1L << 30, 65_536, 1);

  /** Descriptors set aside for jars, listeners, journals, the console and the event loops. */
  private static final int RESERVED_DESCRIPTORS = 128;

  private static final int RESERVED_DESCRIPTORS_PER_SHARD = 4;

  private static final int LARGEST_ITEMS_IN_SHARE = 3;

  public ResourceBudget {
    if (heapBytes <= 0 || directBytes <= 0 || descriptors <= 0 || shards <= 0) {
      throw new IllegalArgumentException("Every part of a resource budget must be positive");
    }
  }

  enum Resource {
    HEAP,
    DIRECT,
    DESCRIPTORS
  }

  /** A percentage of a resource. The unassigned rest covers garbage collection and fixed costs. */
  public enum Share {
    /** Heap: metadata, replicas and their active segments. */
    PARTITIONS(Resource.HEAP, 25),
    /** Heap: sealed segments. */
    SEGMENTS(Resource.HEAP, 3),
    /** Heap: producer ids and aborted transactions of all partitions. */
    PRODUCER_STATE(Resource.HEAP, 12),
    /** Heap: groups, members and committed offsets. */
    GROUPS(Resource.HEAP, 10),
    /** Heap: transactional ids. */
    TRANSACTIONS(Resource.HEAP, 4),
    /** Heap: partitions, sessions and stored state of share groups. */
    SHARE_GROUPS(Resource.HEAP, 1),
    /**
     * Heap: the cleaner's offset maps and buffers, and journal replay before the cleaner starts.
     */
    CLEANER(Resource.HEAP, 5),
    /** Heap: batches while they are decompressed or converted. */
    DECOMPRESSION(Resource.HEAP, 8),
    /** Heap: searches, queries, exports and imports. */
    CONSOLE(Resource.HEAP, 10),
    /** Heap: the state of open connections. */
    CONNECTIONS(Resource.HEAP, 5),
    /** Heap: incremental fetch sessions. */
    FETCH_SESSIONS(Resource.HEAP, 3),
    /** Heap: the meters of client quotas. */
    QUOTAS(Resource.HEAP, 2),
    /** Direct memory: requests until they are answered. */
    REQUESTS(Resource.DIRECT, 25),
    /** Direct memory: responses until the socket has taken them. */
    RESPONSES(Resource.DIRECT, 15),
    /** Direct memory: the newest data of the logs. */
    TAIL_CACHE(Resource.DIRECT, 20),
    /** Descriptors: accepted connections. */
    SOCKETS(Resource.DESCRIPTORS, 55),
    /** Descriptors: segment and index files. */
    OPEN_FILES(Resource.DESCRIPTORS, 35),
    /** Direct memory: the scrub's reads, which bypass the page cache. */
    DIRECT_IO(Resource.DIRECT, 12),
    /** Heap: records that share consumers have not finished. */
    SHARE_LOCKS(Resource.HEAP, 2);

    final Resource resource;
    final int percent;

    Share(Resource resource, int percent) {
      this.resource = resource;
      this.percent = percent;
    }
  }

  /** The size of a share for the whole process, in bytes or descriptors; at least 1. */
  public long of(Share share) {
    long total =
        switch (share.resource) {
          case HEAP -> heapBytes;
          case DIRECT -> directBytes;
          case DESCRIPTORS ->
              descriptors - RESERVED_DESCRIPTORS - (long) shards * RESERVED_DESCRIPTORS_PER_SHARD;
        };
    return Math.max(1, (long) ((double) total * share.percent / 100));
  }

  /** One shard's part of a share; at least 1. */
  public long perShard(Share share) {
    return Math.max(1, of(share) / shards);
  }

  /**
   * The largest single item that a shard may hold in a share. The limit stops shrinking after a few
   * shards, so that a large machine does not reject a record that a small machine accepts.
   */
  public long largestItem(Share share) {
    return Math.max(1, of(share) / Math.min(shards, LARGEST_ITEMS_IN_SHARE));
  }

  /** The longest frame in direct memory. One such frame at a time may exceed its share. */
  public long largestDirectFrame() {
    return Math.max(directBytes / 8, (directBytes - (32 << 20)) / 4);
  }

  /** The longest frame on the heap: an idle broker has room for it and for a copy. */
  public long largestHeapFrame() {
    return (heapBytes - (32 << 20)) / 2;
  }

  /** The same resources for another number of shards. */
  public ResourceBudget withShards(int count) {
    return new ResourceBudget(heapBytes, directBytes, descriptors, count);
  }
}
