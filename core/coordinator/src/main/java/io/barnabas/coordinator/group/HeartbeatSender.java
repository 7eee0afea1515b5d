package io.barnabas.coordinator.group;

/**
 * The sender of a heartbeat.
 *
 * @param takesShortInterval whether the interval can safely be shortened, because the client does
 *     not use it as its response timeout
 */
public record HeartbeatSender(Requester requester, boolean takesShortInterval) {}
