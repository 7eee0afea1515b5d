package io.barnabas.broker;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.quota.ClientQuotas;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.session.BrokerSessions;
import io.barnabas.metadata.store.SharedStore;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.quorum.QuorumStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Gives the handlers of a controller's listener what they work with.
 *
 * @param home the controller's shard
 */
record ControllerParts(
    BrokerConfig config,
    Shard home,
    Supplier<ClusterImage> image,
    ControllerClient controller,
    AccessControl access,
    BrokerSessions sessions,
    SharedStore store,
    Supplier<List<String>> securityFindings,
    NodeAlerts alerts)
    implements NodeParts {
  int nodeId() {
    return config.nodeId();
  }

  @Override
  public Optional<QuorumStore> quorum() {
    return store instanceof QuorumStore quorum ? Optional.of(quorum) : Optional.empty();
  }

  /** Brokers have charged the clients for whom they ask. */
  @Override
  public ClientQuotas quotas() {
    return ClientQuotas.none();
  }
}
