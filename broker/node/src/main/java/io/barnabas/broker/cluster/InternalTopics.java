package io.barnabas.broker.cluster;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The coordinators' topics, which clients may neither make nor cut. */
public final class InternalTopics {
  /** The log of the coordinators of groups. */
  public static final String OFFSETS = CoordinatorTopics.OFFSETS;

  /** The log of the coordinators of transactions. */
  public static final String TRANSACTIONS = CoordinatorTopics.TRANSACTIONS;

  /** The log of the share coordinators. */
  public static final String SHARE_STATE = CoordinatorTopics.SHARE_STATE;

  private InternalTopics() {}

  public static boolean contains(String name) {
    return CoordinatorTopics.contains(name);
  }

  /**
   * By broker, how many partitions of these topics it leads, and so how many coordinators it has.
   *
   * @param leaderless makes what is thrown for a topic with a partition that has no leader
   */
  public static Map<Integer, Integer> coordinatorsByBroker(
      ClusterImage image, List<String> names, Function<String, RuntimeException> leaderless) {
    for (String name : names) {
      if (coordinatorsByBroker(image, List.of(name)).containsKey(PartitionImage.NO_LEADER)) {
        throw leaderless.apply(name);
      }
    }
    return coordinatorsByBroker(image, names);
  }

  /** The same, with the partitions that have no leader under {@link PartitionImage#NO_LEADER}. */
  public static Map<Integer, Integer> coordinatorsByBroker(ClusterImage image, List<String> names) {
    Map<Integer, Integer> coordinators = new TreeMap<>();
    for (String name : names) {
      TopicImage topic = image.topics().find(name);
      if (topic != null) {
        topic.partitions().forEach(it -> coordinators.merge(it.leader(), 1, Integer::sum));
      }
    }
    return coordinators;
  }
}
