package io.barnabas.simulator.cluster;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.simulated.SeededRandomness;
import io.barnabas.environment.simulated.SimulatedWorld;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Simulation.Outcome;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.compaction.KeyedWorkload;
import io.barnabas.simulator.group.GroupWorkload;
import io.barnabas.simulator.share.ClusterKnowledge;
import io.barnabas.simulator.share.ShareWorkload;
import io.barnabas.simulator.transaction.TransactionWorkload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one seed of the mixed simulation. */
final class MixedRun {
  private static final Logger LOG = LoggerFactory.getLogger(MixedRun.class);
  private static final long MS = 1_000_000;
  private static final long LIMIT_NS = 30_000 * MS;
  private final Mix mix;
  private final SimulatedWorld world;
  private final Watch watch = new Watch();
  private final Patience patience;
  private final Site site;
  private final SimulatedCluster cluster;
  private final SeededRandomness chance;
  private final ClusterClients clients;
  private final QuorumWitness quorum;
  private final KeyedWorkload keyed;
  private final List<SimulatedPartition> partitions = new ArrayList<>();
  private final List<BadDisk> badDisks = new ArrayList<>();
  private final List<Accident> accidents = new ArrayList<>();
  private @Nullable ShareWorkload shares;
  private @Nullable TieredWorkload tiered;

  MixedRun(long seed, Mix mix) {
    this.mix = mix;
    world = new SimulatedWorld(seed);
    patience = new Patience(world, watch, LIMIT_NS);
    site = new Site(world, watch, patience, mix);
    cluster = site.cluster();
    chance = world.randomness().fork();
    clients = site.newClients();
    quorum = site.quorum();
    keyed = new KeyedWorkload(world, watch, cluster);
  }

  Outcome run() {

    try {
      site.start(mix.topics(), mix.internalTopics());
      partitions.addAll(site.partitions());
      List<ClusterWorkload> workloads = workloads();
      workloads.forEach(ClusterWorkload::start);
      mix.diskFaults().forEach(this::sufferAndHeal);
      mix.accidents().forEach(this::sufferAndHeal);
      workloads.forEach(ClusterWorkload::calm);
      workloads.forEach(workload -> workload.finish(patience));
      audit();
    } catch (RuntimeException | AssertionError e) {
      Violation violation =
          new Violation(
              "%s at %d ms: %s"
                  .formatted(
                      faults(), world.nowNs() / MS, e instanceof Violation ? e.getMessage() : e));
      violation.initCause(e);
      throw violation;
    }
    return new Outcome(
        world.trace().hash(),
        "%s, %s, %d ms, %d events"
            .formatted(mix.features(), faults(), world.nowNs() / MS, world.trace().count()));
  }

  /** Those that have begun. */
  private List<?> faults() {
    return Stream.concat(badDisks.stream(), mix.accidents().stream().limit(accidents.size()))
        .toList();
  }

  private List<ClusterWorkload> workloads() {
    List<ClusterWorkload> workloads = new ArrayList<>();
    workloads.add(new PlainWorkload(clients, plainPartitions(), mix.has(Feature.RETENTION)));
    if (mix.has(Feature.COMPACTION)) {
      workloads.add(keyed);
    }
    if (mix.has(Feature.TRANSACTIONS)) {
      workloads.add(new TransactionWorkload(world, watch, cluster, mix.has(Feature.STALE_MARKERS)));
    }
    if (mix.has(Feature.GROUPS)) {
      workloads.add(
          new GroupWorkload(world, watch, cluster, cluster.topic(PlainWorkload.TOPIC), "group"));
    }
    if (mix.has(Feature.SHARES)) {
      var knowledge =
          new ClusterKnowledge(
              cluster.brokers().stream().map(ClusterNode::id).toList(),
              cluster::image,
              (id, fact) -> cluster.broker(id).knows(fact));
      shares =
          new ShareWorkload(
              world,
              watch,
              cluster,
              knowledge,
              mix.topics().stream().map(CreatableTopic::name).toList());
      workloads.add(shares);
    }
    if (mix.tiering().isOn()) {
      tiered = new TieredWorkload(cluster, clients, watch, mix.tiering(), partitions);
      tiered.awaitMetadata(patience);
      workloads.add(tiered);
    }
    return workloads;
  }

  private List<SimulatedPartition> plainPartitions() {
    return partitions.subList(0, PlainWorkload.PARTITIONS);
  }

