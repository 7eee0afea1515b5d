package io.barnabas.broker.member;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.cluster.AlteredPartitions;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.cluster.Heartbeats;
import io.barnabas.broker.cluster.IsrProposals;
import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.cluster.NodeTransports;
import io.barnabas.broker.cluster.PublishedImage;
import io.barnabas.broker.cluster.StoppedPeers;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.feature.NodeFeatures;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.peer.PeerAddresses;
import io.barnabas.broker.rewind.CoordinatorRewinds;
import io.barnabas.broker.space.DiskOutlooks;
import io.barnabas.broker.space.NodeSizeLimit;
import io.barnabas.broker.storage.AbsentDirectories;
import io.barnabas.broker.storage.DirectoryReports;
import io.barnabas.broker.storage.GivenPartitions;
import io.barnabas.broker.storage.LogDirMoves;
import io.barnabas.broker.storage.LogDirWatch;
import io.barnabas.broker.storage.LogDirs;
import io.barnabas.broker.storage.NodeFolders;
import io.barnabas.broker.storage.SlowDisks;
import io.barnabas.broker.storage.StrayLogs;
import io.barnabas.broker.takeover.KafkaTakeover;
import io.barnabas.broker.takeover.SchemasClaimRelease;
import io.barnabas.broker.takeover.TieredTopics;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.StorageConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.session.BrokerProbe;
import io.barnabas.metadata.store.LocalMetadataStore;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.QuorumMember;
import io.barnabas.replication.InSyncChanges;
import io.barnabas.zookeeper.ZooKeeperStore;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node as part of its cluster: its log directories, the controller, and the partitions that
 * the cluster's image gives it. To be used on its home shard, the first one.
 */
public final class ClusterMember {
  private static final Logger log = LoggerFactory.getLogger(ClusterMember.class);

  /** After this a controller counts as lost. Not the session timeout, which may be minutes. */
  public static final long MAX_SILENCE_MS = 6_000;

  private static final int MISSED_HEARTBEATS = 2;

  private final BrokerConfig config;
  private final Shard home;
  private final LogDirs logDirs;
  private final ControllerLink controller;
  private final ControllerClient client;
  private final Heartbeats heartbeats;
  private final Leaderships leaderships;
  private final LocalPartitions local;
  private final NodeFeatures features = new NodeFeatures();
  private final DirectoryReports directories;
  private final SlowDisks slowDisks;
  private final AbsentDirectories absent;
  private final IsrProposals proposals;

  /** The way by which other nodes reach this one's controller. */
  public interface Door {
    /** Where they reach it, not looked up yet. */
    InetSocketAddress address();

    /** Completes when it is open. */
    CompletionStage<Void> open(ActiveController controller);

    /** Fails if nodes of an existing cluster call here, before this one founds another. */
    default CompletionStage<Void> requireNoCallers() {
      return Stages.done();
    }

    /** Fails a wait for other nodes once this node's start is abandoned. */
    default <T> CompletionStage<T> unlessAbandoned(CompletionStage<T> wait) {
      return wait;
    }

    /** As {@link #unlessAbandoned}, for a wait that lasts until the controllers are up. */
    default <T> CompletionStage<T> awaitController(CompletionStage<T> wait) {
      return wait;
    }

    /** Lets whoever starts the node know that a restart would only repeat this work. */
    default <T> CompletionStage<T> awaitRecovery(CompletionStage<T> recovery) {
      return recovery;
    }
  }

