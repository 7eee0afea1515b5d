package io.barnabas.broker.peer;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BrokerRegistration.Endpoint;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * Looks up each other broker when it registers or is unfenced. The outage that causes an election
 * may take DNS down too, and a follower may never have connected to the new leader.
 */
public record PeerAddresses(BrokerConfig config, Transport toBrokers) {
  public void follow(ControllerLink controller) {
    lookUp(Map.of(), controller.image().brokers());
    controller.addListener((before, after, _) -> lookUp(before.brokers(), after.brokers()));
  }

  private void lookUp(
      Map<Integer, BrokerRegistration> before, Map<Integer, BrokerRegistration> after) {
    for (BrokerRegistration broker : after.values()) {
      if (broker.id() != config.nodeId() && !broker.equals(before.get(broker.id()))) {
        Endpoint endpoint = broker.endpoint(config.interBrokerListener());
        if (endpoint != null) {
          toBrokers.lookUpAhead(
              InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port()));
        }
      }
    }
  }
}
