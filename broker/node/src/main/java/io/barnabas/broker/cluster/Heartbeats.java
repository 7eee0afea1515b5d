package io.barnabas.broker.cluster;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.election.BrokerReport;
import io.barnabas.metadata.election.PartitionId;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the controller that this broker lives: first until it is in service, then every so often if
 * the controller is another process, and at the end that it leaves. To be used on the home shard.
 */
public final class Heartbeats {
  private static final Logger log = LoggerFactory.getLogger(Heartbeats.class);

  /** While something is waited for: records on their way, or leaders that are elected. */
  private static final long SOON_MS = 10;

  /** How much later than its interval a heartbeat's response may be. */
  private static final long LATE_MS = 1_000;

  private static final int HEARTBEATS_PER_SESSION = 4;

  /** News don't wait for the next heartbeat, but an overload must not cause a flood of them. */
  private static final long NEWS_PAUSE_NS = 250_000_000;

  /** Partitions that can't be handed over in this time have no other replica that could lead. */
  private static final long MAX_LEAVE_MS = 5_000;

  private final Shard home;
  private final Tasks tasks;
  private final Task beats;
  private final ControllerLink controller;
  private final int nodeId;
  private final long intervalMs;
  private final Broker broker;
  private final OwnPauses pauses;
  private final boolean isLocal;
  private final CompletableFuture<Void> inService = new CompletableFuture<>();
  private final CompletableFuture<Void> left = new CompletableFuture<>();
  private volatile long epoch = -1;
  private volatile long takenNs;
  private volatile long respondedNs;
  private volatile boolean areReportsRead;
  private long nextNewsNs;
  private long soonMs = SOON_MS;
  private Supplier<List<Uuid>> failedDirectories = List::of;

  /** Null until one is cordoned: other values make a record that Kafka before 4.3 cannot read. */
  private @Nullable List<Uuid> cordoned;

  private boolean isLeaving;
  private Supplier<CompletionStage<Void>> preparation = Stages::done;
  private @Nullable Task leaveDeadline;
  private boolean isFailing;
  private boolean isOut;

  /** What heartbeats say of their broker, and what the controller may ask of it. */
  public interface Broker {
    BrokerReport report();

    /** Whether it can't serve new partitions, and should be fenced. */
    boolean hasGivenUp();

    /** Whether a slow replica has left since the shutdown was prepared. */
    boolean mustPrepareAgain();

    /** Hands over these partitions, and those that a reassignment takes from this broker. */
    void handOver(List<PartitionId> asked);
  }

  public Heartbeats(Shard home, ControllerLink controller, BrokerConfig config, Broker broker) {
    this.home = home;
    this.controller = controller;
    this.nodeId = config.nodeId();
    ClusterConfig cluster = config.cluster();
    this.intervalMs =
        config.sets("broker.heartbeat.interval.ms")
            ? cluster.heartbeatIntervalMs()
            : Math.clamp(
                cluster.sessionTimeoutMs() / HEARTBEATS_PER_SESSION,
                1,
                cluster.heartbeatIntervalMs());
    this.broker = broker;
    this.pauses = new OwnPauses(home.clock(), cluster.sessionTimeoutMs());
    this.nextNewsNs = home.clock().monotonicNs();
    this.isLocal = config.cluster().isAlone();
    this.tasks = new Tasks(home);
    this.beats =
        tasks.loop("broker heartbeat", Backoff.fixed(Math.min(intervalMs, 500)), this::beat);
  }

  /**
   * Begins; completes when the broker is in service and its own image says so, and fails if it is
   * unregistered before that.
   *
   * @param brokerEpoch what the registration gave
   * @param failed tells the log directories that can't be used
   */
  public CompletionStage<Void> start(long brokerEpoch, Supplier<List<Uuid>> failed) {
    failedDirectories = failed;
    epoch = brokerEpoch;
    takenNs = respondedNs = home.clock().monotonicNs();
    if (!isLocal) {
      pauses.watch(tasks);
    }
    beats.runNow();
    controller.addListener((_, after, delta) -> confirm(after, delta));
    return inService;
  }

  /**
   * The controller waits until this broker has applied its own registration, and a node that shuts
   * down until this broker has applied its hand-over.
   */
  private void confirm(ClusterImage image, ImageDelta delta) {
    if (!isLeaving
        && delta.brokers().changed().stream()
            .map(image.brokers()::get)
            .anyMatch(
                it ->
                    it != null
                        && ((it.id() == nodeId && !isLocal)
                            || (it.isFenced() && it.isInControlledShutdown())))) {
      beats.runNow();
    }
  }

  /** Tells of a change at once: a single node sends no regular heartbeats. */
  public void reportCordoned(List<Uuid> directories) {
    if (!directories.equals(cordoned == null ? List.of() : cordoned)) {
      cordoned = directories;
      if (epoch >= 0) {
        beats.runNow();
      }
    }
  }

  /** The epoch of this run's registration, -1 before it. Any thread. */
  public long epoch() {
    return epoch;
  }

  /** When the controller took the last one. Any thread. */
  long contactNs() {
    return takenNs;
  }

  /** Whether the controller has missed one. Any thread. */
  boolean areOverdue() {
    return silenceMs() > intervalMs + LATE_MS;
  }

  /** Whether a pause of this process may just have cost it its session. Any thread. */
  boolean hasJustWoken() {
    return pauses.hasJustWoken();
  }

  /** Whether the controller reads the reports, unlike Kafka's. Any thread. */
  boolean areReportsRead() {
    return areReportsRead;
  }

