package io.barnabas.coordinator.group.member;

/**
 * The effective membership settings of one group.
 *
 * @param assignmentIntervalMs the minimum time between two target assignments (KIP-1263)
 * @param maxSize the maximum number of members
 */
public record MemberSettings(
    int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs, int maxSize) {}
