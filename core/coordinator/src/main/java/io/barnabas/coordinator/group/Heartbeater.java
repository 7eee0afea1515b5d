package io.barnabas.coordinator.group;

import io.barnabas.environment.Internal;

/**
 * The sender of a heartbeat.
 *
 * @param takesShortInterval whether its client waits longer for a response than the heartbeat
 *     interval
 */
@Internal
public record Heartbeater(Requester requester, boolean takesShortInterval) {}
