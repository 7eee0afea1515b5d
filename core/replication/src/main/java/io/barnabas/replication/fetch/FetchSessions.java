package io.barnabas.replication.fetch;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Internal;
import io.barnabas.environment.Randomness;
import io.barnabas.protocol.ErrorCode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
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
  private final long maxPartitions;
  private long partitions;
  private long evictions;

  /**
   * @param maxSessions how many sessions are kept; a client that finds no place gets full answers
   * @deprecated use {@link #FetchSessions(Clock, Randomness, int, long)}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public FetchSessions(Clock clock, Randomness randomness, int maxSessions) {
    this(clock, randomness, maxSessions, Long.MAX_VALUE);
  }

  /** The same within so much heap. A session that outgrows it ends, and its client starts anew. */
  public FetchSessions(Clock clock, Randomness randomness, int maxSessions, long maxBytes) {
    this.maxPartitions = maxBytes / BYTES_PER_PARTITION;
    this.clock = clock;
    this.randomness = randomness;
    this.maxSessions = maxSessions;
  }

  public int size() {
    return sessions.size();
  }

  @Internal
  public long partitionCount() {
    return partitions;
  }

  @Internal
  public long evictions() {
    return evictions;
  }

  /** Finds out what a request means in the light of its session. */
  public FetchContext begin(FetchSessionRequest request) {
    return switch (request.epoch()) {
      case FetchSession.FINAL_EPOCH -> sessionless(request);
      case FetchSession.INITIAL_EPOCH -> full(request);
      default -> incremental(request);
    };
  }

  private FetchContext sessionless(FetchSessionRequest request) {
    remove(request.sessionId());
    return new FetchContext(ErrorCode.NONE, 0, request.partitions(), null, false);
  }

  private FetchContext full(FetchSessionRequest request) {
    remove(request.sessionId());
    if (request.partitions().isEmpty() || !makeRoom(request, request.partitions().size())) {
      return new FetchContext(ErrorCode.NONE, 0, request.partitions(), null, false);
    }
    FetchSession session =
        new FetchSession(unusedId(), request.usesTopicIds(), clock.monotonicNs());
    session.update(request.partitions(), request.forgotten());
    keep(session);
    return new FetchContext(ErrorCode.NONE, session.id(), request.partitions(), session, false);
  }

  private FetchContext incremental(FetchSessionRequest request) {
    FetchSession session = sessions.get(request.sessionId());
    ErrorCode error = check(session, request);
    if (session == null || error != ErrorCode.NONE) {
      return FetchContext.refused(error);
    }
    remove(session.id());
    session.update(request.partitions(), request.forgotten());
    session.advance(clock.monotonicNs());
    if (session.partitionCount() == 0) {
      return new FetchContext(ErrorCode.NONE, 0, session.wanted(), null, false);
    }
    if (!makeRoom(request, session.partitionCount())) {
      return FetchContext.refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
    }
    keep(session);
    return new FetchContext(ErrorCode.NONE, session.id(), session.wanted(), session, true);
  }

  private static ErrorCode check(@Nullable FetchSession session, FetchSessionRequest request) {
    if (session == null) {
      return ErrorCode.FETCH_SESSION_ID_NOT_FOUND;
    }
    if (session.nextEpoch() != request.epoch()) {
      return ErrorCode.INVALID_FETCH_SESSION_EPOCH;
    }
    return session.usesTopicIds() == request.usesTopicIds()
        ? ErrorCode.NONE
        : ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR;
  }

  private void keep(FetchSession session) {
    sessions.put(session.id(), session);
    partitions += session.partitionCount();
  }

  private void remove(int id) {
    FetchSession session = sessions.remove(id);
    partitions -= session == null ? 0 : session.partitionCount();
  }

  private boolean makeRoom(FetchSessionRequest request, int partitionCount) {
    for (FetchPartition partition : request.partitions()) {
      if (partition.key().topic().length() > MAX_TOPIC_LENGTH) {
        return false;
      }
    }
    while (sessions.size() >= maxSessions || partitions + partitionCount > maxPartitions) {
      if (!evictIdle()) {
        return false;
      }
    }
    return true;
  }

  private boolean evictIdle() {
    Collection<FetchSession> byUse = sessions.values();
    if (byUse.isEmpty()) {
      return false;
    }
    FetchSession oldest = byUse.iterator().next();
    if (clock.monotonicNs() - oldest.lastUsedNs() < MIN_EVICTION_NS) {
      return false;
    }
    remove(oldest.id());
    evictions++;
    return true;
  }

  private int unusedId() {
    int id;
    do {
      id = 1 + randomness.nextInt(Integer.MAX_VALUE - 1);
    } while (sessions.containsKey(id));
    return id;
  }
}
