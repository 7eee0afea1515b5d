package io.barnabas.observability.status;

import java.util.Map;

/**
 * What clients have written to this broker and read from it.
 *
 * @param topics those that were used since the start
 * @param allTopics deleted ones too
 */
public record BrokerTraffic(Map<String, Traffic> topics, Traffic allTopics) {}
