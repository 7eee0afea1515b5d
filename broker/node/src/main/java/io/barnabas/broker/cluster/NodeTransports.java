package io.barnabas.broker.cluster;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.objectstore.ObjectStores;
import io.barnabas.plugin.Plugins;
import java.util.Optional;

/** The transports to other nodes, secured as those nodes' listeners require. */
public interface NodeTransports {
  Transport toBrokers();

  Transport toControllers();

  /**
   * Returns a transport to a link's source, with the link's TLS and SASL settings. Never throws or
   * blocks: invalid settings fail the connections instead. Must be overridden if {@link #toBrokers}
   * carries credentials.
   */
  default Transport toSource(MirrorLink link) {
    return toBrokers();
  }

  /** Returns this node's plugins. A simulated node has none. */
  default Plugins plugins() {
    return Plugins.NONE;
  }

  /** Opens the store of {@code remote.storage.url}; the caller closes it. */
  default Optional<ObjectStore> openObjectStore(BrokerConfig config) {
    return ObjectStores.open(config);
  }
}
