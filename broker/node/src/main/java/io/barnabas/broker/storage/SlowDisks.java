package io.barnabas.broker.storage;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.DiskLoad;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.election.EarlyVerdict;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.election.Remainder;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.InSyncChanges;
import io.barnabas.replication.LateWrites;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds replicas whose disk has stalled, or is far slower than their peers' disks. Does nothing
 * until a write is slow. Then this broker and its peers time an identical small sync, which is
 * unaffected by network distance, throttles and write sizes. Confined to the home shard.
 */
public final class SlowDisks {
  private static final long CHECK_MS = 1_000;
  private static final long STALL_CHECK_MS = 50;
  private static final long REST_MS = 10_000;

  /** During a stall, the peers are asked this often. */
  private static final long STALL_ASK_MS = 250;

  /**
   * After so long, the sync times of a peer date from the stall. They vouch for one that is too
   * busy or too old to call itself calm.
   */
  private static final long SAMPLED_STALL_MS = 2_500;

  /** How many peers show what is usual, while no replica is about to leave. */
  private static final int SAMPLE = 3;

  /** Far below the cap of any cloud volume. A device that moves less is not excused. */
  private static final double CATCH_UP_BYTES_PER_SECOND = 1e6;

  /** The average is over ten seconds, and a rebuild's first 2 MB can already look like a stall. */
  private static final double BURST_BYTES_PER_SECOND = 2e5;

  private static final Set<DiskUse> CATCHING_UP = EnumSet.of(DiskUse.RECOVERY, DiskUse.REBUILD);
  private static final Set<DiskUse> OWN_WORK =
      EnumSet.complementOf(
          EnumSet.of(
              DiskUse.JOURNAL, DiskUse.APPEND, DiskUse.WRITE_BACK, DiskUse.FLUSH, DiskUse.SCRUB));

  private final BrokerConfig config;
  private final Shard home;
  private final LogDirWatch logDirWatch;
  private final Partitions partitions;
  private final ControllerLink controller;
  private final Tasks tasks;
  private final Task checks;
  private final Task stallChecks;
  private final DiskProbes probes;
  private final PeerDisks peers;
  private final List<LateWrites> lateWrites;
  private final Map<Path, Watched> directories = new ConcurrentSkipListMap<>();
  private final Set<Path> suspects = ConcurrentHashMap.newKeySet();

  /** Until when a directory that was found healthy is probed again only for a slow write. */
  private final Map<Path, Long> restsUntilNs = new ConcurrentHashMap<>();

  private Runnable listener = () -> {};
  private long changes;
  private long stallCheckedNs;
  private long stallAskedNs;

  private record Watched(Path path, DiskSpeed speed, DiskStall stall) {}

  public SlowDisks(
      BrokerConfig config,
      Shard home,
      Transport transport,
      LogDirs logDirs,
      LogDirWatch logDirWatch,
      Partitions partitions,
      ControllerLink controller) {
    this.config = config;
    this.home = home;
    this.logDirWatch = logDirWatch;
    this.partitions = partitions;
    this.controller = controller;
    this.tasks = new Tasks(home);
    this.checks = tasks.timer("slow disk check", this::check);
    this.stallChecks = tasks.timer("disk stall check", this::checkStalls);
    this.probes =
        new DiskProbes(
            home,
            logDirWatch,
            it -> partitions.faults().isHung(it) || controller.isDeaf(),
            config.storage().diskTimeoutMs(),
            this::isSlow);
    this.peers =
        new PeerDisks(
            home,
            new OtherBrokers(config, List.of(home), transport, controller::image),
            this::onPeerNews);
    this.lateWrites = partitions.shards().stream().map(LateWrites::new).toList();
    stallCheckedNs = nowNs();
    stallAskedNs = nowNs();
    logDirs.follow(this::watch);
    if (!config.cluster().isAlone()) {
      tasks.every("metadata log check", CHECK_MS, this::checkMetadata);
    }
    partitions
        .faults()
        .measureSyncsBy(probes, it -> onSlowWrite(it, config.storage().diskTimeoutMs()));
  }

  private long nowNs() {
    return home.clock().monotonicNs();
  }

  private void watch(OwnedDirectory directory) {
    Path path = directory.path();
    long timeoutMs = config.storage().diskTimeoutMs();
    probes.add(directory);
    directories.put(
        path, new Watched(path, new DiskSpeed(path, timeoutMs / CHECK_MS), new DiskStall(config)));
  }

  /** Null on a single node. May be called from any thread. */
  public @Nullable LateWrites lateWritesOn(Shard shard) {
    return config.cluster().isAlone() ? null : lateWrites.get(shard.index());
  }

  /** May be called from any thread. */
  public void onSlowWrite(Path directory, long tookMs) {
    boolean isSlow = InSyncChanges.isSlow(tookMs);
    if (!isSlow && (config.cluster().isAlone() || isResting(directory))) {
      return;
    }
    // On a disk that is overloaded, more than one probe a second would cost throughput.
    boolean mayBeStall = isSlow && probes.onSlowWrite(directory);
    if (suspects.add(directory) || mayBeStall) {
      home.execute(
          () -> {
            probe(directory);
            checks.runWithin(CHECK_MS);
          });
    }
  }

