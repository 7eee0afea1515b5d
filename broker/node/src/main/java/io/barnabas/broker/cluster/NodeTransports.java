package io.barnabas.broker.cluster;

import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.objectstore.ObjectStores;
import io.barnabas.plugin.Plugins;
import java.util.Optional;

/** How this node reaches the others, with the security of their listeners. */
public interface NodeTransports {
  Transport toBrokers();

  Transport toControllers();

  /**
   * To the source of a link, with its TLS and SASL. It neither throws nor blocks: bad settings fail
   * the connections. A network whose {@link #toBrokers} has credentials must override it.
   */
  @Internal
  default Transport toSource(MirrorLink link) {
    return toBrokers();
  }

  /** The plugins of this node. A simulated one has none. */
  @Internal
  default Plugins plugins() {
    return Plugins.NONE;
  }

  /** Opens the store of {@code remote.storage.url}; the caller closes it. */
  @Internal
  default Optional<ObjectStore> openObjectStore(BrokerConfig config) {
    return ObjectStores.open(config);
  }
}
