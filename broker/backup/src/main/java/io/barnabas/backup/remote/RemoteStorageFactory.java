package io.barnabas.backup.remote;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.config.BrokerConfig;
import java.util.Optional;

/** Adds tiered storage and backup to a node that has a bucket. */
public final class RemoteStorageFactory implements NodeFeature.Factory {
  @Override
  public Optional<NodeFeature> create(BrokerConfig config, NodeServices node) {
    return node.network()
        .openObjectStore(config)
        .map(store -> new OwnedBucket(node.home(), store, node.controller(), config))
        .map(bucket -> new RemoteStorage(config, bucket, node));
  }
}
