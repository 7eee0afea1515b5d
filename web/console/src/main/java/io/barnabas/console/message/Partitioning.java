package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;

/** Decides whether copied and imported messages keep their partitions. */
enum Partitioning {
  /**
   * Messages keep their partitions. If the topic lacks one of these partitions, nothing is sent.
   */
  KEEP,
  /** Messages are partitioned by key, like new messages. */
  BY_KEY,
  /**
   * Messages keep their partitions if the topic has them all. Otherwise all are partitioned by key.
   */
  KEEP_IF_POSSIBLE;

  static Partitioning of(Request request) {
    return switch (request.text("partitions")) {
      case "" -> KEEP_IF_POSSIBLE;
      case "keep" -> KEEP;
      case "key" -> BY_KEY;
      default -> throw new BadRequestException("the parameter partitions must be keep or key");
    };
  }

  /** Whether messages keep their partitions, given the highest partition number among them. */
  boolean keeps(Cluster cluster, String topic, int highest) {
    if (this == BY_KEY || highest <= 0) {
      return this != BY_KEY;
    }
    int count = cluster.topic(topic).partitions().size();
    if (highest >= count && this == KEEP) {
      throw new BadRequestException(
          "%s has no partition %d. Nothing was sent. Add partitions, or let the keys choose them (partitions=key)"
              .formatted(topic, highest));
    }
    return highest < count;
  }
}
