package io.barnabas.simulator.cluster;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.simulated.SeededRandomness;
import io.barnabas.environment.simulated.SimulatedWorld;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Simulation.Outcome;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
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
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one seed of the mixed simulation. */
final class MixedRun {
  private static final Logger LOG = LoggerFactory.getLogger(MixedRun.class);
  private static final long MS = 1_000_000;
  private static final long LIMIT_NS = 30_000 * MS;
  private static final long REST_NS = 700 * MS;
  private static final long SCRUB_PASS_NS = 1_000 * MS;
  private static final long WINDOW_NS = 500 * MS;
  private static final int MAX_EVENTS_IN_WINDOW = 40_000;
  private static final List<String> TOPIC_BY_KEY_TYPE =
      List.of(InternalTopics.OFFSETS, InternalTopics.TRANSACTIONS, InternalTopics.SHARE_STATE);

  private final Mix mix;
  private final SimulatedWorld world;
  private final Watch watch = new Watch();
  private final Patience patience;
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
    cluster = new SimulatedCluster(world, watch, mix.shape(), Flaws.NONE, mix.settings());
    chance = world.randomness().fork();
    clients = new ClusterClients(world, watch);
    quorum = new QuorumWitness(clients, cluster);
    keyed = new KeyedWorkload(world, watch, cluster);
  }

  Outcome run() {
    LOG.info("{}", mix);
    requireNoLivelock(0);
    try {
      startCluster();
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

  /** A retry without a back-off must fail its seed, not just make it slow. */
  private void requireNoLivelock(long eventsBefore) {
    long events = world.trace().count();
    if (events - eventsBefore > MAX_EVENTS_IN_WINDOW) {
      throw new Violation(
          "Livelock: %d events in %d ms".formatted(events - eventsBefore, WINDOW_NS / MS));
    }
    clients.later(WINDOW_NS, () -> requireNoLivelock(events));
  }

  private void startCluster() {
    cluster.nodes().forEach(ClusterNode::start);
    patience.resolve(this::unhealthy);
    quorum.start(500 * MS);
    List<String> names =
        Stream.concat(
                mix.topics().stream().map(CreatableTopic::name), mix.internalTopics().stream())
            .toList();
    Predicate<ClusterImage> hasTopics =
        image -> names.stream().allMatch(name -> image.topics().find(name) != null);
    createTopics(hasTopics);
    patience.poll(
        () -> cluster.nodes().stream().allMatch(node -> node.knows(hasTopics)),
        () -> "The topics are not created");
    for (String name : names) {
      TopicImage topic = cluster.topic(name);
      for (int index = 0; index < topic.partitions().size(); index++) {
        partitions.add(SimulatedPartition.of(cluster, topic, index));
      }
    }
  }

  /** Asks until they are there: a broker may be fenced for a moment. */
  private void createTopics(Predicate<ClusterImage> hasTopics) {
    if (hasTopics.test(cluster.image())) {
      return;
    }
    WireClient client = clients.newConnections().to(1);
    for (String topic : mix.internalTopics()) {
      client.ask(
          6,
          new FindCoordinatorRequest()
              .keyType((byte) TOPIC_BY_KEY_TYPE.indexOf(topic))
              .coordinatorKeys(List.of("any:AAAAAAAAAAAAAAAAAAAAAQ:0")),
          Message.class,
          _ -> {},
          () -> {});
    }
    client.ask(
        7,
        new CreateTopicsRequest().topics(mix.topics()),
        Message.class,
        _ -> clients.later(50 * MS, () -> createTopics(hasTopics)),
        () -> {});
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
      workloads.add(new GroupWorkload(world, watch, cluster, cluster.topic(PlainWorkload.TOPIC)));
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
    patience.resolve(this::unhealthy);
    // Unnoticed damage and the next fault would be two bad disks at once.
    boolean isLast = badDisks.size() == mix.diskFaults().size() && mix.accidents().isEmpty();
    if (!isLast || chance.chance(700)) {
      disk.restartIfUnnoticed();
      patience.resolve(this::unhealthy);
    }
    if (disk.needsScrub()) {
      patience.waitFor(() -> false, SCRUB_PASS_NS);
      patience.resolve(this::unhealthy);
    }
    requireGoodReplicasUnharmed();
  }

  private void sufferAndHeal(Accident.Kind kind) {
    pass(200, 1_000);
    patience.poll(this::staysHealthy, () -> unhealthy().orElse("The cluster never comes to rest"));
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
    patience.resolve(this::unhealthy);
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

  private Optional<String> unhealthy() {
    for (ClusterNode node : cluster.nodes()) {
      if (!node.isReady()) {
        return Optional.of(node + " does not start");
      }
      if (!node.knows(
          image -> image.offset() == cluster.image().offset() && cluster.history().isIn(image))) {
        return Optional.of(node + " lacks committed metadata");
      }
    }
    return partitions.stream()
        .filter(partition -> !ClusterRun.isWhole(partition.image()))
        .findFirst()
        .map(partition -> partition + " does not heal: " + partition.image());
  }

  /** Just after an election, a replica in the ISR may have an uncommitted end to truncate. */
  private boolean staysHealthy() {
    List<PartitionImage> before = partitions.stream().map(SimulatedPartition::image).toList();
    patience.waitFor(() -> false, REST_NS);
    return unhealthy().isEmpty()
        && cluster.brokers().stream().noneMatch(this::lacksSegments)
        && before.equals(partitions.stream().map(SimulatedPartition::image).toList());
  }

  /** A replica that lacks only its first segments stays in the ISR until its turn to fetch them. */
  private boolean lacksSegments(ClusterNode node) {
    Set<Path> files = node.volume().fileSizes().keySet();
    return partitions.stream()
        .flatMap(it -> ClusterNode.DIRECTORIES.stream().map(root -> root.resolve(it.toString())))
        .map(folder -> folder.resolve(MissingSegments.FILE_NAME))
        .anyMatch(files::contains);
  }

  private void audit() {
    // A paused controller may still have a reassignment to begin.
    patience.poll(
        () -> cluster.nodes().stream().noneMatch(ClusterNode::isPaused), () -> "A pause lasts");
    patience.poll(quorum::seesAllVote, () -> "A controller has lost its vote");
    patience.poll(
        this::staysHealthy, () -> unhealthy().orElse("The partitions never come to rest"));
    cluster.stopBrokers(patience);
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
    return partition.image().replicas().stream()
        .map(id -> StoredLog.of(partition, cluster.broker(id)))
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
