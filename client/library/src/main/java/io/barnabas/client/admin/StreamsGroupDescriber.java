package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Node;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.message.StreamsGroupDescribeRequest;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.Member;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.Subtopology;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.TaskIds;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.TopicInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Describes a streams group (KIP-1071). A member's assignment is shown as the input partitions of
 * its active tasks.
 */
record StreamsGroupDescriber(Cluster cluster) {
  /**
   * Describes a group.
   *
   * @throws ServerErrorException GROUP_ID_NOT_FOUND if the group does not exist
   */
  GroupDescription describe(String id) {
    Coordinator coordinator = cluster.coordinator(Coordinator.Kind.GROUP, id);
    var request = new StreamsGroupDescribeRequest().groupIds(List.of(id));
    Response response =
        cluster.repeat(
            () ->
                coordinator.ask(
                    request,
                    StreamsGroupDescribeResponse.class,
                    (node, it) -> new Response(node, it.groups().getFirst())));
    return described(response.coordinator(), response.group());
  }

  private record Response(Node coordinator, DescribedGroup group) {
    Response {
      ServerErrorException.check(group.errorCode(), group.errorMessage());
    }
  }

  private GroupDescription described(Node coordinator, DescribedGroup group) {
    var topology = group.topology();
    List<Subtopology> parts = topology == null ? null : topology.subtopologies();
    Map<String, List<TopicView>> inputs = new HashMap<>();
    if (parts != null && !group.members().isEmpty()) {
      ClusterView view =
          cluster.describeTopics(
              parts.stream().flatMap(StreamsGroupDescriber::inputsOf).distinct().toList(), false);
      for (Subtopology part : parts) {
        inputs.put(
            part.subtopologyId(),
            inputsOf(part).map(view::topic).filter(Objects::nonNull).toList());
      }
    }
    return new GroupDescription(
        group.groupId(),
        group.groupState(),
        "",
        coordinator,
        new GroupDescription.Epochs(group.groupEpoch(), group.assignmentEpoch()),
        group.members().stream().map(member -> memberOf(member, inputs)).toList());
  }

  private static Stream<String> inputsOf(Subtopology part) {
    return Stream.concat(
        part.sourceTopics().stream(), part.repartitionSourceTopics().stream().map(TopicInfo::name));
  }

  private static GroupMember memberOf(Member member, Map<String, List<TopicView>> inputs) {
    return new GroupMember(
        member.memberId(),
        member.instanceId(),
        member.clientId(),
        member.clientHost(),
        member.assignment().activeTasks().stream()
            .flatMap(tasks -> partitionsOf(tasks, inputs))
            .sorted()
            .toList(),
        null);
  }

  /**
   * Skips partitions that a topic lacks: merged input topics may differ in partition count, and the
   * largest determines the number of tasks.
   */
  private static Stream<TopicPartition> partitionsOf(
      TaskIds tasks, Map<String, List<TopicView>> inputs) {
    return inputs.getOrDefault(tasks.subtopologyId(), List.of()).stream()
        .flatMap(
            topic ->
                tasks.partitions().stream()
                    .filter(it -> it < topic.partitions().size())
                    .map(it -> new TopicPartition(topic.name(), it)));
  }
}
