package io.barnabas.coordinator.group;

import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.protocol.primitive.Uuid;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The groups of one type on a coordinator. Confined to the coordinator's shard. */
public interface GroupProtocol {
  /** Replays a record. Returns false if the record belongs to another group type. */
  boolean replay(CoordinatorRecord record, RecordOrigin origin);

  /** See {@link StateMachine#onLoaded}. */
  void onLoaded();

  /** See {@link StateMachine#onUnloaded}. */
  void onUnloaded();

  default void onTopicDeleted(Uuid topicId) {}

  /**
   * What a coordinator shares with its protocols.
   *
   * @param hasOffsets whether offsets are committed under a group id
   */
  record Host(
      CoordinatorContext context,
      Groups groups,
      Supplier<TopicCatalog> catalog,
      Predicate<String> hasOffsets,
      GroupMetrics metrics) {}
}
