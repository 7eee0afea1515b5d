package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.UndoLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.coordinator.TransactionLogKey;
import io.barnabas.protocol.coordinator.TransactionLogValue;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The transactional ids of a coordinator, as its records say. To be used on its shard. */
final class Registrations {
  private static final long ID_BYTES = 144;
  private static final long RAISED_BYTES = 64;
  private static final long PARTICIPANT_BYTES = 160;

  private final TrackedMap<String, Registration> byId;

  /**
   * What producers had before their identity was raised for themselves. Only a load takes it from
   * the records, which lack it in a cluster with ZooKeeper. An entry goes with its id.
   */
  private final Map<String, ProducerIdentity> raisedFrom = new HashMap<>();

  private final TrackedMap.Observer<String, ProducerIdentity> raisedHeap;
  private boolean isLoaded;

  Registrations(UndoLog undoLog, HeapAccount heap) {
    this.raisedHeap = heap.weighing((id, _) -> RAISED_BYTES + HeapAccount.bytesOf(id));
    TrackedMap.Observer<String, Registration> weights =
        heap.weighing((id, it) -> bytesOf(id) + bytesOf(it.state().openParticipants()));
    this.byId =
        new TrackedMap<>(
            undoLog,
            (id, before, after) -> {
              weights.onChange(id, before, after);
              if (after == null) {
                noteRaisedFrom(id, null);
              }
            });
  }

  /** The heap of an idle id. The map's key and the latest record each have its text. */
  static long bytesOf(String transactionalId) {
    return ID_BYTES
        + Math.max(
            2 * HeapAccount.bytesOf(transactionalId), HeapAccount.bytesOfId(transactionalId));
  }

  static long bytesOf(Set<Participant> participants) {
    return participants.stream().mapToLong(it -> PARTICIPANT_BYTES + it.topic().length()).sum();
  }

  @Nullable ProducerIdentity raisedFrom(String transactionalId) {
    return raisedFrom.get(transactionalId);
  }

  void noteRaisedFrom(String transactionalId, @Nullable ProducerIdentity former) {
    ProducerIdentity before =
        former == null
            ? raisedFrom.remove(transactionalId)
            : raisedFrom.put(transactionalId, former);
    raisedHeap.onChange(transactionalId, before, former);
  }

  /** A view; not to be iterated over while records are replayed. */
  Collection<Registration> all() {
    return byId.values();
  }

  @Nullable Registration find(String transactionalId) {
    return byId.get(transactionalId);
  }

  /**
   * What is known of an id.
   *
   * @throws RefusedException INVALID_REQUEST for the empty id, INVALID_PRODUCER_ID_MAPPING for one
   *     that is not known
   */
  Registration require(String transactionalId) {
    if (transactionalId.isEmpty()) {
      throw RefusedException.invalidRequest("The transactional id is empty");
    }
    Registration found = byId.get(transactionalId);
    if (found == null) {
      throw new RefusedException(
          ErrorCode.INVALID_PRODUCER_ID_MAPPING, transactionalId + " has no producer id");
    }
    return found;
  }

  /** A null value is a tombstone. */
  void replay(TransactionLogKey key, @Nullable TransactionLogValue value) {
    if (value == null) {
      byId.remove(key.transactionalId());
    } else {
      byId.put(key.transactionalId(), RegistrationRecords.registration(key, value));
      if (!isLoaded) {
        noteRaisedFrom(key.transactionalId(), RegistrationRecords.raisedFrom(value));
      }
    }
  }

  void onLoaded() {
    isLoaded = true;
  }

  CoordinatorRecord recordOf(Registration registration) {
    return RegistrationRecords.of(registration, raisedFrom(registration.transactionalId()));
  }
}
