package io.barnabas.broker.feature;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.share.HostedShares;
import io.barnabas.broker.storage.LogDirReport;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import java.util.function.Function;

/**
 * The parts of a broker that exist only once its metadata is loaded.
 *
 * @param toBrokers creates a transport that reaches this broker in-process on the given shard, and
 *     other brokers over inter-broker connections. Usable once {@link NodeFeature#start} is called.
 */
public record BrokerServices(
    HostedCoordinators<GroupCoordinator> groups,
    HostedCoordinators<TransactionCoordinator> transactions,
    HostedShares shares,
    LogDirReport logDirs,
    Function<Shard, Transport> toBrokers) {}
