package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.group.ClientAssignment;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.client.metadata.Node;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeGroupsResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Describes groups of both protocols.
 *
 * <pre>{@code
 * GroupDescription billing = new GroupDescriber(cluster).describe("billing");
 * }</pre>
 */
public final class GroupDescriber {
  private static final String DEAD = "Dead";

  private final Cluster cluster;

  public GroupDescriber(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Describes a group.
   *
   * @throws ServerErrorException GROUP_ID_NOT_FOUND if there is none
   */
  public GroupDescription describe(String groupId) {
    Coordinator coordinator = cluster.coordinator(Coordinator.Kind.GROUP, groupId);
    // Nobody knows which protocol a group has, so both are tried.
    return asConsumerGroup(groupId, coordinator)
        .orElseGet(() -> asClassicGroup(groupId, coordinator));
  }

  /** Describes a classic, consumer or streams group, with its type; empty if there is none. */
  public Optional<Map.Entry<String, GroupDescription>> describeWithType(String groupId) {
    return ifFound(() -> describe(groupId))
        .map(it -> Map.entry(it.epochs() == null ? "classic" : "consumer", it))
        .or(
            () ->
                cluster.anyConnection().serves(ApiKey.STREAMS_GROUP_DESCRIBE)
                    ? ifFound(() -> new StreamsGroupDescriber(cluster).describe(groupId))
                        .map(it -> Map.entry("streams", it))
                    : Optional.empty());
  }

  private static Optional<GroupDescription> ifFound(Supplier<GroupDescription> describe) {
    try {
      return Optional.of(describe.get());
    } catch (ServerErrorException e) {
      if (e.code() != ErrorCode.GROUP_ID_NOT_FOUND && e.code() != ErrorCode.UNSUPPORTED_VERSION) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private Optional<GroupDescription> asConsumerGroup(String groupId, Coordinator coordinator) {
    if (!cluster.repeat(() -> coordinator.serves(ApiKey.CONSUMER_GROUP_DESCRIBE))) {
      return Optional.empty();
    }
    Message request = new ConsumerGroupDescribeRequest().groupIds(List.of(groupId));
    return cluster.repeat(
        () ->
            coordinator.ask(
                request,
                ConsumerGroupDescribeResponse.class,
                (node, answer) ->
                    Optional.ofNullable(described(groupId, node, answer.groups().getFirst()))));
  }

  private GroupDescription asClassicGroup(String groupId, Coordinator coordinator) {
    Message request = new DescribeGroupsRequest().groups(List.of(groupId));
    return cluster.repeat(
        () ->
            coordinator.ask(
                request,
                DescribeGroupsResponse.class,
                (node, answer) -> described(groupId, node, answer.groups().getFirst())));
  }

  static @Nullable GroupDescription described(
      String groupId, Node coordinator, ConsumerGroupDescribeResponse.DescribedGroup group) {
    // A broker whose new protocol is switched off has the API all the same.
    if (group.errorCode() == ErrorCode.GROUP_ID_NOT_FOUND.code()
        || group.errorCode() == ErrorCode.UNSUPPORTED_VERSION.code()) {
      return null;
    }
    ServerErrorException.check(group.errorCode(), group.errorMessage());
    return new GroupDescription(
        groupId,
        group.groupState(),
        group.assignorName(),
        coordinator,
        new GroupDescription.Epochs(group.groupEpoch(), group.assignmentEpoch()),
        group.members().stream().map(GroupDescriber::memberOf).toList());
  }

  private static GroupMember memberOf(ConsumerGroupDescribeResponse.Member member) {
    return new GroupMember(
        member.memberId(),
        member.instanceId(),
        member.clientId(),
        member.clientHost(),
        partitionsOf(member.assignment()),
        new GroupMember.Progress(member.memberEpoch(), partitionsOf(member.targetAssignment())));
  }

  private static List<TopicPartition> partitionsOf(
      ConsumerGroupDescribeResponse.Assignment assignment) {
    return ByTopic.partitions(
            assignment.topicPartitions(), it -> it.topicName(), it -> it.partitions())
        .stream()
        .sorted()
        .toList();
  }

  static GroupDescription described(
      String groupId, Node coordinator, DescribeGroupsResponse.DescribedGroup group) {
    boolean notFound = group.errorCode() == ErrorCode.GROUP_ID_NOT_FOUND.code();
    if (notFound || group.groupState().equals(DEAD)) {
      throw ServerErrorException.of(
          ErrorCode.GROUP_ID_NOT_FOUND.code(), "Group " + groupId + " not found.");
    }
    ServerErrorException.check(group.errorCode(), group.errorMessage());
    return new GroupDescription(
        groupId,
        group.groupState(),
        group.protocolData(),
        coordinator,
        null,
        group.members().stream()
            .map(it -> memberOf(it, List.of("", "consumer").contains(group.protocolType())))
            .toList());
  }

  private static GroupMember memberOf(
      DescribeGroupsResponse.DescribedGroupMember member, boolean isConsumer) {
    return new GroupMember(
        member.memberId(),
        member.groupInstanceId(),
        member.clientId(),
        member.clientHost(),
        isConsumer
            ? ClientAssignment.read(member.memberAssignment()).stream().sorted().toList()
            : List.of(),
        null);
  }
}
