package io.barnabas.client.metadata;

import io.barnabas.client.network.BrokerAddress;
import org.jspecify.annotations.Nullable;

/**
 * A broker of the cluster.
 *
 * <pre>{@code
 * Node leader = cluster.view().node(cluster.topic("orders").leaderOf(0));
 * }</pre>
 */
public record Node(int id, BrokerAddress address, @Nullable String rack) {}