  private boolean isResting(Path directory) {
    Long untilNs = restsUntilNs.get(directory);
    return untilNs != null && nowNs() - untilNs < 0;
  }

  /** May be called from any thread. */
  public boolean isSlow(Path directory) {
    Watched watched = directories.get(directory);
    return watched != null
        && (watched.speed().isSlow()
            || probes.runningMs(directory) >= config.storage().diskTimeoutMs() / 2);
  }

  /** A broker that learns of no election is as unfit as one whose disks have all stalled. */
  private void checkMetadata() {
    if (controller.isDeaf()) {
      directories.keySet().forEach(it -> onSlowWrite(it, LateWrites.SLOW_MS));
    }
  }

  /** Whether replicas here should not be elected while others can. */
  public boolean isAnyAvoided() {
    return directories.values().stream().anyMatch(it -> it.speed().isAvoided());
  }

  /** Whether the metadata log counts as failed, while most other brokers are well. */
  public boolean hasLostMetadata() {
    return controller.isDeaf()
        && peers.areMostCalm()
        && directories.values().stream()
            .allMatch(it -> it.stall().remainder().equals(Optional.of(Remainder.ONE)));
  }

  /** From now on, no slow replica of another broker counts on this one, so they all return. */
  public void onStopping() {
    probes.reportNothing();
  }

  private void probe(Path directory) {
    Watched watched = directories.get(directory);
    if (watched != null && !probes.isRunning(directory)) {
      Stages.runAfter(probes.start(directory), () -> onProbed(watched));
    }
    if (directories.values().stream().allMatch(it -> it.stall().ms() == 0)) {
      stallCheckedNs = nowNs();
      stallChecks.runIn(STALL_CHECK_MS);
    }
  }

  private void onProbed(Watched it) {
    if (!partitions.faults().isHung(it.path()) && !controller.isDeaf()) {
      changeStall(it, DiskStall::end);
    }
  }

  private void changeStall(Watched it, Consumer<DiskStall> change) {
    Optional<Remainder> before = it.stall().remainder();
    boolean hadLasted = it.stall().hasLasted();
    change.accept(it.stall());
    if (!before.equals(it.stall().remainder()) || hadLasted != it.stall().hasLasted()) {
      changes++;
      listener.run();
    }
  }

  /** Counts only the time in which this process ran: a pause is no stall of the disk. */
  private void checkStalls() {
    long passedMs = NANOSECONDS.toMillis(nowNs() - stallCheckedNs);
    stallCheckedNs = nowNs();
    long longestMs = 0;
    for (Watched it : directories.values()) {
      boolean isHung = partitions.faults().isHung(it.path());
      long ms = Math.clamp(passedMs, 1, 2 * STALL_CHECK_MS);
      if (isHung || probes.isRunning(it.path()) || controller.isDeaf()) {
        changeStall(it, stall -> stall.extend(ms, isHung));
      } else if (it.stall().ms() > 0) {
        changeStall(it, DiskStall::end);
      }
      longestMs = Math.max(longestMs, it.stall().ms());
    }
    if (longestMs > 0) {
      stallChecks.runIn(STALL_CHECK_MS);
    }
    if (longestMs > 2 * STALL_CHECK_MS
        && NANOSECONDS.toMillis(nowNs() - stallAskedNs) >= STALL_ASK_MS) {
      stallAskedNs = nowNs();
      askPeers(Integer.MAX_VALUE);
      checks.runWithin(CHECK_MS);
    }
  }

  private void onPeerNews() {
    if (isAnyAvoided()
        || directories.values().stream().anyMatch(it -> it.stall().remainder().isPresent())) {
      changes++;
      listener.run();
    }
  }

  private void check() {
    directories.values().stream().filter(it -> suspects.contains(it.path())).forEach(this::check);
    if (suspects.isEmpty()) {
      peers.clear();
      return;
    }
    checks.runWithin(CHECK_MS);
    boolean isSevere =
        directories.values().stream()
            .anyMatch(
                it -> it.speed().isAvoided() || InSyncChanges.isSlow(probes.syncMs(it.path())));
    askPeers(isSevere ? Integer.MAX_VALUE : SAMPLE);
  }

  /** Begins behind this broker's id, so that the brokers' samples differ. */
  private void askPeers(int count) {
    int self = config.nodeId();
    controller.image().brokers().values().stream()
        .filter(it -> it.id() != self && it.isInService())
        .map(BrokerRegistration::id)
        .sorted(Comparator.<Integer, Boolean>comparing(id -> id < self).thenComparing(id -> id))
        .limit(count)
        .forEach(peers::ask);
  }

