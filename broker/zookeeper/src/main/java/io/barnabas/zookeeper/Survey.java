package io.barnabas.zookeeper;

import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.takeover.ConfigReview;
import io.barnabas.metadata.takeover.Finding;
import io.barnabas.zookeeper.layout.ClusterZnodes;
import io.barnabas.zookeeper.layout.LiveBroker;
import io.barnabas.zookeeper.layout.Mirror;
import io.barnabas.zookeeper.layout.TopicZnodes;
import io.barnabas.zookeeper.session.Znodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Tells what a controller would find in ZooKeeper.
 *
 * @param running the ids of the brokers that are running
 */
public record Survey(ClusterImage image, Set<Integer> running, List<Finding> findings) {
  /** Looks, and changes nothing. Blocking. */
  public static Survey of(Znodes znodes, String clusterId, BrokerConfig config) {
    Mirror mirror = Mirror.of(znodes);
    ClusterZnodes layout = new ClusterZnodes(mirror);
    ClusterImage image = layout.read(ClusterImage.empty(clusterId));
    List<Finding> findings = new ArrayList<>(ConfigReview.of(image));
    layout
        .encryptedConfigs()
        .forEach(
            name ->
                findings.add(
                    Finding.leftBehind(
                        "the encrypted config " + name + ": set it in server.properties")));
    List<String> oldGroups =
        znodes.children(List.of("/consumers"), _ -> false).getOrDefault("/consumers", List.of());
    if (!oldGroups.isEmpty()) {
      findings.add(
          Finding.leftBehind(
              "the offsets that the groups "
                  + oldGroups
                  + " keep in ZooKeeper: brokers do not serve them"));
    }
    List<String> doomed = mirror.children(TopicZnodes.DELETIONS);
    if (!doomed.isEmpty() && config.deleteTopicEnable()) {
      findings.add(
          Finding.kept("the request to delete the topics " + doomed + ": they will be deleted"));
    }
    if (znodes.read("/controller").filter(it -> it.owner() == 0).isPresent()) {
      findings.add(
          Finding.refused("Kafka's own migration to KRaft has begun: finish it, or revert it"));
    }
    return new Survey(image, LiveBroker.all(znodes).keySet(), List.copyOf(findings));
  }
}
