package io.barnabas.metadata.session;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.election.BrokerReport;
import io.barnabas.metadata.election.BrokerReports;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BrokerRegistration.Endpoint;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for the heartbeats of brokers in other processes, and fences those that are silent for
 * their whole session, as Kafka does. Only a broker whose process is proven dead is fenced sooner.
 * To be used on the controller's shard.
 */
public final class BrokerSessions {
  private static final Logger log = LoggerFactory.getLogger(BrokerSessions.class);

  /** The id of no broker. */
  public static final int NONE = -1;

  private static final long MS_NS = 1_000_000;
  private static final long TICK_MS = 100;

  /** By Kafka's defaults. A controller does not know the interval that a broker was given. */
  private static final int HEARTBEATS_PER_SESSION = 4;

  private final Shard shard;
  private final Controller controller;
  private final long timeoutMs;
  private final BrokerProbe probe;
  private final BrokerReports reports;
  private final Map<Integer, BrokerSession> sessions = new HashMap<>();
  private final Map<Long, Integer> followers = new HashMap<>();
  private final Map<Integer, Long> heartbeatNs = new HashMap<>();

  /** By broker that is not in service yet, the incarnations that have asked for its id. */
  private final Map<Integer, Set<Uuid>> starting = new HashMap<>();

  private final ReachedBrokers reached;
  private final Witnesses witnesses;
  private Tasks tasks;
  private boolean isTicking;
  private long tickedNs;
  private long followedNs;

  public BrokerSessions(Shard shard, Controller controller, long timeoutMs, BrokerProbe probe) {
    this.shard = shard;
    this.controller = controller;
    this.timeoutMs = timeoutMs;
    this.probe = probe;
    this.reports = controller.reports();
    this.reached = new ReachedBrokers(probe);
    this.witnesses = new Witnesses(controller, probe, this::sessionOf);
    this.tasks = new Tasks(shard);
  }

  /** Learns from now on whose listeners this node reaches, for the time when it is elected. */
  public void prepare() {
    reached.onBrokers(controller.image().brokers());
    controller.addListener((_, after, _) -> reached.onBrokers(after.brokers()));
  }

  /**
   * Gives all that were in service when this controller began to lead a whole session to say
   * something, but those whose process is dead.
   *
   * @param own the broker in this process if it needs no session, else {@link #NONE}
   */
  public void begin(int own) {
    followedNs = shard.clock().monotonicNs();
    for (BrokerRegistration broker : controller.image().brokers().values()) {
      if (!broker.isFenced() && broker.id() != own) {
        CompletionStage<BrokerProbe.Result> probed = probe.probe(broker);
        note(broker, probed);
        if (reached.contains(broker)) {
          fenceIfUnheard(broker, probed);
        }
      }
    }
  }

  /** A listener that worked refuses. The broker still gets the time for one heartbeat. */
  private void fenceIfUnheard(
      BrokerRegistration broker, CompletionStage<BrokerProbe.Result> probed) {
    BrokerSession session = sessionOf(broker);
    long intervalMs = timeoutMs / HEARTBEATS_PER_SESSION;
    Runnable decision =
        () -> {
          if (session.isRefused() && !session.isHeard()) {
            session.onListenerGone();
            fenceIfDead(broker.id(), session);
          }
        };
    tasks.timer("dead broker fencing", () -> Stages.runAfter(probed, decision)).runIn(intervalMs);
  }

  /**
   * Names the active controller before this one. Its broker need not look for the successor.
   *
   * @param isGone whether the address at which this node followed it refuses connections
   */
  public void onPredecessor(int node, CompletionStage<Boolean> isGone) {
    BrokerSession session = sessions.get(node);
    if (session != null) {
      Stages.onSuccess(
          isGone,
          refuses -> {
            if (refuses) {
              session.onListenerGone();
              fenceIfDead(node, session);
            }
          });
    }
  }

