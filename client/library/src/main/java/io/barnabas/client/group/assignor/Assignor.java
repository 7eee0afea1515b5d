package io.barnabas.client.group.assignor;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.TopicPartition;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Shares out the partitions of a classic group. For a way of your own, name a public class like
 * this one in {@code partition.assignment.strategy}:
 *
 * <pre>{@code
 * class AllToOne implements Assignor {
 *   public String wireName() {
 *     return "all-to-one";
 *   }
 *
 *   public Map<String, List<TopicPartition>> assign(
 *       Map<String, Integer> partitionCounts, Collection<MemberSubscription> members) {
 *     MemberSubscription first = Collections.min(members, MemberSubscription.ORDER);
 *     return StandardAssignor.RANGE.assign(partitionCounts, List.of(first));
 *   }
 * }
 * }</pre>
 */
public interface Assignor {
  /** The name that members vote for. */
  String wireName();

  /**
   * Whether members keep what they have while the group rebalances. Then a partition that moves
   * goes to nobody first (KIP-429).
   */
  default boolean isCooperative() {
    return false;
  }

  /**
   * Shares out partitions. On the client's own thread, so it must not wait.
   *
   * @param partitionCounts of the topics that are there
   * @return the partitions of each member, by member id; one that is left out gets none
   */
  Map<String, List<TopicPartition>> assign(
      Map<String, Integer> partitionCounts, Collection<MemberSubscription> members);

  /**
   * The assignors in {@code partition.assignment.strategy}.
   *
   * @throws ClientException if one is unknown
   */
  static List<Assignor> parseList(String names) {
    return Arrays.stream(names.split(","))
        .map(String::strip)
        .map(name -> StandardAssignor.named(name).orElseGet(() -> load(name)))
        .toList();
  }

  private static Assignor load(String name) {
    try {
      return Class.forName(name, false, Thread.currentThread().getContextClassLoader())
          .asSubclass(Assignor.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException | ClassCastException e) {
      throw ClientProperties.invalid(
          "partition.assignment.strategy",
          name,
          "range, roundrobin, sticky or cooperative-sticky, or a public class that implements "
              + Assignor.class.getName(),
          e);
    }
  }
}
