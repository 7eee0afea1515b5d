package io.barnabas.broker.metrics;

import io.barnabas.protocol.ApiKey;

/**
 * The requests whose phases are measured. Histograms for every API would take megabytes per shard.
 */
public enum RequestKind {
  PRODUCE("Produce", ApiKey.PRODUCE),
  METADATA("Metadata", ApiKey.METADATA),
  FETCH_CONSUMER("FetchConsumer", ApiKey.FETCH),
  FETCH_FOLLOWER("FetchFollower", ApiKey.FETCH);

  final String label;
  final ApiKey api;

  RequestKind(String label, ApiKey api) {
    this.label = label;
    this.api = api;
  }
}