  /** Sends the next heartbeat early, because the broker's report has changed. */
  public void onNews() {
    long nowNs = home.clock().monotonicNs();
    if (inService.isDone() && !isLocal) {
      beats.runWithin(Math.max(0, TimeUnit.NANOSECONDS.toMillis(nextNewsNs - nowNs)));
      nextNewsNs = nowNs - nextNewsNs < 0 ? nextNewsNs : nowNs + NEWS_PAUSE_NS;
    }
  }

  /** How long ago the controller took the last one. Any thread. */
  public long silenceMs() {
    return msSince(takenNs);
  }

  /** How long ago the controller took one, or refused this broker's registration. Any thread. */
  public long unansweredMs() {
    return msSince(respondedNs);
  }

  private long msSince(long ns) {
    return isLocal ? 0 : TimeUnit.NANOSECONDS.toMillis(home.clock().monotonicNs() - ns);
  }

  /**
   * Hands over what this broker leads; completes when others lead it, or nobody can.
   *
   * @param preparation runs first, unless no controller could take the partitions anyway
   */
  public CompletionStage<Void> leave(Supplier<CompletionStage<Void>> preparation) {
    boolean isAlone = controller.image().brokers().size() < 2;
    if (isAlone || !inService.isDone()) {
      end();
    } else {
      this.preparation = preparation;
      prepareToLeave();
    }
    return left;
  }

  private void prepareToLeave() {
    isLeaving = false;
    Stages.runAfter(areOverdue() ? Stages.done() : Stages.attempt(preparation), this::askToLeave);
  }

  private void askToLeave() {
    isLeaving = true;
    leaveDeadline = tasks.timer("controlled shutdown", this::end).runIn(MAX_LEAVE_MS);
    beats.runNow();
  }

  public void end() {
    tasks.close();
    left.complete(null);
  }

  private CompletionStage<Long> beat() {
    BrokerHeartbeatRequest request =
        new BrokerHeartbeatRequest()
            .brokerId(nodeId)
            .brokerEpoch(epoch)
            .currentMetadataOffset(controller.image().offset())
            .offlineLogDirs(failedDirectories.get())
            .cordonedLogDirs(cordoned)
            .wantShutDown(isLeaving)
            .wantFence(broker.hasGivenUp())
            .unknownTaggedFields(List.of(broker.report().field()));
    return controller
        .submit(new Command.BrokerHeartbeat(request))
        .thenApply(answer -> onAnswer(request, answer))
        .whenComplete((_, failure) -> complain(failure));
  }

  /** Returns the pause before the next heartbeat. */
  private long onAnswer(BrokerHeartbeatRequest request, BrokerHeartbeatResponse answer) {
    if (tasks.isClosed() || (isLeaving && !request.wantShutDown())) {
      return 0;
    }
    ErrorCode error = ErrorCode.forCode(answer.errorCode());
    if (error == ErrorCode.NONE
        || error == ErrorCode.BROKER_ID_NOT_REGISTERED
        || error == ErrorCode.STALE_BROKER_EPOCH) {
      respondedNs =
          controller instanceof ActiveController active
              ? active.contactNs()
              : home.clock().monotonicNs();
    }
    if (error != ErrorCode.NONE) {
      throw new RefusedException(
          Objects.requireNonNullElse(error, ErrorCode.UNKNOWN_SERVER_ERROR), String.valueOf(error));
    }
    takenNs = respondedNs;
    Optional<List<PartitionId>> handOvers = BrokerReport.handOversIn(answer);
    areReportsRead = handOvers.isPresent();
    broker.handOver(handOvers.orElse(List.of()));
    if (answer.shouldShutDown()) {
      end();
    } else if (isLeaving && isSeenInService() && !areOverdue() && broker.mustPrepareAgain()) {
      Objects.requireNonNull(leaveDeadline).cancel();
      prepareToLeave();
    } else if (isLeaving || !(isSeenInService() || request.wantFence())) {
      // A controller that is slow to act is not helped by more requests.
      long pauseMs = soonMs;
      soonMs = Math.min(soonMs + SOON_MS, intervalMs);
      return pauseMs;
    } else {
      soonMs = SOON_MS;
      inService.complete(null);
    }
    return isLocal ? Task.IDLE : intervalMs;
  }

  private boolean isSeenInService() {
    BrokerRegistration self = controller.image().brokers().get(nodeId);
    return self != null && self.epoch() == epoch && self.isInService();
  }

  /** It does not register again by itself, which would undo what an operator has done. */
  private void tellIfOut() {
    ClusterImage image = controller.image();
    BrokerRegistration holder = image.brokers().get(nodeId);
    if (isOut || image.offset() < epoch || (holder != null && holder.epoch() <= epoch)) {
      return;
    }
    isOut = true;
    if (holder != null) {
      log.error(
          "Another process has registered as broker {}, at {}. This one is no longer part of the cluster. Stop the process that has the wrong node.id; if that is the other one, restart this one",
          nodeId,
          holder.endpoints().stream().map(it -> it.host() + ":" + it.port()).toList());
      return;
    }
    String message =
        "Broker %d was unregistered, and is no longer part of the cluster. If that was a mistake, restart it"
            .formatted(nodeId);
    if (!inService.completeExceptionally(
        new RefusedException(ErrorCode.BROKER_ID_NOT_REGISTERED, message))) {
      log.error(message);
    }
  }

  /** One line for an outage, however long it is. */
  private void complain(@Nullable Throwable failure) {
    if (failure != null && !tasks.isClosed()) {
      tellIfOut();
      if (!isFailing) {
        log.warn(
            "Broker heartbeat to the controller failed: {}", Stages.causeOf(failure).getMessage());
      }
    }
    isFailing = failure != null;
  }
}
