package io.barnabas.console.cluster;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.placement.RackGoal;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.UnwritableMessageException;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the inputs of the {@link RackGoal}: the brokers' racks, and which brokers are draining. */
public record Racks(Cluster cluster) {
  private static final ConfigResource ALL_BROKERS =
      new ConfigResource(ConfigResource.Type.BROKER, "");

  /** Lists the brokers and their racks. Fenced brokers are included, except on Kafka before 4.0. */
  public List<Place> brokers() {
    if (!cluster.anyConnection().serves(ApiKey.DESCRIBE_CLUSTER)) {
      return inService();
    }
    DescribeClusterResponse response;
    try {
      response =
          cluster.askAny(
              new DescribeClusterRequest().includeFencedBrokers(true),
              DescribeClusterResponse.class);
    } catch (ClientException e) {
      if (e.getCause() instanceof UnwritableMessageException) {
        return inService();
      }
      throw e;
    }
    ServerErrorException.check(response.errorCode(), response.errorMessage());
    return response.brokers().stream().map(it -> new Place(it.brokerId(), it.rack())).toList();
  }

  private List<Place> inService() {
    return cluster.view().nodes().values().stream()
        .map(it -> new Place(it.id(), it.rack()))
        .toList();
  }

  public Set<Integer> draining() {
    Map<String, String> shown = new HashMap<>();
    for (ConfigEntry it : new ConfigAdmin(cluster).describe(ALL_BROKERS)) {
      if (it.value() != null) {
        shown.put(it.name(), it.value());
      } else if (it.name().startsWith("balancer.")) {
        throw new ClientException(
            "Apache Kafka brokers do not report which brokers are draining: name a Barnabas broker in --bootstrap-server");
      }
    }
    return ClusterState.DRAINING.read(shown);
  }

  public RackGoal goal() {
    List<Place> brokers = brokers();
    RackGoal ofAll = new RackGoal(brokers, Set.of());
    return ofAll.applies() ? new RackGoal(brokers, draining()) : ofAll;
  }

  /** The partitions that span fewer racks than they could; null if racks are not used. */
  public @Nullable List<TopicPartition> misplaced() {
    RackGoal goal = goal();
    if (!goal.applies()) {
      return null;
    }
    return cluster.describeAllTopics().partitions().entrySet().stream()
        .filter(it -> goal.lacking(it.getValue().replicas()) > 0)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
