package io.barnabas.replication.fetch;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.replication.FetchPartition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The fetch sessions of one shard, least recently used first. A session belongs to the shard of the
 * connection that opened it; a client that comes back on another shard is told that the session is
 * unknown, and opens a new one.
 */
public final class FetchSessions {
  /**
   * Kafka's min.incremental.fetch.session.eviction.ms: a session idle for less is not pushed out by
   * a new one.
   */
  private static final long MIN_EVICTION_NS = TimeUnit.MINUTES.toNanos(2);

  private static final int MAX_TOPIC_LENGTH = 249;
  private static final int BYTES_PER_PARTITION = 256;

  private final Clock clock;
  private final Randomness randomness;
  private final int maxSessions;
  private final Map<Integer, FetchSession> sessions = new LinkedHashMap<>();

  /** By connection, for clients without a session. They take no slot, and only spare memory. */
  private final Map<Object, FetchSession> implicit = new LinkedHashMap<>();

  private long implicitPartitions;
  private final long maxPartitions;
  private final StateMemory.Account followerMemory;

  /** In the sessions of consumers. */
  private long partitions;

  private long followerPartitions;
  private long evictions;

  /** A client that finds no slot gets full responses. A session that outgrows the heap ends. */
  public FetchSessions(Clock clock, Randomness randomness, int maxSessions, long maxBytes) {
    this(clock, randomness, maxSessions, maxBytes, StateMemory.fixed(maxBytes));
  }

  /**
   * @param followerMemory for the sessions of followers, beside {@code maxBytes} for those of
   *     consumers. All shards share it, because one such session may have the partitions of all.
   */
  public FetchSessions(
      Clock clock,
      Randomness randomness,
      int maxSessions,
      long maxBytes,
      StateMemory.Account followerMemory) {
    this.maxPartitions = maxBytes / BYTES_PER_PARTITION;
    this.followerMemory = followerMemory;
    this.clock = clock;
    this.randomness = randomness;
    this.maxSessions = maxSessions;
  }

  public int size() {
    return sessions.size();
  }

  public long partitionCount() {
    return partitions + followerPartitions;
  }

  public long evictions() {
    return evictions;
  }

  /**
   * Finds out what a request means in the light of its session.
   *
   * @param connection null if nothing is to be remembered for it; else {@link #disconnect} is due
   * @param isFollower its session may push out a consumer's, as in Kafka
   */
  public FetchContext begin(
      FetchSessionRequest request, @Nullable Object connection, boolean isFollower) {
    if (request.epoch() != FetchSession.FINAL_EPOCH
        && request.epoch() != FetchSession.INITIAL_EPOCH) {
      return incremental(request);
    }
    close(remove(request.sessionId()));
    if (request.epoch() == FetchSession.FINAL_EPOCH
        || request.partitions().isEmpty()
        || !makeRoom(request, request.partitions().size(), isFollower)) {
      return sessionless(request, connection);
    }
    FetchSession session = new FetchSession(unusedId(), request.usesTopicIds(), clock);
    session.isPrivileged = isFollower;
    session.connection = isFollower ? connection : null;
    FetchContext context = session.beginFull(request.partitions());
    keep(session);
    return context;
  }

  /**
   * Ends a connection's implicit session, and those that a follower opened on it. The follower will
   * open a new one, perhaps on another shard, which could not push out the old one.
   */
  public void disconnect(Object connection) {
    close(removeImplicit(connection));
    if (followerPartitions > 0) {
      sessions.values().stream()
          .filter(session -> connection.equals(session.connection))
          .toList()
          .forEach(session -> close(remove(session.id)));
    }
  }

  private FetchContext sessionless(FetchSessionRequest request, @Nullable Object connection) {
    FetchSession known = implicit.get(connection);
    if (connection == null || (known != null && known.current() != null)) {
      return newImplicit().beginFull(request.partitions());
    }
    FetchSession session =
        Objects.requireNonNullElseGet(removeImplicit(connection), this::newImplicit);
    FetchContext context = session.beginFull(request.partitions());
    if (partitions + implicitPartitions + context.partitionCount() <= maxPartitions
        && hasShortNames(request)) {
      session.isCached = true;
      implicit.put(connection, session);
      implicitPartitions += context.partitionCount();
    }
    return context;
  }

