package io.barnabas.coordinator.group.streams.task;

/** What a member does with a task. */
public enum TaskRole {
  ACTIVE,
  STANDBY,
  /** Never assigned here, but may be in records that Kafka has written. */
  WARMUP
}
