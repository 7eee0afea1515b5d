package io.barnabas.client.group.assignor;

import io.barnabas.client.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Of each topic, every member gets neighbouring partitions, the first members one more where it
 * does not come out even. Topics with equal counts are so shared alike, and can be joined.
 */
final class RangeAssignment {
  private RangeAssignment() {}

  static Map<String, List<TopicPartition>> assign(
      Map<String, Integer> partitionCounts, Collection<MemberSubscription> members) {
    Map<String, List<TopicPartition>> assignment = new HashMap<>();
    members.forEach(member -> assignment.put(member.memberId(), new ArrayList<>()));
    List<MemberSubscription> ordered = members.stream().sorted(MemberSubscription.ORDER).toList();
    for (Map.Entry<String, Integer> topic : new TreeMap<>(partitionCounts).entrySet()) {
      var takers = ordered.stream().filter(it -> it.topics().contains(topic.getKey())).toList();
      int next = 0;
      for (int i = 0; i < takers.size(); i++) {
        var share = Objects.requireNonNull(assignment.get(takers.get(i).memberId()));
        int left = topic.getValue() - next;
        for (int count = Math.ceilDiv(left, takers.size() - i); count > 0; count--) {
          share.add(new TopicPartition(topic.getKey(), next++));
        }
      }
    }
    return assignment;
  }
}