  private ClusterMember(
      BrokerConfig config,
      List<? extends Shard> shards,
      NodeTransports network,
      LogDirs logDirs,
      InetSocketAddress address) {
    this.config = config;
    this.home = shards.getFirst();
    this.logDirs = logDirs;
    this.controller = controller(config, home, network, logDirs, address);
    BrokerProbe probe = new BrokerProbe(home, network.toBrokers(), config.interBrokerListener());
    this.leaderships = new Leaderships(config, this);
    this.heartbeats = new Heartbeats(home, controller, config, leaderships);
    this.client = new ControllerClient(home, controller);
    this.proposals = new IsrProposals(home, config.nodeId(), heartbeats, client);
    OtherBrokers others =
        new OtherBrokers(config, List.of(home), network.toBrokers(), () -> image().get());
    StoppedPeers peers = new StoppedPeers(home, heartbeats, () -> image().get(), probe, others);
    InSyncChanges inSyncChanges =
        new AlteredPartitions(config, proposals, heartbeats, peers, client, this::slowDisks);
    this.local =
        new LocalPartitions(
            config,
            shards,
            network.toBrokers(),
            logDirs,
            inSyncChanges,
            _ -> heartbeats.epoch(),
            this::onFetcherNews);
    this.absent =
        new AbsentDirectories(
            home,
            logDirs,
            () -> new GivenPartitions(controller.image(), config.nodeId()),
            new OtherBrokers(config, List.of(home), network.toBrokers(), local.image()));
    this.directories =
        new DirectoryReports(
            home, config, controller, logDirs, local.logDirWatch(), local.partitions().faults());
    this.slowDisks =
        new SlowDisks(
            config,
            home,
            network.toBrokers(),
            logDirs,
            local.logDirWatch(),
            local.partitions(),
            controller);
    directories.include(slowDisks);
  }

  /** The controller waits for the followers' word before it takes a leader for dead. Any shard. */
  private void onFetcherNews(int leader, boolean isReachable) {
    home.execute(
        () -> {
          leaderships.onFetcherNews(leader, isReachable);
          if (!isReachable) {
            heartbeats.onNews();
          }
        });
  }

  private static ControllerLink controller(
      BrokerConfig config,
      Shard home,
      NodeTransports network,
      LogDirs logDirs,
      InetSocketAddress address) {
    if (!config.cluster().isAlone()) {
      return ActiveController.of(config, home, network, logDirs, address);
    }
    Path metadataDir = Path.of(config.storage().metadataLogDir());
    return new Controller(
        home,
        new LocalMetadataStore(home, metadataDir, config.nodeId()),
        config,
        logDirs.clusterId(),
        network.plugins().policy());
  }

  /**
   * Opens the log directories, loads the cluster's metadata and begins to host the partitions.
   * Fails with an exception whose message is for the operator where the directories or the metadata
   * can't be used.
   *
   * @param door opened for a quorum's controller before it looks for the others
   */
  public static CompletionStage<ClusterMember> start(
      BrokerConfig config, List<? extends Shard> shards, NodeTransports network, Door door) {
    return start(config, shards, network, door, NodeFeatures.assembled());
  }

  /** Starts the member with the given features in place of those of the assembly. */
  public static CompletionStage<ClusterMember> start(
      BrokerConfig config,
      List<? extends Shard> shards,
      NodeTransports network,
      Door door,
      List<NodeFeature.Factory> factories) {
    Shard home = shards.getFirst();
    int version =
        config.cluster().zooKeeper().isPresent()
            ? MetaProperties.WITH_ZOOKEEPER
            : MetaProperties.WITH_LOG;
    return door.awaitController(ExistingCluster.idOf(config, home, network.toControllers(), door))
        .thenCompose(
            cluster ->
                door.awaitRecovery(
                    LogDirs.open(
                        home,
                        folders(config, door),
                        journalTerms(config.storage()),
                        cluster,
                        version)))
        .thenCompose(logDirs -> logDirs.withMetadataDir(home, config.storage().metadataLogDir()))
        .thenApply(logDirs -> new ClusterMember(config, shards, network, logDirs, door.address()))
        .thenCompose(
            member ->
                Stages.attempt(() -> member.load(door, factories, network))
                    .thenApply(_ -> member)
                    .exceptionallyCompose(recovery(member::giveBack)));
  }

  private static NodeFolders folders(BrokerConfig config, Door door) {
    ClusterConfig cluster = config.cluster();
    return new NodeFolders(
        config.nodeId(),
        config.storage().logDirs().stream().map(Path::of).toList(),
        Optional.of(Path.of(config.storage().metadataLogDir()))
            .filter(_ -> cluster.zooKeeper().isEmpty()),
        cluster.isController(),
        cluster.zooKeeper().isPresent()
            || (cluster.isQuorum()
                && (!cluster.isController()
                    || !QuorumMember.othersThan(door.address(), cluster.controllers()).isEmpty())));
  }

  /** A start that fails before any log is open leaves the directories as they were. */
  private CompletionStage<ClusterMember> giveBack(Throwable failure) {
    features.close();
    return controller
        .close()
        .exceptionally(recovery(ClusterMember::warn))
        .thenCompose(_ -> logDirs.giveBack())
        .thenCompose(_ -> CompletableFuture.failedStage(failure));
  }