  /** Has a command decided; notes what it says of a broker's life. */
  @SuppressWarnings("unchecked")
  public <R> CompletionStage<R> submit(Command<R> command) {
    return switch (command) {
      case Command.RegisterBroker it -> (CompletionStage<R>) register(it.request(), true);
      case Command.BrokerHeartbeat it -> (CompletionStage<R>) heartbeat(it.request());
      default -> controller.submit(command);
    };
  }

  /**
   * Registers a broker, unless another process with its id may be alive. A node that comes back
   * with its directories and addresses waits for no session: after a power cut all come back at
   * once.
   */
  public CompletionStage<BrokerRegistrationResponse> register(BrokerRegistrationRequest request) {
    return register(request, false);
  }

  private CompletionStage<BrokerRegistrationResponse> register(
      BrokerRegistrationRequest request, boolean isOwn) {
    if (!controller.isLeading()) {
      // If it were queued, it could be decided after an election, with no session checked.
      return CompletableFuture.failedStage(new NotLeaderException(NONE, controller.epoch()));
    }
    BrokerRegistration known = controller.image().brokers().get(request.brokerId());
    BrokerSession session = sessions.get(request.brokerId());
    if (known != null && session != null && isTaken(known, session, request, isOwn)) {
      if (isClone(known, session, request)) {
        return CompletableFuture.completedStage(
            new BrokerRegistrationResponse().errorCode(ErrorCode.INVALID_REGISTRATION.code()));
      }
      session.onRejected(request.incarnationId());
    } else if (isOwn || !mayBeLate(request)) {
      return controller.submit(new Command.RegisterBroker(request));
    }
    return CompletableFuture.completedStage(
        new BrokerRegistrationResponse().errorCode(ErrorCode.DUPLICATE_BROKER_REGISTRATION.code()));
  }

  /** The request of a dead process may arrive after its successor's. A live one asks again. */
  private boolean mayBeLate(BrokerRegistrationRequest request) {
    Set<Uuid> asked = starting.computeIfAbsent(request.brokerId(), _ -> new HashSet<>());
    return asked.size() < BrokerSession.MAX_DUPLICATES
        && asked.add(request.incarnationId())
        && asked.size() > 1;
  }

  /** Fencing early moves leaders. It does not hand the id to another node before Kafka would. */
  private boolean isTaken(
      BrokerRegistration known,
      BrokerSession session,
      BrokerRegistrationRequest request,
      boolean isOwn) {
    if (known.incarnationId().equals(request.incarnationId()) || known.epoch() != session.epoch()) {
      return false;
    }
    boolean isReturning = isOwn || isSameNode(known, request);
    if (!known.isFenced() && !session.isDead()) {
      // A clone with the same directories and addresses may be faster than the first probe.
      boolean mayBeAlive = session.isLookingForController() || !(isOwn || session.isProbed());
      return session.isHeard() || mayBeAlive || !isReturning;
    }
    return !known.isInControlledShutdown()
        && session.sinceHeartbeatMs() < timeoutMs
        && (session.isDuplicate(request.incarnationId()) || !(isReturning || session.isDead()));
  }

  /**
   * It runs beside the registered broker, on a copy of its disk, which falls behind from now on.
   */
  private static boolean isClone(
      BrokerRegistration known, BrokerSession session, BrokerRegistrationRequest request) {
    return session.isDuplicate(request.incarnationId())
        && session.isConnected()
        && !Collections.disjoint(request.logDirs(), known.logDirs())
        && !hasSameEndpoints(known, request);
  }

  private static boolean isSameNode(BrokerRegistration known, BrokerRegistrationRequest request) {
    return request.logDirs().containsAll(known.logDirs()) && hasSameEndpoints(known, request);
  }

  /** Whether the request advertises the registration's addresses. */
  public static boolean hasSameEndpoints(
      BrokerRegistration known, BrokerRegistrationRequest request) {
    return request.listeners().stream()
        .map(it -> new Endpoint(it.name(), it.host(), it.port(), it.securityProtocol()))
        .toList()
        .equals(known.endpoints());
  }

