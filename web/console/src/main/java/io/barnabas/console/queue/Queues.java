package io.barnabas.console.queue;

import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.console.web.Paging;
import io.barnabas.observability.status.Permit;
import io.barnabas.observability.status.ShareDeliveries;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The share groups of a cluster.
 *
 * @param unread the ids of the groups that were not read because the limit was reached
 */
record Queues(List<Queue> queues, List<String> unread) {
  /**
   * One share group.
   *
   * @param deadLetters null if the group has no dead-letter topic
   * @param failure why the group could not be read, or empty
   */
  record Queue(
      String group,
      String state,
      int members,
      List<Partition> partitions,
      @Nullable DeadLetters deadLetters,
      String failure) {
    List<String> topics() {
      return partitions.stream().map(Partition::topic).distinct().toList();
    }
  }

  /**
   * One share partition.
   *
   * @param lag the number of unfinished offsets, or -1 if unknown
   * @param startOffset the oldest unfinished offset
   * @param deliveries null unless the leader is a Barnabas broker that responds
   */
  record Partition(
      String topic,
      int partition,
      long lag,
      long startOffset,
      @Nullable ShareDeliveries deliveries) {}

  /**
   * A group's dead-letter topic.
   *
   * @param unsent the group's dead letters that were not resent, or -1 if unknown
   * @param isComplete false while they are still being counted
   */
  record DeadLetters(String topic, boolean exists, long unsent, boolean isComplete) {}

  /** A share group with one page of its partitions. */
  record Card(
      String group,
      String state,
      int members,
      List<String> topics,
      @Nullable DeadLetters deadLetters,
      String failure,
      @JsonUnwrapped Paging.Page<Partition> partitions) {
    static Card of(Queue it, Paging.Page<Partition> partitions) {
      return new Card(
          it.group(),
          it.state(),
          it.members(),
          it.topics(),
          it.deadLetters(),
          it.failure(),
          partitions);
    }
  }

  /** The share groups that one user is authorized to see. */
  record Page(List<Queue> queues, long unread) {}

  Page seenWith(Permit permit) {
    return new Page(
        queues.stream()
            .filter(it -> permit.allows(DESCRIBE, GROUP, it.group()))
            .map(it -> seenWith(permit, it))
            .toList(),
        unread.stream().filter(group -> permit.allows(DESCRIBE, GROUP, group)).count());
  }

  static Queue seenWith(Permit permit, Queue all) {
    DeadLetters dead = all.deadLetters();
    return new Queue(
        all.group(),
        all.state(),
        all.members(),
        all.partitions().stream().filter(it -> permit.allows(DESCRIBE, TOPIC, it.topic())).toList(),
        dead != null && permit.allows(DESCRIBE, TOPIC, dead.topic()) ? dead : null,
        all.failure());
  }
}
