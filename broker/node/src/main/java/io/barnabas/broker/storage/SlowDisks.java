package io.barnabas.broker.storage;

import io.barnabas.broker.cluster.LocalPartitions;
import io.barnabas.broker.cluster.OtherBrokers;
import io.barnabas.console.figures.SyncTimes;
import io.barnabas.environment.DiskLoad;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Task;
import io.barnabas.environment.task.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.PartitionLeader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * Finds replicas whose disk is far slower than their peers' disks. Does nothing until a write is
 * slow. Then this broker and its peers time an identical small sync, which is unaffected by network
 * distance, throttles and write sizes. Confined to the home shard.
 */
@Internal
public final class SlowDisks {
  private static final long CHECK_MS = 1_000;
  private static final long RECENT_NS = 10_000_000_000L;

  /** Far below the cap of any cloud volume. A device that moves less is not excused. */
  private static final double CATCH_UP_BYTES_PER_SECOND = 1e6;

  /**
   * The key for a broker's slowest directory, used if the metadata does not name a replica's
   * directory.
   */
  private static final String ANY = "";

  private final BrokerConfig config;
  private final Shard home;
  private final LocalPartitions local;
  private final OtherBrokers others;
  private final Tasks tasks;
  private final Task checks;
  private final Task probes;
  private final Map<Path, Watched> directories = new ConcurrentSkipListMap<>();
  private final Set<Path> suspects = ConcurrentHashMap.newKeySet();

  /**
   * Keyed by broker and directory id. Kafka brokers and releases before 0.4.0 report no sync times.
   */
  private final Map<Integer, Map<String, RecentSyncs>> peers = new HashMap<>();

  private final Set<Integer> asked = new HashSet<>();
  private long changes;
  private volatile long slowWriteNs;

  private record Watched(Path path, Uuid id, SyncProbe probe, DiskSpeed speed) {}

  public SlowDisks(
      BrokerConfig config,
      Shard home,
      Transport transport,
      LogDirs logDirs,
      LocalPartitions local) {
    this.config = config;
    this.home = home;
    this.local = local;
    slowWriteNs = home.clock().monotonicNs() - RECENT_NS;
    this.others = new OtherBrokers(config, List.of(home), transport, local.image());
    this.tasks = new Tasks(home);
    this.checks = tasks.timer("slow disk check", this::check);
    this.probes = tasks.timer("sync probe", () -> directories.keySet().forEach(this::probe));
    logDirs.follow(this::watch);
    local.partitions().faults().measureSyncsBy(this::syncTimes);
  }

  private void watch(OwnedDirectory directory) {
    Path path = directory.path();
    DiskSpeed speed = new DiskSpeed(path, config.storage().diskTimeoutMs() / CHECK_MS);
    directories.put(
        path, new Watched(path, directory.id(), new SyncProbe(home, tasks, path), speed));
  }

  /** May be called from any thread. */
  public boolean hasSlowWrites() {
    return home.clock().monotonicNs() - slowWriteNs < RECENT_NS;
  }

  /** May be called from any thread. */
  public void onSlowWrite(Path directory) {
    slowWriteNs = home.clock().monotonicNs();
    if (suspects.add(directory)) {
      home.execute(
          () -> {
            probe(directory);
            checks.runWithin(CHECK_MS);
          });
    }
  }

  /** May be called from any thread. */
  public boolean isSlow(Path directory) {
    Watched watched = directories.get(directory);
    return watched != null && watched.speed().isSlow();
  }

  /**
   * Triggers at most two probe syncs per second, however often it is called. May be called from any
   * thread.
   */
  private SyncTimes syncTimes() {
    home.execute(() -> probes.runWithin(CHECK_MS / 2));
    return new SyncTimes(directories.values().stream().map(this::status).toList());
  }

  /**
   * Reports a hung directory as slow too, because a write that never completes yields no timing.
   */
  private SyncTimes.Directory status(Watched it) {
    long timeoutMs = config.storage().diskTimeoutMs();
    boolean hangs =
        local.partitions().faults().isHung(it.path()) || it.probe().runningMs() >= timeoutMs;
    return new SyncTimes.Directory(
        it.id().toString(),
        Math.max(it.probe().syncMs(), hangs ? timeoutMs : 0),
        hangs || it.speed().isSlow(),
        it.path().toString());
  }

