package io.barnabas.broker.cluster;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.storage.LogDirWatch;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.replication.follow.ShardFetchers;
import java.util.function.Function;

/**
 * The parts of a node that its features use. They exist as soon as the log directories are open. A
 * feature cannot reach the node's life cycle or the other features through them.
 *
 * @param controller has the newest metadata; confined to the home shard
 * @param controllerClient submits commands from any shard
 * @param image the metadata whose partitions the shards know; any thread may read it
 * @param fetchers returns the fetchers of a shard's replicas, which are confined to that shard
 */
public record NodeServices(
    Shard home,
    NodeTransports network,
    ControllerLink controller,
    ControllerClient controllerClient,
    PublishedImage image,
    Partitions partitions,
    LogDirWatch logDirWatch,
    Function<Shard, ShardFetchers> fetchers) {}