  private CompletionStage<Void> load(
      Door door, List<NodeFeature.Factory> factories, NodeTransports network) {
    var node =
        new NodeServices(
            home,
            network,
            controller,
            client,
            image(),
            partitions(),
            logDirWatch(),
            local::fetchersOn);
    features.add(new CoordinatorRewinds(config, node));
    features.add(new SchemasClaimRelease(node));
    features.add(new DiskOutlooks(config.storage(), node));
    features.add(new NodeSizeLimit(config, node));
    features.create(factories, config, node);
    return KafkaTakeover.of(home, logDirs, config)
        .thenCompose(_ -> openDoor(door))
        .thenCompose(_ -> door.awaitController(controller.open()))
        .thenApply(loaded -> TieredTopics.requireReadable(loaded, config))
        .thenCompose(_ -> door.unlessAbandoned(requireNoOlderNode()))
        .thenCompose(_ -> door.unlessAbandoned(features.checkStart(controller.image())))
        .thenCompose(_ -> absent.settle())
        .thenCompose(_ -> strays(controller.image()).clear())
        .thenCompose(
            _ -> logDirs.losses().assess(controller.image().brokers().get(config.nodeId())))
        .thenCompose(
            _ ->
                config.cluster().isAlone()
                    ? CompletableFuture.completedStage(null)
                    : logDirs.backUpOwners())
        .thenCompose(_ -> beginEpochs())
        .thenCompose(_ -> clearWhatWentMeanwhile())
        .thenAccept(_ -> host(network));
  }

  private CompletionStage<Void> requireNoOlderNode() {
    return controller instanceof ActiveController cluster
        ? cluster.olderNodes().keepOut()
        : Stages.done();
  }

  /** Cordons come first, since the same image may bring new partitions. */
  private void host(NodeTransports network) {
    new Cordons(config, logDirs, heartbeats).follow(controller);
    new PeerAddresses(config, network.toBrokers()).follow(controller);
    controller.addListener((_, _, _) -> client.referrals().expire());
    controller.addListener(local.host(controller.image(), features));
    controller.addListener((_, after, delta) -> leaderships.onImage(after, delta));
  }

  private StrayLogs strays(ClusterImage image) {
    return new StrayLogs(home, logDirs, new GivenPartitions(image, config.nodeId()));
  }

  /** What was given to others while logs were cleared would stay, for nobody hosts it. */
  private CompletionStage<Void> clearWhatWentMeanwhile() {
    StrayLogs strays = strays(controller.image());
    return strays.hasAny()
        ? strays.clear().thenCompose(_ -> clearWhatWentMeanwhile())
        : CompletableFuture.completedStage(null);
  }

  private CompletionStage<Void> openDoor(Door door) {
    return controller instanceof ActiveController quorum && config.cluster().isController()
        ? door.open(quorum)
        : CompletableFuture.completedStage(null);
  }

  /**
   * Logs that were all closed in order have lost nothing of which consumers would have to hear,
   * unless one is gone, or is refilled from the bucket.
   */
  private CompletionStage<Long> beginEpochs() {
    return controller instanceof Controller own
            && (!logDirs.wasCleanShutdown()
                || config.objectStore().isPresent()
                || !new GivenPartitions(controller.image(), config.nodeId()).areAllIn(logDirs))
        ? own.beginEpochs()
        : CompletableFuture.completedStage(0L);
  }

  private static JournalTerms journalTerms(StorageConfig storage) {
    return new JournalTerms(
        storage.journalFileBytes(), storage.journalFiles(), storage.journalBypassBytes());
  }

  /**
   * Makes this broker known, and open for clients.
   *
   * @param advertised where clients reach it
   * @param onRegistered completes before the broker asks to be unfenced
   */
  public CompletionStage<Void> announce(
      List<Listener> advertised, Supplier<CompletionStage<Void>> onRegistered) {
    Uuid run = Uuid.of(home.randomness().nextUuid());
    BrokerIdentity identity =
        new BrokerIdentity(config, logDirs, controller, features.supportedFeatures());

    return identity
        .register(home, advertised, run)
        .thenCompose(epoch -> onRegistered.get().thenApply(_ -> epoch))
        .thenCompose(
            epoch -> {
              if (!config.cluster().isAlone()) {
                directories.start(epoch, () -> identity.describe(advertised, run));
              }
              return heartbeats.start(epoch, directories::failed);
            })
        .thenRun(() -> absent.start(local.new LateDirectories()))
        .thenRun(features::start)
        .thenRun(identity::warnOfSharedAddress)
        .thenCompose(_ -> showInZooKeeper());
  }

