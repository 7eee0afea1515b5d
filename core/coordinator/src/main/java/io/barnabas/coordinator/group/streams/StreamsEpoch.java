package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.consumer.GroupEpoch;
import java.util.Collections;
import java.util.SortedMap;

/**
 * A streams group's epoch, and the inputs that it was computed from.
 *
 * @param validatedTopologyEpoch the topology's epoch if all its topics existed, or else -1
 */
record StreamsEpoch(
    GroupEpoch group, int validatedTopologyEpoch, SortedMap<String, String> assignmentConfigs) {
  static final StreamsEpoch FIRST =
      new StreamsEpoch(new GroupEpoch(1, 0, 0), -1, Collections.emptySortedMap());

  int epoch() {
    return group.epoch();
  }
}
