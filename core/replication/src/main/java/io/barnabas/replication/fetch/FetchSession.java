package io.barnabas.replication.fetch;

import io.barnabas.environment.Clock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.FetchPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the partitions that one client wants, and what it was last told of each (KIP-227).
 * Between requests, each partition is due, or has an armed subscription, or has news in the inbox.
 * To be used on the shard that owns the session.
 */
final class FetchSession {
  static final int FINAL_EPOCH = -1;
  static final int INITIAL_EPOCH = 0;

  /** The id of a session that its client knows nothing of. */
  static final int IMPLICIT = 0;

  /** How long a follower's session may go without reading, or reporting, a new high watermark. */
  private static final long RECHECK_NS = 100_000_000;

  final int id;
  final boolean usesTopicIds;
  final SessionInbox inbox = new SessionInbox();

  /** Whether it may push out a consumer's session that is in use. */
  boolean isPrivileged;

  /** The connection with which the session ends, if it is a follower's. */
  @Nullable Object connection;

  /** If not, it ends with its request. */
  boolean isCached;

  private final Clock clock;
  private final Map<FetchKey, SessionPartition> partitions = new LinkedHashMap<>();
  private List<SessionPartition> due = new ArrayList<>();
  private final List<SessionPartition> rechecks = new ArrayList<>();
  private long recheckAtNs;
  private @Nullable Collection<FetchKey> topics;
  private @Nullable FetchContext current;
  private @Nullable Object conditions;
  private long lastTurn;
  private int nextEpoch = 1;
  private long lastUsedNs;

  FetchSession(int id, boolean usesTopicIds, Clock clock) {
    this.id = id;
    this.usesTopicIds = usesTopicIds;
    this.clock = clock;
  }

  int nextEpoch() {
    return nextEpoch;
  }

  long lastUsedNs() {
    return lastUsedNs;
  }

  Collection<SessionPartition> partitions() {
    return partitions.values();
  }

  /** One key for each topic. */
  Collection<FetchKey> topics() {
    if (topics == null) {
      topics =
          partitions.keySet().stream()
              .map(it -> new FetchKey(it.topicId(), it.topic(), -1))
              .distinct()
              .toList();
    }
    return topics;
  }

  /** The request under way, which alone takes news. */
  @Nullable FetchContext current() {
    return current;
  }

  /** Begins a request that names all partitions. Those that it merely repeats are not read. */
  FetchContext beginFull(List<FetchPartition> all) {
    long before = lastTurn;
    List<SessionPartition> named = new ArrayList<>(all.size());
    List<SessionPartition> duplicates = new ArrayList<>();
    for (FetchPartition wanted : all) {
      SessionPartition partition = findOrAdd(wanted);
      if (partition.turn > before) {
        // Each mention is answered, and the session keeps the last.
        duplicates.add(partition.detachedCopy());
        named.set((int) (partition.turn - before - 1), duplicates.getLast());
      }
      if (!wanted.equals(partition.wanted)) {
        partition.wanted = wanted;
        markDue(partition);
      }
      moveToEnd(partition);
      named.add(partition);
    }
    if (named.size() - duplicates.size() < partitions.size()) {
      remove(partitions().stream().filter(it -> it.turn <= before).toList());
    }
    due.addAll(duplicates);
    return begin(named);
  }

  /** Begins a request that names changes. A changed partition keeps its place. */
  FetchContext beginIncremental(List<FetchPartition> changed, List<FetchKey> forgotten) {
    for (FetchPartition wanted : changed) {
      SessionPartition partition = findOrAdd(wanted);
      if (partition.turn == 0) {
        moveToEnd(partition);
      }
      // A follower drops a response that crosses a change of epoch or a reopening of its log, and
      // repeats the partition until it gets another. Consumers send no log start offset.
      if (wanted.currentLeaderEpoch() != partition.wanted.currentLeaderEpoch()
          || (wanted.logStartOffset() >= 0 && wanted.equals(partition.wanted))) {
        partition.lastTold = null;
      }
      partition.wanted = wanted;
      markDue(partition);
    }
    if (!forgotten.isEmpty()) {
      remove(forgotten.stream().map(partitions::get).filter(Objects::nonNull).toList());
    }
    nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
    return begin(null);
  }

  private FetchContext begin(@Nullable List<SessionPartition> named) {
    end(false);
    lastUsedNs = clock.monotonicNs();
    inbox.onRequest();
    current = new FetchContext(ErrorCode.NONE, this, named);
    return current;
  }

  /** Ends the request under way. Unless it was answered, the news that it took is lost. */
  void end(boolean isAnswered) {
    if (current != null) {
      current = null;
      inbox.onRequestEnded(clock.monotonicNs(), isAnswered);
      if (!isAnswered) {
        due.removeIf(it -> it.isRemoved);
        conditions = null;
      }
    }
  }

  /** Leaves nothing behind at the replicas. */
  void close() {
    end(false);
    SessionInbox.cancel(partitions());
  }

  private SessionPartition findOrAdd(FetchPartition wanted) {
    SessionPartition partition = partitions.get(wanted.key());
    if (partition == null) {
      partition = new SessionPartition(wanted);
      partitions.put(wanted.key(), partition);
      topics = null;
      markDue(partition);
    }
    return partition;
  }

  private void remove(List<SessionPartition> gone) {
    for (SessionPartition partition : gone) {
      partitions.remove(partition.wanted.key());
      partition.isRemoved = true;
    }
    due.removeIf(it -> it.isRemoved);
    topics = null;
    SessionInbox.cancel(gone);
  }

  void moveToEnd(SessionPartition partition) {
    partition.turn = ++lastTurn;
  }

  void markDue(SessionPartition partition) {
    if (!partition.isDue && !partition.isRemoved) {
      partition.isDue = true;
      due.add(partition);
    }
  }

  void recheckSoon(SessionPartition partition) {
    if (rechecks.isEmpty()) {
      recheckAtNs = clock.monotonicNs() + RECHECK_NS;
    }
    if (!partition.awaitsRecheck) {
      partition.awaitsRecheck = true;
      rechecks.add(partition);
    }
  }

  /** Notes that a response has records of the partition. */
  void noteRecords(SessionPartition partition) {
    partition.isBusy = lastUsedNs - partition.recordsNs < RECHECK_NS;
    partition.recordsNs = lastUsedNs;
  }

  /** Whether the partition is likely to have more records before a recheck. */
  boolean expectsRecords(SessionPartition partition) {
    return partition.isBusy && clock.monotonicNs() - partition.recordsNs < RECHECK_NS;
  }

  void assume(Object next) {
    if (!next.equals(conditions)) {
      partitions().forEach(this::markDue);
    }
    conditions = next;
  }

  List<SessionPartition> due() {
    for (SessionPartition it = inbox.poll(); it != null; it = inbox.poll()) {
      markDue(it);
    }
    if (!rechecks.isEmpty() && clock.monotonicNs() >= recheckAtNs) {
      for (SessionPartition it : rechecks) {
        it.awaitsRecheck = false;
        markDue(it);
      }
      rechecks.clear();
    }
    return due;
  }

  List<SessionPartition> takeDue() {
    List<SessionPartition> taken = due();
    due = new ArrayList<>();
    taken.forEach(it -> it.isDue = false);
    return taken;
  }
}
