package io.barnabas.broker.cluster;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.storage.LogDirs;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.controller.ImageListener;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.session.BrokerProbe;
import io.barnabas.metadata.session.BrokerSessions;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.metadata.store.SharedStore;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.NodeIdentity;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.AllocateProducerIdsRequest;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.AssignReplicasToDirsRequest;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.EnvelopeResponse;
import io.barnabas.quorum.QuorumMember;
import io.barnabas.quorum.QuorumStore;
import io.barnabas.zookeeper.Candidate;
import io.barnabas.zookeeper.ZooKeeperStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches the active controller of several nodes, in this process or in another. While one leader
 * gives way to the next, commands wait. To be used on the home shard.
 */
public final class ActiveController implements ControllerLink {
  private static final Logger log = LoggerFactory.getLogger(ActiveController.class);

  /** As long as clients wait by default. */
  private static final long PATIENCE_MS = 30_000;

  private static final String METADATA_FOLDER = "__cluster_metadata-0";

  /** An election takes less. */
  private static final long FIRST_WORD_MS = 5_000;

  private static final Backoff RETRY = Backoff.fixed(20);

  private final Shard home;
  private final Tasks tasks;
  private final Transport transport;
  private final Plugins plugins;
  private final BrokerConfig config;
  private final Controller own;
  private final BrokerSessions sessions;
  private final SharedStore store;
  private final OlderNodes olderNodes;

  /** To the active controller. Responses come in order, so each kind has its own connection. */
  private final Map<Traffic, RequestChannel> channels = new EnumMap<>(Traffic.class);

  private @Nullable Followed followed;

  /** The last other node that was the active controller. */
  private record Followed(int node, InetSocketAddress address) {}

  private enum Traffic {
    HEARTBEATS(0),
    /** A broker's own requests, which may be repeated. The controller writes before it responds. */
    REPORTS(500),
    /** Requests of clients, whose result a repetition could change. */
    COMMANDS(PATIENCE_MS),
    /** The response waits for hand-overs, and must not hold up other commands. */
    ELECTIONS(PATIENCE_MS);

    final long waitMs;

    Traffic(long waitMs) {
      this.waitMs = waitMs;
    }

    static Traffic of(Message request) {
      return switch (request) {
        case BrokerHeartbeatRequest _ -> HEARTBEATS;
        case AlterPartitionRequest _,
            AssignReplicasToDirsRequest _,
            AllocateProducerIdsRequest _,
            BrokerRegistrationRequest _ ->
            REPORTS;
        case ElectLeadersRequest _ -> ELECTIONS;
        default -> COMMANDS;
      };
    }
  }

  /**
   * This node's part in a quorum, or in a cluster with ZooKeeper; it begins with {@link #open}.
   *
   * @param address where other nodes reach this node's controller, if it has one
   */
  public static ActiveController of(
      BrokerConfig config,
      Shard home,
      NodeTransports network,
      LogDirs logDirs,
      InetSocketAddress address) {
    SharedStore store = storeOf(config, home, network, logDirs, address);
    Controller own =
        new Controller(home, store, config, logDirs.clusterId(), network.plugins().policy());
    BrokerSessions sessions =
        new BrokerSessions(
            home,
            own,
            config.cluster().sessionTimeoutMs(),
            new BrokerProbe(home, network.toBrokers(), config.interBrokerListener()));
    return new ActiveController(home, network, config, own, sessions, store);
  }

  private static SharedStore storeOf(
      BrokerConfig config,
      Shard home,
      NodeTransports network,
      LogDirs logDirs,
      InetSocketAddress address) {
    if (config.cluster().zooKeeper().isPresent()) {
      return new ZooKeeperStore(
          home,
          network.toControllers(),
          Candidate.of(
              config, logDirs.clusterId(), address.getHostString(), logDirs.directoryIds()));
    }
    return new QuorumStore(
        home,
        network.toControllers(),
        new QuorumMember(
            config.nodeId(),
            logDirs.directoryId(Path.of(config.storage().metadataLogDir())),
            logDirs.clusterId(),
            Path.of(config.storage().metadataLogDir()).resolve(METADATA_FOLDER),
            address,
            config.cluster().quorum()));
  }

  /**
   * @param own this node's part: decides while it leads, and follows else
   */
  private ActiveController(
      Shard home,
      NodeTransports network,
      BrokerConfig config,
      Controller own,
      BrokerSessions sessions,
      SharedStore store) {
    this.home = home;
    this.tasks = new Tasks(home);
    this.transport = network.toControllers();
    this.plugins = network.plugins();
    this.config = config;
    this.own = own;
    this.sessions = sessions;
    this.store = store;
    this.olderNodes = new OlderNodes(this, config, network, tasks);
  }

  /** The shard on which it is to be used. */
  public Shard home() {
    return home;
  }

  public Controller own() {
    return own;
  }

  public BrokerSessions sessions() {
    return sessions;
  }

  /**
   * Up to when a response that has just come shows contact with the quorum. This node's own
   * controller goes on answering for a while after it was cut off.
   */
  long contactNs() {
    return own.isLeading() && own.image().controllers().size() > 1
        ? sessions.followedNs()
        : home.clock().monotonicNs();
  }

  /** To the listeners of controllers. Any shard. */
  public Transport transport() {
    return transport;
  }

  public SharedStore store() {
    return store;
  }

  public OlderNodes olderNodes() {
    return olderNodes;
  }

  /** Where a registered controller of the quorum listens. */
  public Optional<InetSocketAddress> addressOf(int controller) {
    return Stream.ofNullable(image().controllers().get(controller))
        .flatMap(it -> it.endPoints().stream())
        .filter(it -> it.name().equals(config.cluster().quorum().listener()))
        .map(it -> InetSocketAddress.createUnresolved(it.host(), it.port()))
        .findFirst();
  }