  private CompletionStage<Void> showInZooKeeper() {
    return controller instanceof ActiveController active
            && active.store() instanceof ZooKeeperStore store
        ? store.announce(Objects.requireNonNull(controller.image().brokers().get(config.nodeId())))
        : CompletableFuture.completedStage(null);
  }

  /** Hands over what this broker leads, before it closes; completes when others lead it. */
  public CompletionStage<Void> leave() {
    if (!config.cluster().isAlone()) {
      logDirs.losses().beginShutdown(heartbeats.epoch());
    }
    return features.leave(() -> heartbeats.leave(leaderships::prepareStop));
  }

  /** Whether no controller has accepted one for {@code broker.session.timeout.ms}. */
  public boolean areHeartbeatsOverdue() {
    return heartbeats.silenceMs() > config.cluster().sessionTimeoutMs();
  }

  /** Whether no controller has answered this broker's last few heartbeats. Any thread. */
  public boolean isControllerSilent() {
    long missedMs = (long) MISSED_HEARTBEATS * config.cluster().heartbeatIntervalMs();
    long limitMs = Math.max(MAX_SILENCE_MS, missedMs);
    return heartbeats.unansweredMs() > Math.min(limitMs, config.cluster().sessionTimeoutMs());
  }

  /** How many AlterPartition requests have failed. Any thread. */
  public long failedIsrUpdates() {
    return proposals.failures();
  }

  public NodeFeatures features() {
    return features;
  }

  public Shard home() {
    return home;
  }

  public LogDirMoves logDirMoves() {
    return local.logDirMoves();
  }

  public SlowDisks slowDisks() {
    return slowDisks;
  }

  public LogDirWatch logDirWatch() {
    return local.logDirWatch();
  }

  public ControllerClient controllerClient() {
    return client;
  }

  public ControllerLink controller() {
    return controller;
  }

  /** The way to the leader of the controllers; none where they are no quorum. */
  public Optional<ActiveController> quorum() {
    return controller instanceof ActiveController quorum && config.cluster().isQuorum()
        ? Optional.of(quorum)
        : Optional.empty();
  }

  public Partitions partitions() {
    return local.partitions();
  }

  public PublishedImage image() {
    return local.image();
  }

  /**
   * Closes everything and says so in the log directories whose logs were all closed in order, so
   * that the next start need not recover them. What fails on the way is logged, and keeps nothing
   * else from being closed.
   */
  public CompletionStage<Void> stop() {
    features.stop();
    heartbeats.end();
    directories.close();
    slowDisks.close();
    return absent.close().thenCompose(_ -> closeDirectories());
  }

  /** None waits for another, so a process that is killed over a hung disk leaves the rest clean. */
  private CompletionStage<Void> closeDirectories() {
    Path metadataDir = Path.of(config.storage().metadataLogDir());
    CompletableFuture<Void> firstClosed = new CompletableFuture<>();
    CompletionStage<Void> metadata =
        firstClosed
            .thenCompose(_ -> controller.close())
            .exceptionally(recovery(ClusterMember::warn));
    List<CompletionStage<?>> closes = new ArrayList<>();
    List<CompletionStage<?>> ends = new ArrayList<>(List.of(metadata));
    for (LogDirectory directory : logDirs.directories()) {
      CompletionStage<Boolean> logs =
          local.close(List.of(directory.path())).thenApply(inOrder -> inOrder.test(directory));
      closes.add(logs);
      Stages.runAfter(logs, () -> firstClosed.complete(null));
      // A directory's lock also guards the metadata log in it.
      ends.add(
          (directory.path().equals(metadataDir) ? metadata.thenCompose(_ -> logs) : logs)
              .thenCompose(isInOrder -> logDirs.release(directory, isInOrder)));
    }
    Stages.runAfter(Stages.all(closes), features::close);
    return Stages.all(ends);
  }

  private static @Nullable Void warn(Throwable failure) {
    log.warn("Clean shutdown failed: {}", failure.toString());
    return null;
  }
}
