package io.barnabas.coordinator.share.state;

import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.coordinator.runtime.RecordTypes;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.coordinator.runtime.StateMachine;
import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.TrackedValue;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.coordinator.ShareRecords;
import io.barnabas.protocol.coordinator.ShareSnapshotKey;
import io.barnabas.protocol.coordinator.ShareSnapshotValue;
import io.barnabas.protocol.coordinator.ShareUpdateKey;
import io.barnabas.protocol.coordinator.ShareUpdateValue;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.ToLongBiFunction;

/** Keeps the state of the share partitions of one partition of {@code __share_group_state}. */
public final class ShareCoordinator implements StateMachine {
  public static final RecordTypes RECORD_TYPES =
      RecordTypes.of(ShareRecords::readKey, ShareRecords::readValue);

  private static final int STATE_BYTES = 280;
  private static final int BATCH_BYTES = 44;

  /**
   * When snapshots are written and the log is pruned.
   *
   * @param updatesPerSnapshot the number of updates after which the next write is a snapshot
   * @param coldSnapshotIntervalMs the age at which a snapshot is rewritten, so that the old one can
   *     be pruned
   */
  public record Config(int updatesPerSnapshot, int coldSnapshotIntervalMs, int pruneIntervalMs) {}

  /** The broker services that the coordinator needs. */
  public interface Host {
    /** Returns 0 if the topic does not exist. */
    int partitionCount(Uuid topicId);

    /** Deletes the coordinator's records below an offset. */
    void prune(long offset);

    /** Whether a topic is a mirror that is not promoted. */
    default boolean isMirror(Uuid topicId) {
      return false;
    }
  }

  private final CoordinatorContext context;
  private final Config config;
  private final Host host;
  private final TrackedMap<SharePartitionKey, StoredState> states;
  private final TrackedValue<Long> endOffset;

  public ShareCoordinator(CoordinatorContext context, Config config, Host host) {
    this.context = context;
    this.config = config;
    this.host = host;
    this.states =
        new TrackedMap<>(
            context.undoLog(),
            context.heap().weighing((key, stored) -> bytesOf(key, stored.state().progress())));
    this.endOffset = new TrackedValue<>(context.undoLog(), 0L);
  }

  private static long bytesOf(SharePartitionKey key, ShareProgress progress) {
    return STATE_BYTES
        + HeapAccount.bytesOf(key.groupId())
        + (long) BATCH_BYTES * progress.batches().size();
  }

  /** Creates or resets a share partition's state. */
  public Decision<Void> initialize(SharePartitionKey key, int stateEpoch, long startOffset) {
    requireNotNegative(key.partition(), "partition");
    requireNotNegative(stateEpoch, "state epoch");
    StoredState stored = states.get(key);
    if (stored != null) {
      requireEpoch(stateEpoch, stored.state().stateEpoch(), ErrorCode.FENCED_STATE_EPOCH);
    }
    requirePartition(key);
    ShareProgress progress = ShareProgress.from(startOffset);
    if (stored == null) {
      context.requireHeap(
          StateBudget.Demand.NEW, bytesOf(key, progress), ErrorCode.POLICY_VIOLATION);
    } else if (stateEpoch == stored.state().stateEpoch()
        && (startOffset == -1 || startOffset == stored.state().progress().startOffset())) {
      // A retry must not erase the progress made since the first attempt.
      return Decision.unasked(List.of());
    }
    long nowMs = context.clock().wallMs();
    var state =
        new ShareState(stateEpoch, stored == null ? 0 : stored.state().leaderEpoch(), progress);
    int snapshotEpoch = stored == null ? 0 : stored.snapshotEpoch() + 1;
    long firstOffset = host.isMirror(key.topicId()) ? startOffset : -1;
    return Decision.unasked(
        List.of(StoredState.snapshot(key, state, snapshotEpoch, nowMs, nowMs, firstOffset)));
  }

  /** Returns the state to a partition leader, and fences earlier leader epochs. */
  public Decision<ShareState> read(SharePartitionKey key, int leaderEpoch) {
    StoredState stored = storedForLeader(key, leaderEpoch);
    requirePartition(key);
    ShareState state = stored.state();
    if (leaderEpoch == state.leaderEpoch()) {
      return Decision.answer(state);
    }
    return Decision.of(
        List.of(recordFor(key, stored, leaderEpoch, ShareProgress.from(-1))),
        new ShareState(state.stateEpoch(), leaderEpoch, state.progress()));
  }

  public Decision<Void> write(SharePartitionKey key, ShareState write) {
    requireNotNegative(write.stateEpoch(), "state epoch");
    StoredState stored = storedForLeader(key, write.leaderEpoch());
    requireEpoch(write.stateEpoch(), stored.state().stateEpoch(), ErrorCode.FENCED_STATE_EPOCH);
    requirePartition(key);
    return Decision.unasked(
        List.of(recordFor(key, stored, stored.state().leaderEpoch(), write.progress())));
  }

  public Decision<ShareStateSummary> summarize(SharePartitionKey key) {
    requirePartition(key);
    StoredState stored = states.get(key);
    return Decision.answer(
        stored == null ? ShareStateSummary.UNINITIALIZED : stored.state().summary());
  }

