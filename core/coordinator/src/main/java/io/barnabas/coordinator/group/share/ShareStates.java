package io.barnabas.coordinator.group.share;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initializes and deletes the state of share partitions, one operation at a time for each group.
 *
 * <pre>
 *   record: initializing, new group epoch --> share coordinators --> record: initialized
 *   record: deleting                      --> share coordinators --> record: without the topic
 * </pre>
 *
 * Each initialization attempt uses a new group epoch as its state epoch, so a request from an
 * earlier attempt or a former coordinator can't reset a partition that is in use.
 */
final class ShareStates {
  private static final Logger log = LoggerFactory.getLogger(ShareStates.class);

  /** Lets {@code share.auto.offset.reset} choose the start offset. */
  private static final long NO_START = -1;

  /** How long the response to a joining member waits for its partitions. */
  private static final long JOIN_WAIT_MS = 1_000;

  private static final long FIRST_RETRY_MS = 500;

  private final GroupProtocol.Host host;
  private final ShareStateAdmin admin;
  private final ShareAssignments assignments;
  private final Backoff retry;
  private final Map<String, CompletableFuture<Void>> running = new HashMap<>();
  private final Map<String, CompletableFuture<Void>> joins = new HashMap<>();

  ShareStates(
      GroupProtocol.Host host,
      ShareStateAdmin admin,
      ShareAssignments assignments,
      int maxRetryMs) {
    this.host = host;
    this.admin = admin;
    this.assignments = assignments;
    this.retry = new Backoff(FIRST_RETRY_MS, maxRetryMs);
  }

  boolean isBusy(String groupId) {
    return running.containsKey(groupId);
  }

  /** Decides now, or when the group's running operation is over. */
  <T> Decision<T> inTurn(String groupId, Supplier<Decision<T>> question) {
    CompletableFuture<Void> operation = running.get(groupId);
    return operation == null
        ? question.get()
        : Decision.later(
            operation.thenCompose(_ -> host.context().ask(() -> inTurn(groupId, question))));
  }

  /** Completes when the group's running operation is over, or has taken too long. */
  CompletionStage<Void> soonIdle(String groupId) {
    if (!joins.containsKey(groupId)) {
      host.context().timers().schedule(JOIN_WAIT_MS, () -> releaseJoins(groupId));
    }
    return joins.computeIfAbsent(groupId, _ -> new CompletableFuture<>());
  }

  private void releaseJoins(String groupId) {
    CompletableFuture<Void> waiting = joins.remove(groupId);
    if (waiting != null) {
      waiting.complete(null);
    }
  }

  /** Marks partitions as initializing, and bumps the group epoch. */
  void prepare(ShareChange change, Assignment partitions) {
    StatePartitions after = change.partitions().withInitializing(partitions, change.catalog());
    host.context()
        .requireHeap(
            StateBudget.Demand.GROWTH,
            after.heapBytes() - change.partitions().heapBytes(),
            ErrorCode.GROUP_MAX_SIZE_REACHED);
    change.advance();
    change.putPartitions(after);
  }

  /** Initializes the subscribed partitions once the change from {@link #prepare} is committed. */
  Decision.Outcome initializeSubscribed(ShareChange change, Assignment partitions) {
    String groupId = change.group().groupId();
    Set<Uuid> known = change.partitions().initialized().topics().keySet();
    // New partitions of a known topic start at offset 0, so that no record is skipped.
    Map<SharePartitionKey, Long> starts = new TreeMap<>();
    keys(groupId, partitions)
        .forEach(key -> starts.put(key, known.contains(key.topicId()) ? 0 : NO_START));
    CompletableFuture<Void> operation = begin(groupId);
    int stateEpoch = change.epoch();
    return Decision.Outcome.of(
        () ->
            Stages.onFailure(
                initialize(starts, stateEpoch)
                    .thenAccept(errors -> onInitialized(groupId, partitions, errors, operation)),
                _ -> end(groupId, operation)),
        _ -> end(groupId, operation));
  }

  /**
   * Marks a topic as initialized only if all its partitions succeeded. Otherwise the failed
   * partitions would later look newly added.
   */
  private void onInitialized(
      String groupId,
      Assignment asked,
      Map<SharePartitionKey, RefusedException> errors,
      CompletableFuture<Void> operation) {
    Set<Uuid> failed =
        errors.keySet().stream().map(SharePartitionKey::topicId).collect(Collectors.toSet());
    Stages.watch(
        host.context()
            .ask(() -> initialized(groupId, asked.filter((id, _) -> !failed.contains(id)))));
    if (errors.isEmpty()) {
      end(groupId, operation);
    } else {
      log.warn(
          "Initializing {} share partitions of group {} failed, and will be retried: {}",
          errors.size(),
          groupId,
          errors.values().iterator().next().getMessage());
      host.context().timers().schedule(retryMs(groupId), () -> end(groupId, operation));
    }
  }

