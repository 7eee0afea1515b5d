package io.barnabas.zookeeper.feed;

import java.net.InetSocketAddress;

/**
 * Names the broker that is the controller in an epoch.
 *
 * @param address of its listener for brokers, not looked up yet
 */
public record Leader(int id, int epoch, InetSocketAddress address) {}
