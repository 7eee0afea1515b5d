package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import java.util.List;

/** Decides whether copied and imported messages keep their partitions. */
enum Partitioning {
  /** They do, or nothing is sent. */
  KEEP,
  /** Their keys decide, as for new messages. */
  BY_KEY,
  /** They do, unless the topic lacks one of them; then the keys decide for all. */
  KEEP_IF_POSSIBLE;

  static Partitioning of(Request request) {
    return switch (request.text("partitions")) {
      case "" -> KEEP_IF_POSSIBLE;
      case "keep" -> KEEP;
      case "key" -> BY_KEY;
      default -> throw new BadRequestException("partitions is keep or key");
    };
  }

  /** Whether they are kept, where the highest of them is that one. */
  boolean keeps(Cluster cluster, String topic, int highest) {
    if (this == BY_KEY || highest <= 0) {
      return this != BY_KEY;
    }
    ClusterView _ = cluster.describeTopics(List.of(topic), true); // creates it as a producer would
    int count = cluster.topic(topic).partitions().size();
    if (highest >= count && this == KEEP) {
      throw new BadRequestException(
          "%s has no partition %d. Nothing was sent. Add partitions, or let the keys choose them (partitions=key)"
              .formatted(topic, highest));
    }
    return highest < count;
  }
}
