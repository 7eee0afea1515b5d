package io.barnabas.broker.cluster;

import io.barnabas.environment.Transport;

/** How this node reaches the others, with the security of their listeners. */
public interface NodeTransports {
  Transport toBrokers();

  Transport toControllers();
}
