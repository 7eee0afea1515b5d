package io.barnabas.coordinator.share.session;

import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The share sessions of one shard. A session lasts until it is closed or replaced, or its
 * connection ends. Errors are thrown as {@link RefusedException}.
 */
public final class ShareSessions {
  public static final int OPENING_EPOCH = 0;
  public static final int CLOSING_EPOCH = -1;

  private static final int SESSION_BYTES = 240;
  private static final int PARTITION_BYTES = 104;

  public record Member(String groupId, String memberId) {}

  public record Partition(Uuid topicId, int index) {}

  /**
   * The partitions that one request fetches.
   *
   * @param all all partitions in read order, which rotates between requests
   * @param added the partitions that are new to the session
   */
  public record Fetched(List<Partition> all, Set<Partition> added) {}

  private static final class Session {
    final Set<Partition> partitions = new LinkedHashSet<>();
    long connectionId;
    int nextEpoch = 1;

    /**
     * Drives the rotation. The epoch can't: acknowledgements also advance it, which would skip
     * partitions.
     */
    int fetches;

    long bytes;
  }

  private final Map<Member, Session> sessions = new LinkedHashMap<>();
  private final AtomicInteger freeSlots;
  private final StateMemory.Account memory;

  /** Creates an empty session cache that is charged to the process's {@link StateMemory}. */
  public ShareSessions(AtomicInteger freeSlots, StateMemory.Account memory) {
    this.freeSlots = freeSlots;
    this.memory = memory;
  }

  /** Opens or continues a session, and updates its partitions. */
  public Fetched fetch(
      Member member,
      int epoch,
      long connectionId,
      List<Partition> named,
      List<Partition> forgotten) {
    Session session =
        epoch == OPENING_EPOCH ? open(member, connectionId) : advance(member, epoch, connectionId);
    Set<Partition> added = new LinkedHashSet<>();
    for (Partition partition : named) {
      if (session.partitions.add(partition)) {
        added.add(partition);
      }
    }
    if (epoch != OPENING_EPOCH) {
      forgotten.forEach(session.partitions::remove);
    }
    charge(member, session);
    List<Partition> all = new ArrayList<>(session.partitions);
    Collections.rotate(all, -session.fetches++);
    return new Fetched(all, added);
  }

  /** Advances the session epoch for a request that only acknowledges. */
  public void acknowledge(Member member, int epoch, long connectionId) {
    if (epoch == OPENING_EPOCH) {
      throw new RefusedException(
          ErrorCode.INVALID_SHARE_SESSION_EPOCH, "Only ShareFetch opens a share session");
    }
    advance(member, epoch, connectionId);
  }

  /** Returns the partitions in which the member may hold locks. */
  public List<Partition> close(Member member) {
    List<Partition> partitions = List.copyOf(find(member).partitions);
    remove(member);
    return partitions;
  }

  /** Closes the sessions of a connection. */
  public Map<Member, List<Partition>> disconnect(long connectionId) {
    Map<Member, List<Partition>> closed = new LinkedHashMap<>();
    sessions.entrySet().stream()
        .filter(entry -> entry.getValue().connectionId == connectionId)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(member -> closed.put(member, close(member)));
    return closed;
  }

  public int size() {
    return sessions.size();
  }

  public long partitionCount() {
    return sessions.values().stream().mapToLong(session -> session.partitions.size()).sum();
  }

  private Session open(Member member, long connectionId) {
    remove(member);
    if (freeSlots.getAndUpdate(free -> Math.max(0, free - 1)) == 0) {
      throw new RefusedException(
          ErrorCode.SHARE_SESSION_LIMIT_REACHED,
          "The broker has as many share sessions as group.share.max.share.sessions allows");
    }
    Session session = new Session();
    session.connectionId = connectionId;
    sessions.put(member, session);
    return session;
  }

  private Session advance(Member member, int epoch, long connectionId) {
    Session session = find(member);
    if (epoch != session.nextEpoch) {
      throw new RefusedException(
          ErrorCode.INVALID_SHARE_SESSION_EPOCH,
          "The share session expects epoch %d, not %d".formatted(session.nextEpoch, epoch));
    }
    session.nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    session.connectionId = connectionId;
    return session;
  }

  private void charge(Member member, Session session) {
    long bytes =
        SESSION_BYTES
            + HeapAccount.bytesOf(member.groupId())
            + HeapAccount.bytesOf(member.memberId())
            + (long) PARTITION_BYTES * session.partitions.size();
    if (bytes == session.bytes) {
      return;
    }
    if (!memory.hasRoomFor(bytes - session.bytes)) {
      remove(member);
      throw new RefusedException(
          ErrorCode.SHARE_SESSION_LIMIT_REACHED,
          "The broker's memory for share sessions is full: raise the heap");
    }
    memory.add(bytes - session.bytes);
    session.bytes = bytes;
  }

  private Session find(Member member) {
    Session session = sessions.get(member);
    if (session == null) {
      throw new RefusedException(
          ErrorCode.SHARE_SESSION_NOT_FOUND, ErrorCode.SHARE_SESSION_NOT_FOUND.message());
    }
    return session;
  }

  private void remove(Member member) {
    Session session = sessions.remove(member);
    if (session != null) {
      freeSlots.incrementAndGet();
      memory.add(-session.bytes);
    }
  }
}
