package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.member.MemberSettings;
import io.barnabas.coordinator.group.streams.task.StickyAssignor;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The effective settings of one streams group.
 *
 * @param initialDelayMs how long to wait for more members after the first joins an empty group
 * @param taskOffsetIntervalMs passed on to members
 * @param acceptableRecoveryLag passed on to members
 */
public record StreamsSettings(
    MemberSettings members,
    int initialDelayMs,
    StickyAssignor.Rules rules,
    int taskOffsetIntervalMs,
    long acceptableRecoveryLag) {
  /**
   * Returns the settings that are stored with the group epoch, under Kafka's names. Changing one
   * triggers a new assignment.
   */
  SortedMap<String, String> assignmentConfigs() {
    SortedMap<String, String> configs = new TreeMap<>();
    configs.put("num.standby.replicas", Integer.toString(rules.standbys()));
    if (!rules.tags().isEmpty()) {
      configs.put("rack.aware.assignment.tags", String.join(",", rules.tags()));
    }
    return configs;
  }
}