  /** Takes a sign of life from the broker in this process. */
  public CompletionStage<BrokerHeartbeatResponse> heartbeat(BrokerHeartbeatRequest request) {
    return heartbeat(request, BrokerSession.IN_PROCESS);
  }

  /** Takes a sign of life. No probe fences the broker while that connection is open. */
  public CompletionStage<BrokerHeartbeatResponse> heartbeat(
      BrokerHeartbeatRequest request, long connection) {
    CompletionStage<BrokerHeartbeatResponse> response =
        controller.submit(new Command.BrokerHeartbeat(request));
    BrokerRegistration broker = controller.image().brokers().get(request.brokerId());
    if (broker == null || broker.epoch() != request.brokerEpoch() || !controller.isLeading()) {
      return response.whenComplete((_, _) -> watch(request.brokerId()));
    }
    BrokerSession session = sessionOf(broker);
    session.onHeartbeat(connection, request.currentMetadataOffset());
    Optional<BrokerReport> report = BrokerReport.in(request);
    report.ifPresent(it -> onReport(broker.id(), it));
    if (session.isDueForProbe()) {
      note(broker, probe.probeOnce(broker));
    }
    heartbeatNs.put(broker.id(), shard.clock().monotonicNs());
    if (!broker.isFenced()) {
      starting.remove(broker.id());
    }
    return response
        .whenComplete((_, _) -> session.onHeartbeatAnswered())
        .thenApply(
            it ->
                it.shouldShutDown(it.shouldShutDown() && mayLeave(broker.id(), session))
                    .unknownTaggedFields(
                        report.stream()
                            .map(_ -> BrokerReport.reply(reports.takeHandOvers(broker.id())))
                            .toList()));
  }

  private void onReport(int broker, BrokerReport report) {
    reports.add(broker, report);
    for (int leader : report.unreachable()) {
      Optional.ofNullable(sessions.get(leader)).ifPresent(it -> fenceIfDead(leader, it));
    }
  }

  /**
   * A node that is a controller too may take the quorum with it. So it stays, as Kafka's brokers
   * do, until the other brokers have learnt that they lead its partitions.
   */
  private boolean mayLeave(int id, BrokerSession leaving) {
    ClusterImage image = controller.image();
    long handOver = leaving.handOverOffset(image.offset());
    return !image.controllers().containsKey(id)
        || image.brokers().values().stream()
            .filter(BrokerRegistration::isInService)
            .flatMap(it -> Stream.ofNullable(sessions.get(it.id())))
            .allMatch(it -> it.hasApplied(handOver));
  }

  /** A heartbeat that came just before the election may be decided after it. */
  private void watch(int id) {
    BrokerRegistration broker = controller.image().brokers().get(id);
    if (broker != null && controller.isLeading()) {
      sessionOf(broker);
    }
  }

  private BrokerSession sessionOf(BrokerRegistration broker) {
    if (!isTicking) {
      tickedNs = shard.clock().monotonicNs();
      tasks.every("broker session expiry", tickMs(), this::tick);
      isTicking = true;
    }
    BrokerSession session = sessions.get(broker.id());
    if (session == null || session.epoch() != broker.epoch()) {
      session = new BrokerSession(broker.epoch());
      reports.retain(id -> id != broker.id());
      sessions.put(broker.id(), session);
    }
    return session;
  }

  private long tickMs() {
    return Math.clamp(timeoutMs / 20, 1, TICK_MS);
  }

  private void tick() {
    long nowNs = shard.clock().monotonicNs();
    // A late tick means that this process was paused, and what brokers sent is still to be read.
    long listenedMs = Math.min((nowNs - tickedNs) / MS_NS, 2 * tickMs());
    tickedNs = nowNs;
    Map<Integer, BrokerRegistration> brokers = controller.image().brokers();
    sessions.keySet().retainAll(brokers.keySet());
    heartbeatNs.keySet().retainAll(brokers.keySet());
    reports.retain(brokers::containsKey);
    Defects.guardEach(brokers.values(), broker -> check(broker, listenedMs));
  }

