package io.barnabas.broker;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.quota.ClientQuotas;
import io.barnabas.broker.security.SecurityValidator;
import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.quorum.QuorumStore;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives handlers the parts that brokers and controllers both have. */
public sealed interface NodeParts permits BrokerParts, ControllerParts {
  /** What the node was started with. */
  BrokerConfig config();

  /** The cluster as this node knows it, for any shard. */
  Supplier<ClusterImage> image();

  ControllerClient controller();

  /** The controllers' quorum; none where the node is alone, or has a ZooKeeper. */
  Optional<QuorumStore> quorum();

  /** Decides who may do what at this node's listeners. */
  AccessControl access();

  default SecurityValidator securityValidator() {
    return this instanceof BrokerParts broker
        ? new SecurityValidator(broker.config(), image())
        : SecurityValidator.NONE;
  }

  /** Keeps the clients of these listeners to their quotas. */
  ClientQuotas quotas();
}
