package io.barnabas.coordinator.group.member;

/**
 * The settings that count for the members of one group.
 *
 * @param assignmentIntervalMs the least time between two target assignments (KIP-1263)
 * @param maxSize how many members it may have
 */
public record MemberSettings(
    int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs, int maxSize) {}