  private FetchSession newImplicit() {
    return new FetchSession(FetchSession.IMPLICIT, false, clock);
  }

  private FetchContext incremental(FetchSessionRequest request) {
    FetchSession session = sessions.get(request.sessionId());
    ErrorCode error = check(session, request);
    if (session == null || error != ErrorCode.NONE) {
      return new FetchContext(error, newImplicit(), null);
    }
    remove(session.id);
    FetchContext context = session.beginIncremental(request.partitions(), request.forgotten());
    if (context.partitionCount() == 0) {
      return context;
    }
    if (!makeRoom(request, context.partitionCount(), session.isPrivileged)) {
      session.close();
      return new FetchContext(ErrorCode.FETCH_SESSION_ID_NOT_FOUND, newImplicit(), null);
    }
    keep(session);
    return context;
  }

  private static ErrorCode check(@Nullable FetchSession session, FetchSessionRequest request) {
    if (session == null) {
      return ErrorCode.FETCH_SESSION_ID_NOT_FOUND;
    }
    if (session.nextEpoch() != request.epoch()) {
      return ErrorCode.INVALID_FETCH_SESSION_EPOCH;
    }
    return session.usesTopicIds == request.usesTopicIds()
        ? ErrorCode.NONE
        : ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR;
  }

  private void keep(FetchSession session) {
    session.isCached = true;
    sessions.put(session.id, session);
    count(session, session.partitions().size());
    while (partitions + implicitPartitions > maxPartitions) {
      close(removeImplicit(implicit.keySet().iterator().next()));
    }
  }

  private @Nullable FetchSession remove(int id) {
    FetchSession session = sessions.remove(id);
    if (session != null) {
      count(session, -uncache(session));
    }
    return session;
  }

  private void count(FetchSession session, int change) {
    if (session.isPrivileged) {
      followerPartitions += change;
      followerMemory.add((long) change * BYTES_PER_PARTITION);
    } else {
      partitions += change;
    }
  }

  private @Nullable FetchSession removeImplicit(Object connection) {
    FetchSession session = implicit.remove(connection);
    implicitPartitions -= uncache(session);
    return session;
  }

  /** Returns the number of partitions that the cache is rid of. */
  private static int uncache(@Nullable FetchSession session) {
    if (session == null) {
      return 0;
    }
    session.isCached = false;
    return session.partitions().size();
  }

  private static void close(@Nullable FetchSession session) {
    if (session != null) {
      session.close();
    }
  }

  private static boolean hasShortNames(FetchSessionRequest request) {
    for (FetchPartition partition : request.partitions()) {
      if (partition.key().topic().length() > MAX_TOPIC_LENGTH) {
        return false;
      }
    }
    return true;
  }

  private boolean makeRoom(FetchSessionRequest request, int partitionCount, boolean isPrivileged) {
    long bytes = (long) partitionCount * BYTES_PER_PARTITION;
    boolean canFit =
        isPrivileged ? bytes <= followerMemory.limitBytes() : partitionCount <= maxPartitions;
    if (!canFit || !hasShortNames(request)) {
      return false;
    }
    while (sessions.size() >= maxSessions
        || (isPrivileged
            ? !followerMemory.hasRoomFor(bytes)
            : partitions + partitionCount > maxPartitions)) {
      if (!evictOne(isPrivileged && sessions.size() >= maxSessions)) {
        return false;
      }
    }
    return true;
  }

  private boolean evictOne(boolean mayEvictConsumer) {
    for (FetchSession oldest : sessions.values()) {
      if (clock.monotonicNs() - oldest.lastUsedNs() >= MIN_EVICTION_NS
          || (mayEvictConsumer && !oldest.isPrivileged)) {
        close(remove(oldest.id));
        evictions++;
        return true;
      }
      if (!mayEvictConsumer) {
        break;
      }
    }
    return false;
  }

  private int unusedId() {
    int id;
    do {
      id = 1 + randomness.nextInt(Integer.MAX_VALUE - 1);
    } while (sessions.containsKey(id));
    return id;
  }
}
