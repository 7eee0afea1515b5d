package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.member.MemberSettings;
import io.barnabas.coordinator.group.streams.task.StickyAssignor;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings that count for one streams group.
 *
 * @param initialDelayMs how long an empty group waits for more members after the first
 * @param taskOffsetIntervalMs passed on to members
 * @param acceptableRecoveryLag passed on to members
 */
public record StreamsSettings(
    MemberSettings members,
    int initialDelayMs,
    StickyAssignor.Rules rules,
    int taskOffsetIntervalMs,
    long acceptableRecoveryLag) {
  /** What a group's epoch records of them, under Kafka's names: a change asks for a new target. */
  SortedMap<String, String> assignmentConfigs() {
    SortedMap<String, String> configs = new TreeMap<>();
    configs.put("num.standby.replicas", Integer.toString(rules.standbys()));
    if (!rules.tags().isEmpty()) {
      configs.put("rack.aware.assignment.tags", String.join(",", rules.tags()));
    }
    return configs;
  }
}
