package io.barnabas.broker.remote;

import io.barnabas.broker.cluster.ClusterMember;
import io.barnabas.broker.cluster.NodeTransports;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.metadata.config.BrokerConfig;
import java.util.Optional;

/** Adds tiered storage and backup to a node that has a bucket. */
public final class RemoteStorageFactory implements NodeFeature.Factory {
  @Override
  public Optional<NodeFeature> create(
      BrokerConfig config, ClusterMember member, NodeTransports network) {
    return network
        .openObjectStore(config)
        .map(store -> new OwnedBucket(member.home(), store, member.controller(), config))
        .map(bucket -> new RemoteStorage(config, bucket, member, network.toBrokers()));
  }
}
