package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse.Member;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse.TopicPartitions;
import java.util.Comparator;
import java.util.List;

/**
 * A group as ConsumerGroupDescribe tells it. Topics that are gone are left out, since they have no
 * name any more.
 *
 * @param defaultAssignor of groups that prefer none
 */
record ConsumerGroupDescription(ConsumerGroup group, TopicCatalog catalog, String defaultAssignor) {
  private static final byte CLASSIC = 0;
  private static final byte CONSUMER = 1;

  static DescribedGroup refused(RefusedException refusal, String groupId) {
    return new DescribedGroup()
        .groupId(groupId)
        .errorCode(refusal.error().code())
        .errorMessage(refusal.getMessage());
  }

  DescribedGroup described() {
    String preferred = new GroupChange(group).preferredAssignor();
    return new DescribedGroup()
        .groupId(group.groupId())
        .groupState(group.stateName())
        .groupEpoch(group.epoch().epoch())
        .assignmentEpoch(group.targetEpoch().epoch())
        .assignorName(preferred == null ? defaultAssignor : preferred)
        .members(
            group.members().stream()
                .sorted(Comparator.comparing(ConsumerMember::memberId))
                .map(this::member)
                .toList());
  }

  private Member member(ConsumerMember member) {
    MemberMetadata metadata = member.metadata();
    String pattern = metadata.subscription().pattern();
    return new Member()
        .memberId(member.memberId())
        .instanceId(metadata.instanceId())
        .rackId(metadata.rackId())
        .memberEpoch(member.epoch())
        .clientId(metadata.client().id())
        .clientHost(metadata.client().host())
        .subscribedTopicNames(List.copyOf(metadata.subscription().topicNames()))
        .subscribedTopicRegex(pattern == null ? "" : pattern)
        .assignment(partitions(member.current().held()))
        .targetAssignment(partitions(group.target(member.memberId())))
        .memberType(member.usesClassicProtocol() ? CLASSIC : CONSUMER);
  }

  private ConsumerGroupDescribeResponse.Assignment partitions(Assignment assignment) {
    List<TopicPartitions> topics =
        assignment.map(
            catalog,
            (topic, all) ->
                new TopicPartitions().topicId(topic.id()).topicName(topic.name()).partitions(all));
    return new ConsumerGroupDescribeResponse.Assignment().topicPartitions(topics);
  }
}
