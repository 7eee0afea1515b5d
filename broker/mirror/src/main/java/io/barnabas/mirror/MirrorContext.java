package io.barnabas.mirror;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.share.HostedShares;
import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import java.util.List;

/** The parts of this broker that mirroring works with. */
public record MirrorContext(
    BrokerConfig config,
    NodeServices node,
    HostedMirrors hosted,
    HostedCoordinators<GroupCoordinator> groups,
    HostedShares shares) {

  /** Creates new connections for the home shard. The caller must close them. */
  OtherBrokers otherBrokers() {
    return new OtherBrokers(config, List.of(node.home()), node.network().toBrokers(), node.image());
  }
}
