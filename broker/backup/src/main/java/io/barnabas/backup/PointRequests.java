package io.barnabas.backup;

import static io.barnabas.backup.RestorePointProtocol.POINT_TAG;
import static io.barnabas.backup.RestorePointProtocol.VERSION;
import static io.barnabas.backup.RestorePointProtocol.field;
import static io.barnabas.backup.RestorePointProtocol.find;
import static io.barnabas.environment.Stages.recovery;
import static io.barnabas.environment.Stages.within;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.protocol.backup.PointRequest;
import io.barnabas.protocol.backup.PointResponse;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes restore points on demand, for {@code barnabas backup} and for shutdowns. Requests go to the
 * broker that takes the periodic points, because concurrent cuts abort each other. All waiting
 * requests share that broker's next point. Confined to the home shard.
 */
public final class PointRequests {
  /** Brokers poll, because a held response would delay the others on the connection. */
  private static final long POLL_MS = 50;

  private static final long RESPONSE_TIMEOUT_MS = 4_000;

  private final CurrentImage current;
  private final Shard home;
  private final BrokerCalls brokers;

  /** Null while this broker can take no point. */
  private @Nullable Task points;

  // A ticket is the ordinal of a point among those that this process has begun.
  private long wantedTicket;
  private long listingTicket;
  private long begunTicket;
  private long endedTicket;
  private PointResponse lastResult = new PointResponse();

  PointRequests(CurrentImage current, BrokerCalls brokers) {
    this.current = current;
    this.brokers = brokers;
    home = current.home();
  }

  public static WriteTxnMarkersRequest encode(PointRequest request) {
    return new WriteTxnMarkersRequest().unknownTaggedFields(field(POINT_TAG, request));
  }

  public static Optional<PointRequest> askedIn(WriteTxnMarkersRequest request) {
    return find(request.unknownTaggedFields(), POINT_TAG, it -> PointRequest.read(it, VERSION));
  }

  /** Returns empty if the broker has no bucket, or runs Apache Kafka. */
  public static Optional<PointResponse> resultIn(WriteTxnMarkersResponse response) {
    return find(response.unknownTaggedFields(), POINT_TAG, it -> PointResponse.read(it, VERSION));
  }

  /** Needs Alter or ClusterAction on the cluster. Called on the connection's shard. */
  public CompletionStage<WriteTxnMarkersResponse> serve(Call<?> call, PointRequest request) {
    Rights rights = call.rights();
    CompletionStage<PointResponse> result =
        rights.coverAll() || rights.allowOnCluster()
            ? Stages.ask(call.shard(), home, () -> serve(request))
            : completedStage(
                failed(rights.denial(Operation.ALTER, ResourceType.CLUSTER, "").getMessage()));
    return result.thenApply(
        it -> new WriteTxnMarkersResponse().unknownTaggedFields(field(POINT_TAG, it)));
  }

  private CompletionStage<PointResponse> serve(PointRequest request) {
    return request.timeoutMs() > 0
        ? take(request.timeoutMs(), true, () -> true)
        : completedStage(poll(request));
  }

  /** Waits for a point whose cut is later than this call. A failure is reported in the result. */
  CompletionStage<PointResponse> take(long timeoutMs, BooleanSupplier isNeeded) {
    return take(timeoutMs, false, isNeeded);
  }

  /**
   * @param listsAll whether to check that earlier uploads still exist, for which a shutdown has no
   *     time
   */
  private CompletionStage<PointResponse> take(
      long timeoutMs, boolean listsAll, BooleanSupplier isNeeded) {
    long endNs = home.clock().monotonicNs() + timeoutMs * 1_000_000;
    BooleanSupplier mayWait = () -> isNeeded.getAsBoolean() && home.clock().monotonicNs() < endNs;
    List<Integer> candidates = new ArrayList<>(Backup.members(current.controller().image()));
    candidates.add(current.nodeId());
    return Stages.first(candidates.iterator(), it -> takeAt(it, listsAll, mayWait))
        .thenApply(Optional::orElseThrow);
  }

  /** Completes with empty if the broker is unreachable, or does not know the request. */
  private CompletionStage<Optional<PointResponse>> takeAt(
      int broker, boolean listsAll, BooleanSupplier mayWait) {
    var last = new AtomicReference<>(Optional.of(new PointResponse()));
    LongSupplier ticket =
        () -> Objects.requireNonNull(last.get()).map(it -> it.ticket()).orElse(0L);
    return Stages.repeat(
            home,
            () ->
                pollAt(broker, new PointRequest().ticket(ticket.getAsLong()).listsAll(listsAll))
                    .thenAccept(last::set)
                    .thenCompose(
                        _ ->
                            ticket.getAsLong() > 0
                                ? Stages.after(home, POLL_MS).thenApply(_ -> mayWait.getAsBoolean())
                                : completedStage(false)))
        .thenApply(_ -> Objects.requireNonNull(last.get()));
  }

  private CompletionStage<Optional<PointResponse>> pollAt(int broker, PointRequest request) {
    if (broker == current.nodeId()) {
      return completedStage(Optional.of(poll(request)));
    }
    CompletionStage<Optional<PointResponse>> response =
        brokers
            .ask(broker, encode(request))
            .thenApply(PointRequests::resultIn)
            .exceptionally(recovery(_ -> Optional.empty()));
    return within(home, RESPONSE_TIMEOUT_MS, response, Optional.empty());
  }

  private PointResponse poll(PointRequest request) {
    if (points == null) {
      return failed(
          "broker " + current.nodeId() + " lacks remote.backup.enable=true, or is still starting");
    }
    // A higher ticket dates from before a restart of this broker.
    long ticket =
        request.ticket() <= 0 ? begunTicket + 1 : Math.min(request.ticket(), begunTicket + 1);
    if (ticket <= endedTicket) {
      return lastResult;
    }
    if (request.listsAll()) {
      listingTicket = Math.max(listingTicket, ticket);
    }
    if (ticket > wantedTicket) {
      wantedTicket = ticket;
      points.runWithin(0);
    }
    return failed("the upload has not finished in time").ticket(ticket);
  }

  private static PointResponse failed(@Nullable String why) {
    return new PointResponse().trouble(String.valueOf(why));
  }

  /** From now on, a request wakes the task that takes the points. */
  void start(Task task) {
    points = task;
  }

  /** Whether the running point must check that the bucket has all its objects. */
  boolean needListing() {
    return listingTicket >= begunTicket;
  }

  boolean areWaiting() {
    return wantedTicket > begunTicket;
  }

  /**
   * Waits for work that needs a controller, which a stopping cluster may have lost. Gives up after
   * {@code patienceMs} if a request is pending, even one that arrives meanwhile. Never fails.
   */
  CompletionStage<Void> awaitUnlessRequested(CompletionStage<?> work, long patienceMs) {
    CompletionStage<Boolean> running = Stages.settled(work).thenApply(_ -> false);
    return Stages.repeat(
        home, () -> within(home, patienceMs, running, true).thenApply(it -> it && !arePending()));
  }

  /** Whether a request waits for the running point or the next. */
  boolean arePending() {
    return wantedTicket > endedTicket;
  }

  /** Forgets the waiting requests. Those that still need a point renew themselves by polling. */
  void forget() {
    wantedTicket = begunTicket;
  }

  void onBegin() {
    begunTicket++;
  }

  void onEnd(PointResponse result) {
    endedTicket = begunTicket;
    lastResult = result;
  }
}