  /** Skips a failed directory, because it may be the bare mount point of a missing disk. */
  private void probe(Path directory) {
    Watched watched = directories.get(directory);
    if (watched != null && !tasks.isClosed() && local.logDirWatch().isUsable(directory)) {
      watched.probe().start();
    }
  }

  private void check() {
    directories.values().stream().filter(it -> suspects.contains(it.path())).forEach(this::check);
    if (directories.values().stream().noneMatch(it -> it.speed().isInDoubt())) {
      peers.clear();
      others.close();
      return;
    }
    checks.runWithin(CHECK_MS);
    for (BrokerRegistration broker : local.image().get().brokers().values()) {
      if (broker.id() != config.nodeId() && broker.isInService() && asked.add(broker.id())) {
        ask(broker.id());
      }
    }
  }

  private void check(Watched it) {
    boolean wasSlow = it.speed().isSlow();
    boolean isUsable = local.logDirWatch().isUsable(it.path());
    boolean isOwnQueue = !wasSlow && isCatchingUp(it.path());
    it.speed().add(isUsable && !isOwnQueue ? it.probe().syncMs() : 0, home.clock().monotonicNs());
    changes += wasSlow || it.speed().isSlow() ? 1 : 0;
    if (it.speed().isInDoubt()) {
      probe(it.path());
    } else {
      suspects.remove(it.path());
    }
  }

  /**
   * A broker that recovers or rebuilds its logs fills even a healthy volume, while its peers' are
   * quiet.
   */
  private boolean isCatchingUp(Path directory) {
    Map<DiskUse, DiskLoad.Traffic> uses =
        home.disk().of(directory).scheduler(home.clock()).load().perSecond();
    return Stream.of(DiskUse.RECOVERY, DiskUse.REBUILD)
            .map(uses::get)
            .mapToDouble(DiskLoad.Traffic::bytes)
            .sum()
        > CATCH_UP_BYTES_PER_SECOND;
  }

  private void ask(int broker) {
    Stages.whenDone(
        others.ask(home, broker, SyncTimes.request(), DescribeLogDirsResponse.class),
        (response, _) -> {
          asked.remove(broker);
          if (response != null) {
            note(broker, SyncTimes.in(response).directories());
          }
        });
  }

  private void note(int broker, List<SyncTimes.Directory> told) {
    Map<String, Long> timesMs = new HashMap<>();
    for (SyncTimes.Directory it : told) {
      timesMs.put(it.id(), it.syncMs());
      timesMs.merge(ANY, it.syncMs(), Math::max);
    }
    Map<String, RecentSyncs> known = peers.computeIfAbsent(broker, _ -> new HashMap<>());
    known.keySet().retainAll(timesMs.keySet());
    timesMs.forEach((id, ms) -> known.computeIfAbsent(id, _ -> new RecentSyncs()).add(ms));
  }

  /**
   * Returns a counter that increases whenever the result of {@link #holdsBack} may change for the
   * same image.
   */
  long changes() {
    return changes;
  }

  /**
   * Whether the local replica in this directory slows its partition enough that it should leave the
   * ISR.
   */
  boolean holdsBack(Path directory, ClusterImage image, TopicImage topic, int number) {
    Watched own = directories.get(directory);
    if (own == null || !own.speed().isSlow()) {
      return false;
    }
    ReplicaSet replicas = topic.partitions().get(number).replicaSet();
    int self = config.nodeId();
    Set<Integer> faster = new HashSet<>();
    for (int id : replicas.isr()) {
      Map<String, RecentSyncs> known = peers.getOrDefault(id, Map.of());
      RecentSyncs peer = known.getOrDefault(replicas.directoryOf(id).toString(), known.get(ANY));
      if (peer == null && id != self) {
        // The peer may run Kafka, whose leaders add a suspended replica back to the ISR at once.
        return false;
      }
      if (peer != null && own.speed().isFarSlowerThan(peer, replicas.isOffline(self))) {
        faster.add(id);
      }
    }
    return new Elections(config, image).canSpare(topic, number, self, faster::contains);
  }

  /**
   * Tells the leader directly that it was replaced, because clients would otherwise wait until the
   * metadata change is written to the slow disk.
   */
  void onDeposed(TopicPartition partition, int leaderEpoch) {
    local
        .partitions()
        .tell(
            partition,
            role -> {
              if (role instanceof PartitionLeader leader && leader.leaderEpoch() == leaderEpoch) {
                leader.onDeposed();
              }
            });
  }

  public void close() {
    tasks.close();
    others.close();
    directories.values().forEach(it -> it.probe().close());
  }
}
