package io.barnabas.broker;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.metadata.controller.PartitionLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node's resources, and its config clamped to fit them.
 *
 * @param config has ceilings that also apply to dynamic changes
 */
public record BrokerBudget(ResourceBudget resources, BrokerConfig config) {
  private static final long MEGABYTE = 1 << 20;
  private static final long DIRECT_BYTES_PER_SHARD = 16 * MEGABYTE;

  /**
   * Heap plus direct memory per shard, for the default shard count. The budget is split between
   * shards, so a small node should have few.
   */
  private static final long BYTES_PER_DEFAULT_SHARD = 128 * MEGABYTE;

  /** The heap limits the default shard count separately, because it holds the fetch sessions. */
  private static final long HEAP_BYTES_PER_DEFAULT_SHARD = 32 * MEGABYTE;

  private static final long DIRECT_BYTES_PER_DISK_THREAD = 4 * MEGABYTE;
  private static final int DESCRIPTORS_PER_SHARD = 64;
  private static final int HEAP_BYTES_PER_CONNECTION = 2 << 10;

  /** BoringSSL's buffers, which lie outside the JVM's limits. */
  private static final int BYTES_PER_TLS_CONNECTION = 64 << 10;

  /**
   * On a small heap, connections may exceed their budget share up to this count, using the heap's
   * headroom.
   */
  private static final int USUAL_CONNECTIONS = 12_000;

  /**
   * The percentage of the heap for the budget's shares, excluding the console's share, which is
   * computed from the whole heap.
   */
  private static final int BROKER_PERCENT = 80;

  /**
   * 2% for parsed schemas, 8% for parsing and 5% for requests; see {@code StoreConfig}. Stored
   * schemas count as state memory.
   */
  private static final int REGISTRY_PERCENT = 15;

  /**
   * 5% for requests, and 5% for the proxy's producer, fetches and schemas; see {@code HttpLimits}.
   */
  private static final int PROXY_PERCENT = 10;

  /** Remote storage uses a tenth of the budgeted heap, in addition to the budget's shares. */
  private static final int REMOTE_PERCENT = 10;

  public static BrokerBudget of(BrokerConfig given, ResourceBudget process) {
    long direct = process.directBytes();
    long maxShards =
        Math.max(
            2,
            Math.min(
                direct / DIRECT_BYTES_PER_SHARD, process.descriptors() / DESCRIPTORS_PER_SHARD));
    ResourceBudget budget =
        new ResourceBudget(
            process.heapBytes()
                * (BROKER_PERCENT - httpPercent(given))
                / (BROKER_PERCENT + (storeOf(given).isPresent() ? REMOTE_PERCENT : 0)),
            direct,
            process.descriptors()
                - Math.min(
                    process.descriptors() / 2,
                    storeOf(given).map(BrokerBudget::descriptorsOf).orElse(0)),
            (int) Math.min(maxShards, wantedShards(given, process)));
    Map<String, Long> ceilings =
        Map.of(
            "num.network.threads", maxShards,
            "num.worker.threads", maxShards,
            "num.io.threads", Math.max(2, direct / DIRECT_BYTES_PER_DISK_THREAD),
            "socket.request.max.bytes",
                Math.max(budget.largestDirectFrame(), budget.largestHeapFrame()),
            // Compaction holds a batch and its rewritten form, while the next batch arrives.
            "max.broker.message.bytes",
                Math.max(budget.largestDirectFrame(), budget.largestHeapFrame() / 2),
            "queued.max.request.bytes", budget.of(Share.REQUESTS),
            "replica.fetch.response.max.bytes",
                Math.max(MEGABYTE, budget.perShard(Share.RESPONSES) / 4),
            "log.tail.cache.bytes", budget.of(Share.TAIL_CACHE),
            "log.cleaner.dedupe.buffer.size", budget.of(Share.CLEANER));
    return new BrokerBudget(budget, given.clampedTo(ceilings));
  }

