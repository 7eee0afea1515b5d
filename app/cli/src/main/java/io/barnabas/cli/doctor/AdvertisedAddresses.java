package io.barnabas.cli.doctor;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.metadata.Node;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;

/**
 * Goes to every broker as a client does: to the address that the brokers tell, not to the one that
 * was typed. Most clients that "can't connect" fail there.
 */
record AdvertisedAddresses(Cluster cluster, ClusterFaults faults) {
  List<Finding> findings() {
    return cluster.view().nodes().values().stream()
        .filter(node -> !faults.isDown(node.id()))
        .map(this::check)
        .toList();
  }

  private Finding check(Node node) {
    String told = "Broker " + node.id() + " tells clients to come to " + node.address();
    String remedy =
        " Set advertised.listeners in the configuration of broker " + node.id() + " to a name";
    if (isLoopback(node.address()) && !isAskedOnThisMachine()) {
      return Finding.fault(
          told + ", which is each client's own machine." + remedy + " that clients can reach.");
    }
    for (Node other : cluster.view().nodes().values()) {
      if (other.id() != node.id() && other.address().equals(node.address())) {
        return Finding.fault(
            told
                + ", and so does broker "
                + other.id()
                + ". Give each broker its own address in advertised.listeners.");
      }
    }
    try {
      String clusterId =
          cluster
              .ask(node.id(), new MetadataRequest().topics(List.of()), MetadataResponse.class)
              .clusterId();
      return Objects.equals(clusterId, cluster.view().clusterId())
          ? Finding.good(told + ", and answers there.")
          : Finding.fault(
              told + ", where a broker of another cluster answers." + remedy + " of its own.");
    } catch (ClientException e) {
      return Finding.fault(
          told
              + ". From here that fails: "
              + e.getMessage()
              + "."
              + remedy
              + " that they can reach.");
    }
  }

  private boolean isAskedOnThisMachine() {
    return cluster.config().bootstrapServers().stream().allMatch(AdvertisedAddresses::isLoopback);
  }

  private static boolean isLoopback(BrokerAddress address) {
    try {
      return InetAddress.getByName(address.host()).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