  private void check(Watched it) {
    if (probes.isFirstSlowOne(it.path())) {
      probe(it.path()); // one stall does not make a disk slow
      return;
    }
    boolean wasAvoided = it.speed().isAvoided();
    long syncMs = probes.syncMs(it.path());
    boolean isOwnQueue =
        !it.speed().isSlow()
            && bytesPerSecond(it.path(), InSyncChanges.isSlow(syncMs) ? CATCHING_UP : OWN_WORK)
                > CATCH_UP_BYTES_PER_SECOND;
    boolean isUsable = logDirWatch.isUsable(it.path());
    it.speed().add(isUsable && !isOwnQueue ? syncMs : 0, peers.usualMs(), nowNs());
    changes += wasAvoided || it.speed().isAvoided() ? 1 : 0;
    if (it.speed().isInDoubt() || it.stall().ms() > 0) {
      probe(it.path());
    } else {
      suspects.remove(it.path());
      restsUntilNs.put(it.path(), nowNs() + MILLISECONDS.toNanos(REST_MS));
    }
  }

  /** Work that a broker does alone fills even a healthy volume, while its peers' are quiet. */
  private double bytesPerSecond(Path directory, Set<DiskUse> work) {
    Map<DiskUse, DiskLoad.Traffic> uses =
        home.disk().of(directory).scheduler(home.clock()).load().perSecond();
    return work.stream()
        .filter(uses::containsKey)
        .map(uses::get)
        .mapToDouble(DiskLoad.Traffic::bytes)
        .sum();
  }

  /**
   * Sets the listener, which is told at once when a stall may change the result of {@link #judge}.
   */
  void tell(Runnable newListener) {
    listener = newListener;
  }

  /**
   * Returns a counter that increases whenever the result of {@link #judge} may change for the same
   * image.
   */
  long changes() {
    return changes;
  }

  /**
   * What is to become of a replica.
   *
   * @param remainder what must remain of the ISR if it leaves
   */
  record Judgement(EarlyVerdict verdict, Remainder remainder) {
    static final Judgement STAY = new Judgement(EarlyVerdict.STAY, Remainder.TWO);
  }

  /**
   * Judges the local replica in a directory, and has a leader begin its hand-over. A stall that
   * makes a replica leave counts against the disk.
   */
  Judgement judge(Path directory, ClusterImage image, TopicImage topic, int number) {
    Watched own = directories.get(directory);
    if (own == null || !(own.speed().isAvoided() || own.stall().remainder().isPresent())) {
      return Judgement.STAY;
    }
    PartitionImage partition = topic.partitions().get(number);
    ReplicaSet replicas = partition.replicaSet();
    int self = config.nodeId();
    List<Integer> others = replicas.isr().stream().filter(it -> it != self).toList();
    // Such a peer is stopping, or runs Kafka, whose leaders add a suspended replica back at once.
    if (!own.stall().isHung()
        && others.stream().anyMatch(it -> peers.syncsOf(it, replicas.directoryOf(it)) == null)) {
      return Judgement.STAY;
    }

    List<Integer> faster = others.stream().filter(it -> isFaster(it, replicas, own)).toList();
    Remainder remainder = own.stall().remainder().orElse(Remainder.TWO);
    EarlyVerdict verdict =
        EarlyVerdict.onDisk(
            remainder,
            own.stall().hasLasted() || own.speed().isSlow(),
            partition.leader() == self,
            others.size(),
            faster.size(),
            new Elections(config, image)
                .canSpare(topic, number, self, faster::contains, remainder));
    if (verdict != EarlyVerdict.STAY && own.stall().remainder().isPresent()) {
      own.speed().onStall(own.stall().ms(), nowNs());
      if (directory.equals(Path.of(config.storage().metadataLogDir())) || controller.isDeaf()) {
        controller.onDiskStalled();
      }
    }
    if (verdict == EarlyVerdict.HAND_OVER) {
      partitions.handOver(
          new TopicPartition(topic.name(), number),
          IsrChangeReason.DISK,
          remainder == Remainder.TWO);
    }
    return new Judgement(verdict, remainder);
  }

  /** The controller has accepted that a replica leaves. If it led, its disk counts as failed. */
  void onLeft(TopicPartition partition, int leaderEpoch) {
    partitions.onDeposed(partition, leaderEpoch);
  }

  private boolean isFaster(int peer, ReplicaSet replicas, Watched own) {
    Uuid directory = replicas.directoryOf(peer);
    RecentSyncs syncs = peers.syncsOf(peer, directory);
    boolean isOut = replicas.isOffline(config.nodeId());
    if (syncs == null) {
      return peers.responds(peer);
    }
    if (own.stall().remainder().isPresent()
        && (peers.isCalm(peer, directory)
            || (own.stall().ms() >= SAMPLED_STALL_MS
                && peers.responds(peer)
                && !InSyncChanges.isSlow(syncs.slowestMs())))
        && bytesPerSecond(own.path(), CATCHING_UP) <= BURST_BYTES_PER_SECOND) {
      return true;
    }
    return (own.speed().isSlow() || (isOut && own.speed().isAvoided()))
        && (isOut || peers.responds(peer))
        && own.speed().isFarSlowerThan(syncs, isOut);
  }

  public void close() {
    tasks.close();
    peers.clear();
    probes.close();
  }
}
