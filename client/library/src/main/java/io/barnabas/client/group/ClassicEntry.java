package io.barnabas.client.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.group.ClientSubscription.Former;
import io.barnabas.client.group.assignor.Assignor;
import io.barnabas.client.group.assignor.StandardAssignor;
import io.barnabas.client.group.assignor.WireAssignor;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.barnabas.protocol.message.JoinGroupResponse;
import io.barnabas.protocol.message.SyncGroupRequest;
import io.barnabas.protocol.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.barnabas.protocol.message.SyncGroupResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Gets a member into the next generation of a classic group: JoinGroup, then SyncGroup.
 *
 * @param onName is told the member's id as soon as the broker has named it: from then on the group
 *     waits for it
 */
record ClassicEntry(
    GroupConfig config,
    Coordinator coordinator,
    ClassicShares shares,
    int requestTimeoutMs,
    Consumer<String> onName) {
  private static final String PROTOCOL_TYPE = "consumer";

  /**
   * What came of it.
   *
   * @param isLeader whether this member has shared out the partitions
   */
  record Entered(
      String memberId,
      int generation,
      Assignor assignor,
      boolean isLeader,
      List<TopicPartition> assignment) {}

  /**
   * Completes when all members have joined, and the leader has shared out the partitions. Fails
   * with a {@link ServerErrorException} if it does not succeed; with MEMBER_ID_REQUIRED never.
   *
   * @param memberId empty for a new member, which the broker then names
   * @param former what the member had until now; the eager sticky assignor is told of it
   * @param owned what of it the member keeps while it joins; cooperative assignors are told
   */
  CompletionStage<Entered> attempt(
      String memberId, Set<String> topics, Former former, Set<TopicPartition> owned) {
    List<JoinGroupRequestProtocol> protocols =
        config.assignors().stream()
            .map(assignor -> protocol(assignor, topics, former, owned))
            .toList();
    return join(memberId, protocols)
        .thenCompose(
            response -> {
              if (response.errorCode() != ErrorCode.MEMBER_ID_REQUIRED.code()) {
                return CompletableFuture.completedStage(response);
              }
              onName.accept(response.memberId());
              return join(response.memberId(), protocols);
            })
        .thenCompose(this::sync);
  }

  /** The answer comes when all members have joined, so it may take as long as they may. */
  private long patienceMs() {
    return (long) config.timing().maxPollIntervalMs() + requestTimeoutMs;
  }

  private CompletionStage<JoinGroupResponse> join(
      String memberId, List<JoinGroupRequestProtocol> protocols) {
    JoinGroupRequest request =
        new JoinGroupRequest()
            .groupId(config.groupId())
            .sessionTimeoutMs(config.timing().sessionTimeoutMs())
            .rebalanceTimeoutMs(config.timing().maxPollIntervalMs())
            .memberId(memberId)
            .groupInstanceId(config.instanceId())
            .protocolType(PROTOCOL_TYPE)
            .protocols(protocols);
    return coordinator.ask(
        request,
        request.highestVersion(),
        JoinGroupResponse.class,
        patienceMs(),
        response ->
            response.errorCode() == ErrorCode.MEMBER_ID_REQUIRED.code() ? 0 : response.errorCode());
  }

  private JoinGroupRequestProtocol protocol(
      Assignor assignor, Set<String> topics, Former former, Set<TopicPartition> owned) {
    boolean sticky = assignor == StandardAssignor.STICKY;
    ByteBuffer userData = sticky ? StickyUserData.write(former) : null;
    if (assignor instanceof WireAssignor encoding) {
      userData = ClassicShares.ask(() -> encoding.userData(topics));
    }
    Former told = new Former(assignor.isCooperative() ? owned : List.of(), former.generation());
    return new JoinGroupRequestProtocol()
        .name(assignor.wireName())
        .metadata(ClientSubscription.write(topics, told, userData, config.rackId()));
  }

  private CompletionStage<Entered> sync(JoinGroupResponse joined) {
    onName.accept(joined.memberId());
    Assignor assignor =
        config.assignors().stream()
            .filter(one -> one.wireName().equals(joined.protocolName()))
            .findFirst()
            .orElseThrow(
                () ->
                    new ClientException(
                        "the group has chosen an unknown assignor: " + joined.protocolName()));
    boolean leads = joined.leader().equals(joined.memberId());
    boolean assigns = leads && !joined.skipAssignment();
    CompletionStage<List<SyncGroupRequestAssignment>> assignments =
        assigns
            ? shares.assign(assignor, joined.members())
            : CompletableFuture.completedStage(List.of());
    return assignments
        .thenCompose(shared -> sync(joined, shared))
        .thenApply(
            synced -> {
              if (assignor instanceof WireAssignor encoding && synced.assignment().hasRemaining()) {
                Committer self =
                    new Committer(joined.memberId(), joined.generationId(), config.instanceId());
                ClassicShares.ask(
                    Executors.callable(
                        () -> encoding.onAssignment(synced.assignment().duplicate(), self)));
              }
              return new Entered(
                  joined.memberId(),
                  joined.generationId(),
                  assignor,
                  leads,
                  ClientAssignment.read(synced.assignment()));
            });
  }

  private CompletionStage<SyncGroupResponse> sync(
      JoinGroupResponse joined, List<SyncGroupRequestAssignment> assignments) {
    SyncGroupRequest request =
        new SyncGroupRequest()
            .groupId(config.groupId())
            .generationId(joined.generationId())
            .memberId(joined.memberId())
            .groupInstanceId(config.instanceId())
            .protocolType(PROTOCOL_TYPE)
            .protocolName(joined.protocolName())
            .assignments(assignments);
    return coordinator.ask(
        request,
        request.highestVersion(),
        SyncGroupResponse.class,
        patienceMs(),
        SyncGroupResponse::errorCode);
  }
}