  private long retryMs(String groupId) {
    int failures =
        host.groups().find(groupId) instanceof ShareGroup group ? group.countFailure() : 0;
    return retry.nominalMs(failures + 1);
  }

  /**
   * Marks partitions as initialized, and assigns them without waiting for the assignment interval.
   */
  Decision<Void> initialized(String groupId, Assignment done) {
    if (done.isEmpty() || !(host.groups().find(groupId) instanceof ShareGroup group)) {
      return Decision.unasked(List.of());
    }
    ShareChange change = new ShareChange(group, host.catalog().get());
    change.putPartitions(change.partitions().withInitialized(done));
    group.forgetFailures();
    if (!group.isEmpty()) {
      change.advance();
      assignments.assign(change);
    }
    return Decision.unasked(change.records())
        .withOutcome(Decision.Outcome.of(() -> {}, _ -> group.forgetCheck()));
  }

  /**
   * Runs an operation once a change is committed.
   *
   * @param operation produces the response
   */
  <T> Decision<T> after(ShareChange change, Supplier<CompletionStage<T>> operation) {
    String groupId = change.group().groupId();
    CompletableFuture<Void> turn = begin(groupId);
    CompletableFuture<Void> committed = new CompletableFuture<>();
    return new Decision<>(
        change.records(),
        committed.thenCompose(_ -> operation.get()).whenComplete((_, _) -> end(groupId, turn)),
        Decision.Outcome.of(() -> committed.complete(null), _ -> end(groupId, turn)));
  }

  /** Completes with the errors of the failed partitions. */
  CompletionStage<Map<SharePartitionKey, RefusedException>> initialize(
      Map<SharePartitionKey, Long> starts, int stateEpoch) {
    return forAll(
        starts.keySet(),
        key -> admin.initialize(key, stateEpoch, starts.getOrDefault(key, NO_START)));
  }

  /** Completes with the errors of the failed partitions. */
  CompletionStage<Map<SharePartitionKey, RefusedException>> delete(
      String groupId, Assignment partitions) {
    return forAll(keys(groupId, partitions), admin::delete);
  }

  private static CompletionStage<Map<SharePartitionKey, RefusedException>> forAll(
      Collection<SharePartitionKey> keys, Function<SharePartitionKey, CompletionStage<Void>> call) {
    Map<SharePartitionKey, RefusedException> errors = new TreeMap<>();
    return Stages.all(
            keys,
            key ->
                Stages.attempt(() -> call.apply(key))
                    .handle(
                        outcome(
                            (_, failure) ->
                                failure == null ? null : errors.put(key, refusal(failure)))))
        .thenApply(_ -> errors);
  }

  private static RefusedException refusal(Throwable failure) {
    if (failure instanceof RefusedException refusal) {
      return refusal;
    }
    Throwable cause = failure.getCause();
    return cause == null
        ? new RefusedException(ErrorCode.UNKNOWN_SERVER_ERROR, failure.toString())
        : refusal(cause);
  }

  private static List<SharePartitionKey> keys(String groupId, Assignment partitions) {
    List<SharePartitionKey> keys = new ArrayList<>();
    partitions
        .topics()
        .forEach((id, all) -> all.forEach(it -> keys.add(new SharePartitionKey(groupId, id, it))));
    return keys;
  }

  private CompletableFuture<Void> begin(String groupId) {
    CompletableFuture<Void> operation = new CompletableFuture<>();
    running.put(groupId, operation);
    return operation;
  }

  /** Ends the operation, and makes the next heartbeat check for uninitialized partitions. */
  private void end(String groupId, CompletableFuture<Void> operation) {
    running.remove(groupId, operation);
    if (host.groups().find(groupId) instanceof ShareGroup group) {
      group.forgetCheck();
    }
    releaseJoins(groupId);
    operation.complete(null);
  }

  /** Releases the waiting requests, which then fail with NOT_COORDINATOR. */
  void onUnloaded() {

    new TreeMap<>(running).forEach(this::end);
  }
}