  /**
   * Returns the start offset last set for the group in a mirror partition, or -1 if none was set.
   */
  public Decision<Long> firstOffset(SharePartitionKey key) {
    StoredState stored = states.get(key);
    return Decision.answer(stored == null ? -1L : stored.firstOffset());
  }

  public Decision<Void> delete(SharePartitionKey key) {
    requirePartition(key);
    return Decision.unasked(
        states.containsKey(key) ? List.of(StoredState.tombstone(key)) : List.of());
  }

  /**
   * Drops one share partition's state beyond its log end offset. Responds with true if the caller
   * should call again.
   */
  public Decision<Boolean> rewind(ToLongBiFunction<Uuid, Integer> ends) {
    List<CoordinatorRecord> records =
        states.keys().stream()
            .flatMap(it -> ShareRewind.correction(it, Objects.requireNonNull(states.get(it)), ends))
            .limit(1)
            .toList();
    return Decision.of(records, !records.isEmpty());
  }

  private CoordinatorRecord recordFor(
      SharePartitionKey key, StoredState stored, int leaderEpoch, ShareProgress written) {
    ShareState state = stored.state();
    ShareProgress update = state.progress().updateFor(written);
    return stored.updates() < config.updatesPerSnapshot()
        ? stored.update(key, leaderEpoch, update)
        : stored.nextSnapshot(
            key,
            new ShareState(state.stateEpoch(), leaderEpoch, state.progress().after(update)),
            context.clock().wallMs());
  }

  private StoredState storedForLeader(SharePartitionKey key, int leaderEpoch) {
    requireNotNegative(leaderEpoch, "leader epoch");
    StoredState stored = states.get(key);
    if (stored == null) {
      throw RefusedException.invalidRequest("The share partition " + key + " is not initialized");
    }
    requireEpoch(leaderEpoch, stored.state().leaderEpoch(), ErrorCode.FENCED_LEADER_EPOCH);
    return stored;
  }

  private void requirePartition(SharePartitionKey key) {
    requireNotNegative(key.partition(), "partition");
    if (!exists(key)) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no partition for " + key);
    }
  }

  private boolean exists(SharePartitionKey key) {
    return key.partition() < host.partitionCount(key.topicId());
  }

  private static void requireNotNegative(int value, String what) {
    if (value < 0) {
      throw RefusedException.invalidRequest("The " + what + " is negative");
    }
  }

  private static void requireEpoch(int given, int stored, ErrorCode error) {
    if (given < stored) {
      throw new RefusedException(error, "Epoch %d is fenced by epoch %d".formatted(given, stored));
    }
  }

  @Override
  public void replay(CoordinatorRecord record, RecordOrigin origin) {
    endOffset.set(origin.offset() + 1);
    if (record.key() instanceof ShareSnapshotKey it) {
      var key = new SharePartitionKey(it.groupId(), it.topicId(), it.partition());
      if (record.value() instanceof ShareSnapshotValue snapshot) {
        states.put(key, StoredState.of(snapshot, origin.offset()));
      } else {
        states.remove(key);
      }
    } else if (record.key() instanceof ShareUpdateKey it
        && record.value() instanceof ShareUpdateValue update) {
      var key = new SharePartitionKey(it.groupId(), it.topicId(), it.partition());
      StoredState before = states.get(key);
      states.put(
          key, (before == null ? StoredState.missingAt(origin.offset()) : before).after(update));
    }
  }

  @Override
  public void onLoaded() {
    context.tasks().every("share state snapshot", config.coldSnapshotIntervalMs(), this::sweep);
    context.tasks().every("share state pruning", config.pruneIntervalMs(), this::prune);
  }

  @Override
  public void onUnloaded() {}

  /**
   * Uses one decision per share partition, because all snapshots together may exceed the maximum
   * batch size.
   */
  private void sweep() {
    boolean hasObsoleteRecords = endOffset.get() - firstNeededOffset() > states.size();
    for (SharePartitionKey key : new TreeSet<>(states.keys())) {
      context.decide(() -> Decision.unasked(sweep(key, hasObsoleteRecords)));
    }
  }

  private List<CoordinatorRecord> sweep(SharePartitionKey key, boolean renewsColdSnapshot) {
    StoredState stored = states.get(key);
    if (stored == null) {
      return List.of();
    }
    if (!exists(key)) {
      return List.of(StoredState.tombstone(key));
    }
    long nowMs = context.clock().wallMs();
    return renewsColdSnapshot && nowMs - stored.snapshotMs() >= config.coldSnapshotIntervalMs()
        ? List.of(stored.nextSnapshot(key, stored.state(), nowMs))
        : List.of();
  }

  /**
   * Goes through {@code ask}, so that pruning waits until the snapshots that allow it are
   * committed.
   */
  private void prune() {
    Stages.onSuccess(context.ask(() -> Decision.answer(firstNeededOffset())), host::prune);
  }

  private long firstNeededOffset() {
    return states.values().stream()
        .mapToLong(StoredState::snapshotOffset)
        .min()
        .orElse(endOffset.get());
  }
}
