package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.consumer.GroupEpoch;
import java.util.Collections;
import java.util.SortedMap;

/**
 * The epoch of a streams group, with what it was made for.
 *
 * @param validatedTopologyEpoch of the topology whose topics were all there; else -1
 */
record StreamsEpoch(
    GroupEpoch group, int validatedTopologyEpoch, SortedMap<String, String> assignmentConfigs) {
  static final StreamsEpoch FIRST =
      new StreamsEpoch(new GroupEpoch(1, 0, 0), -1, Collections.emptySortedMap());

  int epoch() {
    return group.epoch();
  }
}
