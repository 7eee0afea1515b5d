package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.assignor.GroupAssignment;
import io.barnabas.coordinator.group.assignor.MemberSpec;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;

/**
 * Gives every partition at least one member, and every member at least one partition. If members
 * outnumber partitions, they are spread evenly. Existing assignments are kept where possible.
 */
final class SimpleAssignor {
  static final String NAME = "simple";

  private record Partition(Uuid topicId, int number) {}

  private final SortedMap<String, MemberSpec> members;
  private final Map<String, Assignment.Builder> assigned = new HashMap<>();
  private final Map<String, Integer> loads = new HashMap<>();

  private SimpleAssignor(SortedMap<String, MemberSpec> members) {
    this.members = members;
  }

  /** Topics with the same subscribers are distributed together. */
  static GroupAssignment assign(SortedMap<String, MemberSpec> members, Assignment assignable) {
    SimpleAssignor assignor = new SimpleAssignor(members);
    Map<List<String>, Set<Partition>> pools = new LinkedHashMap<>();
    assignable
        .topics()
        .forEach(
            (id, numbers) -> {
              Set<Partition> pool =
                  pools.computeIfAbsent(assignor.subscribersOf(id), _ -> new LinkedHashSet<>());
              numbers.forEach(number -> pool.add(new Partition(id, number)));
            });
    pools.remove(List.<String>of());
    pools.forEach(assignor::distribute);
    Map<String, Assignment> result = new HashMap<>();
    assignor.assigned.forEach((memberId, builder) -> result.put(memberId, builder.build()));
    return new GroupAssignment(result);
  }

  private List<String> subscribersOf(Uuid topicId) {
    return members.entrySet().stream()
        .filter(member -> member.getValue().subscribedTopicIds().contains(topicId))
        .map(Map.Entry::getKey)
        .toList();
  }

  private void distribute(List<String> subscribers, Set<Partition> pool) {
    int sharing = Math.ceilDiv(subscribers.size(), pool.size());
    Map<Partition, Integer> freePlaces = new LinkedHashMap<>();
    pool.forEach(partition -> freePlaces.put(partition, sharing));
    List<Portion> portions = portions(subscribers, pool, sharing * pool.size());
    portions.forEach(portion -> portion.take(portion.before, freePlaces));
    portions.forEach(portion -> portion.take(freePlaces.keySet(), freePlaces));
    for (Portion portion : portions) {
      Assignment.Builder builder =
          assigned.computeIfAbsent(portion.memberId, _ -> Assignment.builder());
      portion.taken.forEach(partition -> builder.add(partition.topicId(), partition.number()));
      loads.merge(portion.memberId, portion.taken.size(), Integer::sum);
    }
  }

  /**
   * Divides the slots evenly. The remainder goes first to members that already have an extra
   * partition, then to those with the fewest partitions in other pools.
   */
  private List<Portion> portions(List<String> subscribers, Set<Partition> pool, int places) {
    int least = places / subscribers.size();
    List<Portion> portions =
        subscribers.stream()
            .map(memberId -> new Portion(memberId, before(memberId, pool), least))
            .sorted(
                Comparator.comparing((Portion it) -> it.before.size() <= least)
                    .thenComparing(it -> loads.getOrDefault(it.memberId, 0)))
            .toList();
    portions.subList(0, places % subscribers.size()).forEach(portion -> portion.size++);
    return portions;
  }

  private List<Partition> before(String memberId, Set<Partition> pool) {
    List<Partition> before = new ArrayList<>();
    Objects.requireNonNull(members.get(memberId))
        .current()
        .topics()
        .forEach((id, numbers) -> numbers.forEach(number -> before.add(new Partition(id, number))));
    before.retainAll(pool);
    return before;
  }

  /** One member's share of a pool of partitions. */
  private static final class Portion {
    private final String memberId;
    private final List<Partition> before;
    private final Set<Partition> taken = new HashSet<>();
    private int size;

    Portion(String memberId, List<Partition> before, int size) {
      this.memberId = memberId;
      this.before = before;
      this.size = size;
    }

    void take(Collection<Partition> offered, Map<Partition, Integer> freePlaces) {
      List<Partition> chosen =
          offered.stream()
              .filter(it -> freePlaces.containsKey(it) && !taken.contains(it))
              .limit(size - taken.size())
              .toList();
      taken.addAll(chosen);
      chosen.forEach(
          it -> freePlaces.computeIfPresent(it, (_, free) -> free == 1 ? null : free - 1));
    }
  }
}