  @Override
  public CompletionStage<ClusterImage> open() {
    own.addLeadershipListener(
        isLeading -> {
          if (isLeading) {
            beginSessions();
          } else {
            sessions.end();
          }
        });
    store.onOtherLeader(
        () -> {
          store.leader().ifPresent(address -> followed = new Followed(store.leaderId(), address));
          leaveFormerLeader();
        });
    Task impatience = tasks.timer("controller wait", this::tellThatItWaits).runIn(FIRST_WORD_MS);
    return own.open()
        .whenComplete(
            (image, _) -> {
              impatience.cancel();
              if (image != null && config.cluster().isQuorum() && config.cluster().isController()) {
                sessions.prepare();
              }
            });
  }

  private void beginSessions() {
    sessions.begin(BrokerSessions.NONE);
    if (followed != null) {
      sessions.onPredecessor(
          followed.node(), new BrokerProbe(home, transport).refuses(followed.address()));
      followed = null;
    }
  }

  /**
   * What waits for a leader that has vanished is asked of the next. A heartbeat that went on
   * waiting would cost the broker its session.
   */
  private void leaveFormerLeader() {
    if (channels.values().stream()
        .anyMatch(it -> !store.leader().equals(Optional.of(it.address())))) {
      disconnect();
    }
  }

  private void disconnect() {
    List<RequestChannel> open = List.copyOf(channels.values());
    channels.clear();
    open.forEach(RequestChannel::close);
  }

  private void tellThatItWaits() {
    if (config.cluster().zooKeeper().isPresent()) {
      log.warn(
          "No active controller yet: this broker waits for the one that /controller in ZooKeeper names, or for the end of its session");
      return;
    }
    log.warn(
        "No active controller yet: this node waits for a quorum of the controllers at {}",
        Patience.describe(config.cluster().controllers()));
  }

  @Override
  public ClusterImage image() {
    return own.image();
  }

  @Override
  public void addListener(ImageListener listener) {
    own.addListener(listener);
  }

  /** Also fails with an {@link IOException}; the command may have been carried out then. */
  @Override
  public <R> CompletionStage<R> submit(Command<R> command) {

    return untilAnswered(() -> own.isLeading() ? sessions.submit(command) : handOn(command));
  }

  private <R> CompletionStage<R> handOn(Command<R> command) {
    if (command instanceof Command.Personal<R> personal) {
      Envelope<R> envelope = new Envelope<>(personal);
      return envelope
          .sealed(plugins, home)
          .<EnvelopeResponse>thenCompose(this::ask)
          .thenApply(envelope::open);
    }
    return ask(command.request());
  }

  /** Asks the leader about the quorum, or for another one. Fails as {@link #submit} does. */
  public CompletionStage<Message> askLeader(ApiKey api, Message request, short version) {
    return untilAnswered(
        () ->
            own.isLeading()
                ? store.answer(api, request, version).thenApply(ActiveController::answerOf)
                : ask(request, version));
  }

  /** As Kafka's brokers do, it asks again where an answer was lost. */
  private <R> CompletionStage<R> untilAnswered(Supplier<CompletionStage<R>> question) {
    return tasks
        .retry("controller request", RETRY, PATIENCE_MS, this::retries, question)
        .exceptionallyCompose(recovery(last -> CompletableFuture.failedStage(told(last))));
  }

  private boolean retries(Throwable cause) {
    if (isUnreachable(cause)) {
      store.lookForLeader();
    }
    return isUnreachable(cause);
  }

  @Override
  public void onDiskStalled() {
    store.resign();
  }

  @Override
  public boolean isDeaf() {
    return store.isDeaf();
  }

  private static Throwable told(Throwable last) {
    return last instanceof CancellationException ? new IOException("This node shuts down") : last;
  }

  static boolean isUnreachable(Throwable cause) {
    return cause instanceof NotLeaderException || cause instanceof IOException;
  }

  private <R> CompletionStage<R> ask(Message request) {
    return ask(request, request.highestVersion());
  }

  private <R> CompletionStage<R> ask(Message request, short highestVersion) {
    Optional<InetSocketAddress> address = store.leader();
    if (address.isEmpty()) {
      return CompletableFuture.failedStage(new NotLeaderException(own.epoch(), own.epoch()));
    }
    return channelTo(address.get(), request)
        .ask(request, highestVersion, Message.class, PATIENCE_MS)
        .thenApply(ActiveController::answerOf);
  }

  /** The answer has the type of the request's response, which the compiler can't see. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  private static <R> R answerOf(Message answer) {
    if (LeadersAnswer.isOfNoLeader(answer)) {
      throw new CompletionException(
          new IOException("The other node is no longer the active controller"));
    }
    return (R) answer;
  }

  private RequestChannel channelTo(InetSocketAddress address, Message request) {
    leaveFormerLeader();
    return channels.computeIfAbsent(Traffic.of(request), traffic -> newChannel(address, traffic));
  }

  private RequestChannel newChannel(InetSocketAddress address, Traffic traffic) {
    long maxMs =
        traffic == Traffic.HEARTBEATS ? config.cluster().sessionTimeoutMs() / 2 : PATIENCE_MS;
    return new RequestChannel(
            home,
            transport,
            address,
            ChannelSettings.of(SharedStore.CLIENT_ID),
            () -> new NodeIdentity(own.image().clusterId(), store.leaderId()))
        .reconnectWhenSilent(traffic.waitMs, maxMs, _ -> store.lookForLeader());
  }

  @Override
  public CompletionStage<Void> close() {
    tasks.close();
    sessions.end();
    disconnect();
    return own.close();
  }
}
