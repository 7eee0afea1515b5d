package io.barnabas.broker.cluster;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Transport;
import io.barnabas.plugin.Plugins;

/** How this node reaches the others, with the security of their listeners. */
public interface NodeTransports {
  Transport toBrokers();

  Transport toControllers();

  /** The plugins of this node. A simulated one has none. */
  @Internal
  default Plugins plugins() {
    return Plugins.NONE;
  }
}
