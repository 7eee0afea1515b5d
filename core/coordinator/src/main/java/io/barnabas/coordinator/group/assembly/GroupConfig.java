package io.barnabas.coordinator.group.assembly;

import io.barnabas.coordinator.group.classic.ClassicConfig;
import io.barnabas.coordinator.group.consumer.ConsumerProtocol;
import io.barnabas.coordinator.group.offset.OffsetConfig;

/** Holds the broker's settings of groups, for each part of the coordinator. */
public record GroupConfig(ClassicConfig classic, OffsetConfig offsets, ConsumerProtocol consumer) {}
