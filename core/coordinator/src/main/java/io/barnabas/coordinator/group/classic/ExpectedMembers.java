package io.barnabas.coordinator.group.classic;

import io.barnabas.coordinator.group.member.Deadline;
import io.barnabas.coordinator.runtime.HeapAccount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers who was given a member id and is to join with it (KIP-394): a client whose first answer
 * was lost leaves no member behind, only its id here, and that for no longer than its session.
 */
final class ExpectedMembers {
  private static final long ENTRY_BYTES = 340;

  private final Map<String, Deadline> deadlines = new HashMap<>();
  private final HeapAccount heap;

  ExpectedMembers(HeapAccount heap) {
    this.heap = heap;
  }

  static long bytesOf(String memberId) {
    return ENTRY_BYTES + HeapAccount.bytesOf(memberId);
  }

  /**
   * @param deadline when it is expected no more
   */
  void add(String memberId, Deadline deadline) {
    deadlines.put(memberId, deadline);
    heap.accept(bytesOf(memberId));
  }

  boolean contains(String memberId) {
    return deadlines.containsKey(memberId);
  }

  boolean isEmpty() {
    return deadlines.isEmpty();
  }

  /** Returns whether it was expected. */
  boolean remove(String memberId) {
    Deadline deadline = deadlines.remove(memberId);
    if (deadline != null) {
      deadline.cancel();
      heap.accept(-bytesOf(memberId));
    }
    return deadline != null;
  }

  void clear() {
    List.copyOf(deadlines.keySet()).forEach(this::remove);
  }
}
