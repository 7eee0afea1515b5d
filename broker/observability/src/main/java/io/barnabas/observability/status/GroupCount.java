package io.barnabas.observability.status;

/**
 * How many groups of one kind this broker coordinates.
 *
 * @param protocol classic or consumer
 * @param state as clients know it, such as Stable
 */
public record GroupCount(String protocol, String state, long groups) {}
