package io.barnabas.mirror;

import io.barnabas.coordinator.group.consumer.EmbeddedProtocol;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeGroupsResponse;
import io.barnabas.protocol.message.DescribeGroupsResponse.DescribedGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers which topics the members of the source's groups are assigned. Offsets alone do not show
 * that a group reads a topic until it commits there. Confined to the home shard.
 */
final class SourceAssignments {
  private static final int BATCH = 100;

  private final Map<String, Set<String>> topics = new HashMap<>();

  Set<String> topicsOf(String group) {
    return topics.getOrDefault(group, Set.of());
  }

  /**
   * Describes the listed groups. Never fails: a group keeps its last known assignment while it
   * rebalances, or while its coordinator does not respond.
   */
  CompletionStage<Void> refresh(Source source, SourceGroups groups) {
    if (groups.pending().isEmpty()) {
      topics.keySet().removeIf(it -> !groups.mayHaveMembers(it));
    }
    Map<Integer, List<SourceGroups.Active>> byBroker =
        groups.active().stream()
            .collect(
                Collectors.groupingBy(
                    SourceGroups.Active::coordinator, TreeMap::new, Collectors.toList()));
    return Stages.all(
        byBroker.entrySet(),
        its ->
            Stages.settled(
                source
                    .inBatches(
                        ids(its.getValue(), true),
                        BATCH,
                        it -> describeClassic(source, its.getKey(), it))
                    .thenCompose(
                        _ ->
                            source.inBatches(
                                ids(its.getValue(), false),
                                BATCH,
                                it -> describe(source, its.getKey(), it)))));
  }

  private static List<String> ids(List<SourceGroups.Active> groups, boolean areClassic) {
    return groups.stream()
        .filter(it -> it.isClassic() == areClassic)
        .map(SourceGroups.Active::id)
        .toList();
  }

  private CompletionStage<Void> describeClassic(Source source, int broker, List<String> ids) {
    return source
        .ask(
            broker,
            ApiKey.DESCRIBE_GROUPS,
            new DescribeGroupsRequest().groups(ids),
            DescribeGroupsResponse.class)
        .thenAccept(
            response ->
                response.groups().forEach(it -> note(it.groupId(), it.groupState(), assigned(it))));
  }

  private static Stream<String> assigned(DescribedGroup group) {
    try {
      return group.members().stream()
          .flatMap(
              it ->
                  EmbeddedProtocol.assignment(it.memberAssignment()).assignedPartitions().stream())
          .map(it -> it.topic())
          .toList()
          .stream();
    } catch (MalformedMessageException _) {
      return Stream.empty(); // A coordinator stores whatever bytes the group's leader sends.
    }
  }

  private CompletionStage<Void> describe(Source source, int broker, List<String> ids) {
    return source
        .ask(
            broker,
            ApiKey.CONSUMER_GROUP_DESCRIBE,
            new ConsumerGroupDescribeRequest().groupIds(ids),
            ConsumerGroupDescribeResponse.class)
        .thenAccept(
            response ->
                response
                    .groups()
                    .forEach(
                        group ->
                            note(
                                group.groupId(),
                                group.groupState(),
                                group.members().stream()
                                    .flatMap(it -> it.assignment().topicPartitions().stream())
                                    .map(it -> it.topicName()))));
  }

  private void note(String group, String state, Stream<String> assigned) {
    if (state.equals("Stable") || state.equals("Empty")) {
      topics.remove(group);
    }
    assigned.forEach(it -> topics.computeIfAbsent(group, _ -> new TreeSet<>()).add(it));
  }
}
