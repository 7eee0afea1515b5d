package io.barnabas.observability.status;

import io.barnabas.client.Cluster;

/** A cluster that a console shows. Any thread but a shard's may call. */
public interface ObservedCluster {
  /** Takes a sample of what was written and read. */
  BrokerTraffic traffic();

  /** What is known of it; nobody is asked for that. */
  ClusterFigures cluster();

  /** Whether there may be groups to look after. */
  boolean hasGroups();

  /** A new client, which the caller closes. A broker's own reaches it without a network. */
  Cluster connect();
}
