package io.barnabas.client.queue;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Keeps a member in its share group. Not thread-safe. */
final class ShareMembership {
  private static final int JOINING = 0;
  private static final int LEAVING = -1;
  private static final int LEAVE_TIMEOUT_MS = 2_000;

  private final Cluster cluster;
  private final Coordinator coordinator;
  private final String groupId;
  private final String memberId;
  private List<ShareGroupHeartbeatResponse.TopicPartitions> assignment = List.of();
  private int epoch = JOINING;
  private long dueNs = System.nanoTime();

  ShareMembership(Cluster cluster, String groupId) {
    this.cluster = cluster;
    this.groupId = groupId;
    this.coordinator =
        new Coordinator(
            cluster.brokers(),
            cluster.brokers().connections().fresh(),
            Coordinator.Kind.GROUP,
            groupId);
    this.memberId = Uuid.of(UUID.randomUUID()).toString();
  }

  String groupId() {
    return groupId;
  }

  String memberId() {
    return memberId;
  }

  List<ShareGroupHeartbeatResponse.TopicPartitions> assignment() {
    return assignment;
  }

  boolean isDue() {
    return System.nanoTime() - dueNs >= 0;
  }

  /** Always sends the subscription, so that every response includes the assignment. */
  void heartbeat(String topic) {
    try {
      ShareGroupHeartbeatResponse response =
          send(
              request(epoch).subscribedTopicNames(List.of(topic)),
              cluster.config().requestTimeoutMs());
      epoch = response.memberEpoch();
      dueNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(response.heartbeatIntervalMs());
      if (response.assignment() != null) {
        assignment = response.assignment().topicPartitions();
      }
    } catch (ClientException e) {
      if (!ServerErrorException.isAmong(
          e, ErrorCode.UNKNOWN_MEMBER_ID, ErrorCode.FENCED_MEMBER_EPOCH)) {
        throw e;
      }
      epoch = JOINING;
    }
  }

  void leave() {
    try {
      if (epoch != JOINING) {
        send(request(LEAVING), LEAVE_TIMEOUT_MS);
      }
    } catch (ClientException e) {
      // The session timeout removes the member.
    }
    cluster.loop().tell(coordinator::close);
  }

  private ShareGroupHeartbeatRequest request(int memberEpoch) {
    return new ShareGroupHeartbeatRequest()
        .groupId(groupId)
        .memberId(memberId)
        .memberEpoch(memberEpoch);
  }

  private ShareGroupHeartbeatResponse send(ShareGroupHeartbeatRequest request, int timeoutMs) {
    return cluster
        .loop()
        .call(
            () ->
                coordinator.ask(
                    request,
                    request.highestVersion(),
                    ShareGroupHeartbeatResponse.class,
                    timeoutMs,
                    ShareMembership::checked));
  }

  /** Throws an error with the broker's own message, which says what is wrong with the group. */
  private static int checked(ShareGroupHeartbeatResponse response) {
    ServerErrorException.check(response.errorCode(), response.errorMessage());
    return response.errorCode();
  }
}