  private void check(BrokerRegistration broker, long listenedMs) {
    BrokerSession session = sessions.get(broker.id());
    if (session != null) {
      if (!broker.isFenced() && session.silentMs() >= timeoutMs) {
        fence(broker.id(), "silent for " + session.silentMs() + " ms");
      } else if (!broker.isFenced()) {
        fenceIfDead(broker.id(), session);
      }
      session.pass(listenedMs);
    }
  }

  /**
   * A broker is fenced as if it had asked for it. If that fails, its next session ends the same.
   */
  private void fence(int id, String why) {
    BrokerRegistration broker = controller.image().brokers().get(id);
    BrokerSession session = sessions.get(id);
    if (broker == null
        || session == null
        || broker.epoch() != session.epoch()
        || broker.isFenced()) {
      return;
    }
    log.warn("Broker {} is fenced: {}", id, why);
    session.onFencing();
    BrokerHeartbeatRequest wish =
        new BrokerHeartbeatRequest().brokerId(id).brokerEpoch(session.epoch()).wantFence(true);
    Stages.onFailure(
        controller.submit(new Command.BrokerHeartbeat(wish)),
        failure -> {
          if (controller.epoch() >= 0) {
            log.warn("Broker {} can't be fenced: {}", id, failure.toString());
          }
        });
  }

  /** A broker follows the metadata by a connection, which ends when its process does. */
  public void onFollowed(long connection, int broker) {
    followers.put(connection, broker);
    followedNs = shard.clock().monotonicNs();
  }

  /** By broker, of those that have sent one to this active controller. */
  public Map<Integer, Long> msSinceHeartbeats() {
    long nowNs = shard.clock().monotonicNs();
    Map<Integer, Long> ages = new TreeMap<>();
    heartbeatNs.forEach((broker, lastNs) -> ages.put(broker, (nowNs - lastNs) / MS_NS));
    return ages;
  }

  /** When another node last fetched the metadata from here. */
  public long followedNs() {
    return followedNs;
  }

  /** A connection has closed, of a broker or of somebody else. */
  public void onConnectionClosed(long connection) {
    Integer follower = followers.remove(connection);
    for (BrokerRegistration broker : controller.image().brokers().values()) {
      BrokerSession session = sessions.get(broker.id());
      if (session != null
          && (session.onConnectionClosed(connection) || Objects.equals(follower, broker.id()))
          && !(broker.isFenced() && broker.isInControlledShutdown())) {
        note(broker, probe.probe(broker));
      }
    }
  }

  private void note(BrokerRegistration broker, CompletionStage<BrokerProbe.Result> probed) {
    BrokerSession session = sessionOf(broker);
    Stages.onSuccess(
        probed,
        result -> {
          session.onProbed(result);
          fenceIfDead(broker.id(), session);
        });
  }

  /** Probes once more at the end, because the refusal may be over by then. */
  private void fenceIfDead(int id, BrokerSession session) {
    BrokerRegistration broker = controller.image().brokers().get(id);
    if (broker == null
        || broker.isFenced()
        || sessions.get(id) != session
        || !session.isDead()
        || session.isFencing()
        || session.isConfirming()) {
      return;
    }
    session.setConfirming(true);
    Stages.whenDone(
        witnesses
            .confirmDeathOf(id, session)
            .thenCompose(
                isConfirmed ->
                    isConfirmed
                        ? probe.probeOnce(broker).thenAccept(it -> onLastProbe(id, session, it))
                        : Stages.done()),
        (_, _) -> session.setConfirming(false));
  }

  private void onLastProbe(int id, BrokerSession session, BrokerProbe.Result result) {
    session.onProbed(result);
    if (sessions.get(id) == session && session.isDead()) {
      fence(id, "its listener refuses connections");
    }
  }

  /** Fences nobody any more, until it begins anew. */
  public void end() {
    tasks.close();
    tasks = new Tasks(shard);
    isTicking = false;
    sessions.clear();
    heartbeatNs.clear();
    starting.clear();
    followers.clear();
    reports.retain(_ -> false);
  }
}