  private void sufferAndHeal(BadDisk.Kind kind) {
    Troubles troubles = new Troubles(world, cluster, quorum, mix.troubles());
    Administrator administrator = new Administrator(clients, partitions, cluster);
    BadDisk disk = new BadDisk(world, cluster, kind);
    pass(200, 1_000);
    troubles.start();
    if (mix.has(Feature.REASSIGNMENT)) {
      administrator.start();
    }
    pass(200, 1_500);
    badDisks.add(disk);
    disk.start(mix.dataDirectory());
    pass(500, 1_500);
    administrator.end();
    if (mix.troubles().isEmpty()) {
      requireHandOver(disk);
    }
    disk.end();
    troubles.end();
    site.awaitHealth();
    // Unnoticed damage and the next fault would be two bad disks at once.
    boolean isLast = badDisks.size() == mix.diskFaults().size() && mix.accidents().isEmpty();
    if (!isLast || chance.chance(700)) {
      disk.restartIfUnnoticed();
      site.awaitHealth();
    }
    site.awaitScrub(disk);
    requireGoodReplicasUnharmed();
  }

  private void sufferAndHeal(Accident.Kind kind) {
    pass(200, 1_000);
    site.awaitRest();
    LOG.info("{}", kind);
    Accident accident = kind.create();
    accidents.add(accident);
    accident.happen(
        new Accident.Scene(
            world,
            cluster,
            quorum,
            patience,
            chance,
            mix.dataDirectory(),
            plainPartitions(),
            Optional.ofNullable(tiered)));
    LOG.info("End of {}", kind);
    new Troubles(world, cluster, quorum).end();
    site.awaitHealth();
    requireGoodReplicasUnharmed();
  }

  private void requireHandOver(BadDisk disk) {
    for (SimulatedPartition partition : plainPartitions()) {
      patience.poll(
          () -> !disk.blocks(partition.image()),
          () -> partition + " is not handed over: " + partition.image());
    }
  }

  /** Self-repair would otherwise hide a defect that corrupts logs. */
  private void requireGoodReplicasUnharmed() {
    for (ClusterNode node : cluster.brokers()) {
      if (badDisks.stream().noneMatch(disk -> disk.excuses(node))
          && accidents.stream().noneMatch(accident -> accident.excuses(node))) {
        for (Path file : node.volume().fileSizes().keySet()) {
          if (file.toString().contains(".corrupt") || file.toString().contains(".diverged")) {
            throw new Violation("%s has a good disk, and has quarantined %s".formatted(node, file));
          }
        }
      }
    }
  }

  private void pass(int minMs, int maxMs) {
    patience.waitFor(() -> false, (minMs + chance.nextInt(maxMs - minMs)) * MS);
  }

  private void audit() {
    site.stop();
    requireGoodReplicasUnharmed();
    // Replicas prune the share state at their own pace, so their latest keys differ.
    partitions.stream()
        .filter(it -> !it.topic().equals(InternalTopics.SHARE_STATE))
        .forEach(this::audit);
    if (shares != null) {
      shares.requireNothingLost();
    }
    if (tiered != null) {
      tiered
          .copy()
          .ifPresent(
              copy ->
                  new RestoreRun(chance.nextLong(), mix).run(copy, it -> logsOf(it).getFirst()));
    }
  }

  private List<StoredLog> logsOf(SimulatedPartition partition) {
    return site.logsOf(partition).stream()
        .map(log -> tiered == null ? log : tiered.witnessOf(partition).complete(log))
        .toList();
  }

  private void audit(SimulatedPartition partition) {
    List<StoredLog> logs = logsOf(partition);
    // Coordinators write on timers, also while their brokers shut down one after the other.
    long endOffset =
        InternalTopics.contains(partition.topic())
            ? logs.stream().mapToLong(StoredLog::endOffset).min().orElseThrow()
            : Long.MAX_VALUE;
    for (StoredLog log : logs) {
      log.requireSameAs(logs.getFirst(), endOffset);
      switch (partition.topic()) {
        case PlainWorkload.TOPIC -> PlainWorkload.audit(partition, log);
        case KeyedWorkload.TOPIC -> keyed.audit(log.batches());
        default -> {}
      }
      if (shares != null) {
        shares.audit(
            partition.topic(),
            partition.index(),
            log.batches(),
            partition.history().deletedBelow());
      }
    }
  }
}