  /**
   * Limits the default shard count by memory, because a pod without a CPU limit sees all cores of
   * its host.
   */
  private static long wantedShards(BrokerConfig config, ResourceBudget process) {
    if (config.sets("num.worker.threads")) {
      return config.numWorkerThreads();
    }
    long byMemory =
        Math.min(
            (process.heapBytes() + process.directBytes()) / BYTES_PER_DEFAULT_SHARD,
            process.heapBytes() / HEAP_BYTES_PER_DEFAULT_SHARD);
    long least = config.sets("num.network.threads") ? config.numNetworkThreads() : 1;
    return Math.max(least, Math.min(config.numWorkerThreads(), Math.max(2, byMemory)));
  }

  /**
   * Returns the percentage of the heap that is set aside for the schema registry and the HTTP
   * proxy.
   */
  private static int httpPercent(BrokerConfig config) {
    return (config.schemaRegistry().isPresent() ? REGISTRY_PERCENT : 0)
        + (config.httpProxy().isPresent() ? PROXY_PERCENT : 0);
  }

  private static Optional<ObjectStoreConfig> storeOf(BrokerConfig config) {
    return config.objectStore().filter(_ -> config.cluster().isBroker());
  }

  /** A socket or file for each reading and each writing thread, and the SDK's jars. */
  private static int descriptorsOf(ObjectStoreConfig store) {
    return store.threads() + Math.ceilDiv(store.threads(), 2) + 40;
  }

  long requestBytes() {
    long set = config.sockets().queuedMaxRequestBytes();
    return set > 0 ? set : resources.of(Share.REQUESTS);
  }

  /** Returns how many connections the file descriptors and memory allow. */
  int connections() {
    long byHeap =
        Math.max(
            resources.of(Share.CONNECTIONS) / HEAP_BYTES_PER_CONNECTION,
            Math.min(USUAL_CONNECTIONS, resources.heapBytes() / 3 / HEAP_BYTES_PER_CONNECTION));
    boolean hasTls =
        config.listeners().bound().stream().anyMatch(it -> it.protocol().isEncrypted());
    long byMemory =
        hasTls ? Math.min(byHeap, resources.directBytes() / BYTES_PER_TLS_CONNECTION) : byHeap;
    return (int) Math.min(byMemory, resources.of(Share.SOCKETS));
  }

  /** Returns a warning for each setting that exceeds the available resources. */
  public List<String> warnings(BrokerConfig current) {
    List<String> warnings = new ArrayList<>(current.clampWarnings());
    if (current.sets("num.network.threads")
        && current.numNetworkThreads() > current.numWorkerThreads()) {
      warnings.add(
          "num.network.threads=%d has no effect, because num.worker.threads=%d allows fewer threads"
              .formatted(current.numNetworkThreads(), current.numWorkerThreads()));
    }
    int wanted = current.sockets().maxConnections();
    if (wanted != Integer.MAX_VALUE && wanted > connections()) {
      warnings.add(
          "max.connections=%d does not fit the memory or ulimit -n and is clamped to %d"
              .formatted(wanted, connections()));
    }
    long held = PartitionLimit.heldBy(resources, current);
    if (current.cluster().isBroker() && current.maxBrokerPartitions() > held) {
      warnings.add(
          "max.broker.partitions=%d is more than the %d that this heap is budgeted for"
              .formatted(current.maxBrokerPartitions(), held));
    }
    int messageBytes = current.topicDefaults().maxMessageBytes();
    int takenBytes = current.sockets().batchMaxBytes();
    if (current.cluster().isBroker() && messageBytes > takenBytes) {
      warnings.add(
          "message.max.bytes=%d can't be reached: the memory, socket.request.max.bytes and max.broker.message.bytes allow %d bytes"
              .formatted(messageBytes, takenBytes));
    }
    return warnings;
  }

  public String summary() {
    return "Memory budget: heap %d MB%s, direct memory %d MB, %d file descriptors, %d worker thread%s; up to %d partitions, %d connections, requests of %d bytes, batches of %d"
        .formatted(
            resources.heapBytes() / MEGABYTE,
            httpPercent(config) > 0 ? " without the part of the schema registry or HTTP proxy" : "",
            resources.directBytes() / MEGABYTE,
            resources.descriptors(),
            resources.shards(),
            resources.shards() == 1 ? "" : "s",
            PartitionLimit.of(config, resources),
            connections(),
            config.sockets().requestMaxBytes(),
            config.sockets().batchMaxBytes());
  }
}
