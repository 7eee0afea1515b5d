package io.barnabas.metadata.takeover;

import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Looks for what this node could not serve as Kafka did. What is only about security is refused:
 * nobody is to find data open that were closed.
 */
public final class MetadataReview {
  /** Directory ids below this stand for "unknown" and the like, not for a directory (KIP-858). */
  private static final long RESERVED_DIRECTORY_IDS = 100;

  private final ClusterImage image;
  private final int nodeId;
  private final List<Finding> findings = new ArrayList<>();

  private MetadataReview(ClusterImage image, int nodeId) {
    this.image = image;
    this.nodeId = nodeId;
  }

  /**
   * Gives everything that is not simply taken over.
   *
   * @param image Kafka's
   * @param controllers those that share its metadata
   * @param directoryIds of the log directories that are there
   */
  public static List<Finding> of(
      ClusterImage image, Set<Integer> controllers, int nodeId, Set<Uuid> directoryIds) {
    MetadataReview review = new MetadataReview(image, nodeId);
    review.reviewControllers(controllers);
    review.reviewFeatures();
    review.reviewBrokers();
    review.reviewReplicas();
    review.reviewDirectories(directoryIds);
    review.reviewTokens();

    review.findings.addAll(ConfigReview.of(image));
    return List.copyOf(review.findings);
  }

  private void reviewControllers(Set<Integer> controllers) {
    Set<Integer> others = new TreeSet<>(controllers);
    if (others.remove(nodeId) ? !others.isEmpty() : !controllers.isEmpty()) {
      findings.add(
          Finding.refused(
              "the metadata are those of the controllers %s, and this is node %d: only a single node that is broker and controller can be taken over by itself; to keep it in its cluster, start with its server.properties"
                  .formatted(new TreeSet<>(controllers), nodeId)));
    }
  }

  private void reviewFeatures() {
    image
        .features()
        .forEach(
            (name, level) ->
                KnownFeature.obstacle(name, level).map(Finding::refused).ifPresent(findings::add));
  }

  private void reviewBrokers() {
    Set<Integer> others = new TreeSet<>(image.brokers().keySet());
    others.remove(nodeId);
    if (!others.isEmpty()) {
      findings.add(Finding.leftBehind("the registrations of the brokers " + others));
    }
  }

  private void reviewReplicas() {
    List<String> elsewhere = new ArrayList<>();
    for (TopicImage topic : image.topics().all()) {
      for (int partition = 0; partition < topic.partitions().size(); partition++) {
        PartitionImage found = topic.partitions().get(partition);
        if (!found.replicas().equals(List.of(nodeId))) {
          elsewhere.add("%s-%d on %s".formatted(topic.name(), partition, found.replicas()));
        }
      }
    }
    if (!elsewhere.isEmpty()) {
      findings.add(
          Finding.refused(
              "%d partitions are not on node %d alone (%s): this is a directory of a cluster of several brokers; reassign them to node %d first"
                  .formatted(elsewhere.size(), nodeId, elsewhere.getFirst(), nodeId)));
    }
  }

  private void reviewDirectories(Set<Uuid> directoryIds) {
    Set<Uuid> missing = new TreeSet<>(Comparator.comparing(Uuid::toString));
    BrokerRegistration own = image.brokers().get(nodeId);
    if (own != null) {
      missing.addAll(own.logDirs());
    }
    for (TopicImage topic : image.topics().all()) {
      topic.partitions().stream()
          .map(PartitionImage::replicaSet)
          .map(ReplicaSet::directories)
          .forEach(missing::addAll);
    }
    missing.removeAll(directoryIds);
    missing.removeIf(MetadataReview::isReserved);
    if (!missing.isEmpty()) {
      findings.add(
          Finding.refused(
              "the log directories with the ids "
                  + missing
                  + " are not there: name all of Kafka's log.dirs"));
    }
  }

  private static boolean isReserved(Uuid id) {
    return id.mostSignificantBits() == 0
        && id.leastSignificantBits() >= 0
        && id.leastSignificantBits() < RESERVED_DIRECTORY_IDS;
  }

  private void reviewTokens() {
    if (!image.tokens().isEmpty()) {
      findings.add(
          Finding.kept(
              "%d delegation tokens: they need Kafka's delegation.token.secret.key here too"
                  .formatted(image.tokens().size())));
    }
  }
}
