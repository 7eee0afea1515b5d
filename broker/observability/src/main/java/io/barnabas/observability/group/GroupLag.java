package io.barnabas.observability.group;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.function.Predicate;

/**
 * A group and how far it is behind.
 *
 * @param protocol classic, consumer or another
 */
public record GroupLag(
    String id, String state, String protocol, List<Member> members, List<PartitionLag> partitions) {

  /**
   * A member.
   *
   * @param assigned how many partitions it has
   */
  public record Member(String id, String client, String host, int assigned) {}

  /** Messages left to read, of all partitions. */
  @JsonProperty
  public long lag() {
    return partitions.stream().mapToLong(partition -> Math.max(0, partition.lag())).sum();
  }

  /** How old the oldest message is that is left to read. */
  @JsonProperty
  public long lagMs() {
    return partitions.stream().mapToLong(PartitionLag::lagMs).max().orElse(0);
  }

  /** The group with only its partitions of some topics. */
  public GroupLag inTopics(Predicate<String> topics) {
    return new GroupLag(
        id,
        state,
        protocol,
        members,
        partitions.stream().filter(it -> topics.test(it.topic())).toList());
  }
}
