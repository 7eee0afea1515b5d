package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.Requester;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.classic.MemberIdentity;
import io.barnabas.coordinator.group.classic.MemberTerms;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Randomness;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ConsumerProtocolSubscription;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.barnabas.protocol.message.JoinGroupResponse;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Members of the classic protocol join a consumer group: what they say is a heartbeat in full. */
record ClassicJoins(
    Randomness randomness,
    Supplier<TopicCatalog> catalog,
    ConsumerGroupSettings settings,
    ConsumerHeartbeats heartbeats,
    Departures departures) {
  /** From this version on a member has to come with the id it was given (KIP-394). */
  private static final short FIRST_VERSION_WITH_REQUIRED_ID = 4;

  Decision<JoinGroupResponse> join(
      ConsumerGroup group, JoinGroupRequest request, Requester requester) {
    if (settings.migrationPolicy() == MigrationPolicy.DISABLED) {
      throw inconsistent(
          "group " + group.groupId() + " accepts no members of the classic protocol");
    }
    ConsumerProtocolSubscription subscription = subscription(group, request);
    boolean isFirst = request.memberId().isEmpty();
    String memberId =
        isFirst
            ? requester.newMemberId(request.groupInstanceId(), randomness.nextUuid())
            : request.memberId();
    String instanceId = request.groupInstanceId();
    new MemberAdmission(settings.maxSize()).checkRoom(group, memberId, instanceId);
    if (isFirst && instanceId == null && requester.apiVersion() >= FIRST_VERSION_WITH_REQUIRED_ID) {
      return Decision.answer(refused(memberId, ErrorCode.MEMBER_ID_REQUIRED));
    }
    String present = instanceId == null ? null : group.staticMember(instanceId);
    ConsumerMember replaced = present == null ? null : group.member(present);
    var identity =
        new MemberIdentity(memberId, instanceId, requester.clientId(), requester.clientHost());
    var metadata = MemberMetadata.ofClassic(identity, MemberTerms.of(request), subscription);
    if (replaced != null && isFirst && isLastOfConsumerProtocol(group, replaced)) {
      Decision<JoinGroupResponse> joined =
          departures.replaceLast(group, replaced, replaced.renamed(memberId).with(metadata));
      if (joined != null) {
        return joined;
      }
    }
    GroupChange change = new GroupChange(group);
    ConsumerMember before = admit(change, memberId, instanceId, isFirst);
    ConsumerMember after =
        heartbeats.update(
            change,
            requester,
            before,
            before.with(metadata),
            EmbeddedProtocol.owned(subscription, catalog.get()));
    return Decision.of(change.records(), joined(request, after));
  }

  private boolean isLastOfConsumerProtocol(ConsumerGroup group, ConsumerMember member) {
    return settings.migrationPolicy().downgrades()
        && !member.usesClassicProtocol()
        && group.members().stream().allMatch(m -> m.equals(member) || m.usesClassicProtocol());
  }

  private static JoinGroupResponse refused(String memberId, ErrorCode error) {
    return new JoinGroupResponse().memberId(memberId).errorCode(error.code()).protocolName(null);
  }

  /** There is no leader among the members, so each is told that it is none. */
  private static JoinGroupResponse joined(JoinGroupRequest request, ConsumerMember member) {
    return new JoinGroupResponse()
        .memberId(member.memberId())
        .generationId(member.epoch())
        .protocolType(EmbeddedProtocol.TYPE)
        .protocolName(request.protocols().getFirst().name());
  }

  private static ConsumerProtocolSubscription subscription(
      ConsumerGroup group, JoinGroupRequest request) {
    if (!request.protocolType().equals(EmbeddedProtocol.TYPE)
        || request.protocols().isEmpty()
        || !supports(group, request)) {
      throw inconsistent("the member's protocols do not fit those of group " + group.groupId());
    }
    try {
      return EmbeddedProtocol.subscription(request.protocols().getFirst().metadata());
    } catch (MalformedMessageException e) {
      throw inconsistent("the member's subscription can't be read: " + e.getMessage());
    }
  }

  private static RefusedException inconsistent(String why) {
    return new RefusedException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, why);
  }

  /** All classic members must share a protocol, so that the group can become a classic one. */
  private static boolean supports(ConsumerGroup group, JoinGroupRequest request) {
    List<ClassicMetadata> others =
        group.members().stream()
            .filter(member -> !member.memberId().equals(request.memberId()))
            .map(member -> member.metadata().classic())
            .filter(classic -> classic != null)
            .toList();
    return request.protocols().stream()
        .map(JoinGroupRequestProtocol::name)
        .anyMatch(name -> others.stream().allMatch(classic -> classic.supports(name)));
  }

  /** A static member that comes without an id takes the place of whoever has its instance id. */
  private static ConsumerMember admit(
      GroupChange change, String memberId, @Nullable String instanceId, boolean isFirst) {
    ConsumerGroup group = change.group();
    if (instanceId != null && !isFirst) {
      return MemberAdmission.known(group, memberId, instanceId);
    }
    String present = instanceId == null ? memberId : group.staticMember(instanceId);
    ConsumerMember before = present == null ? null : group.member(present);
    if (before == null) {
      return MemberAdmission.joining(memberId);
    }
    if (before.memberId().equals(memberId)) {
      return before;
    }
    ConsumerMember after = before.renamed(memberId);
    change.replace(before, after);
    return after;
  }
}
