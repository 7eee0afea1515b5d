package io.barnabas.simulator.share;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import java.util.Set;

/** A member of the share group. It sometimes leaves and joins again, which must reset no state. */
final class ShareMember {
  private static final int JOINING = 0;
  private static final int LEAVING = -1;

  private final ShareGroupContext world;
  private final String memberId;
  private final SeededRandomness chance;
  private final WireClient client;
  private int epoch = JOINING;
  private boolean isLeaving;
  private boolean hasLeft;

  ShareMember(ShareGroupContext world, String memberId) {
    this.world = world;
    this.memberId = memberId;
    chance = world.newChance();
    client =
        world.newClient(() -> world.routes().coordinator(InternalTopics.OFFSETS, world.group()));
  }

  void start() {
    heartbeat();
    world.knowledge().brokers().forEach(it -> new ShareFetcher(world, memberId, it).start());
  }

  private void heartbeat() {
    var request = new ShareGroupHeartbeatRequest().groupId(world.group()).memberId(memberId);
    if (epoch == JOINING) {
      request.subscribedTopicNames(
          world.partitions().stream().map(DeliveryHistory::topic).distinct().toList());
    }
    boolean leaves = epoch != JOINING && !world.isCalm() && chance.chance(100);
    client.ask(
        1,
        request.memberEpoch(leaves ? LEAVING : epoch),
        ShareGroupHeartbeatResponse.class,
        this::onResponse,
        this::pause);
  }

  private void onResponse(ShareGroupHeartbeatResponse response) {
    switch (WireClient.errorOf(response.errorCode())) {
      case NONE -> epoch = Math.max(JOINING, response.memberEpoch());
      case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH -> epoch = JOINING;
      case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> {}
      default -> throw new Violation("A share heartbeat is refused: " + response);
    }
    if (response.assignment() != null) {
      for (var topic : response.assignment().topicPartitions()) {
        topic.partitions().forEach(index -> world.partition(topic.topicId(), index).assigned());
      }
    }
    pause();
  }

  /**
   * Sends the final leave request, unless one is in flight. Returns whether the member has left.
   */
  boolean tryLeave() {
    if (!isLeaving && !hasLeft) {
      isLeaving = true;
      client.ask(
          1,
          new ShareGroupHeartbeatRequest()
              .groupId(world.group())
              .memberId(memberId)
              .memberEpoch(LEAVING),
          ShareGroupHeartbeatResponse.class,
          response -> {
            isLeaving = false;
            hasLeft =
                Set.of(ErrorCode.NONE, ErrorCode.UNKNOWN_MEMBER_ID, ErrorCode.GROUP_ID_NOT_FOUND)
                    .contains(WireClient.errorOf(response.errorCode()));
          },
          () -> isLeaving = false);
    }
    return hasLeft;
  }

  private void pause() {
    boolean isWaiting = !world.partitions().stream().allMatch(DeliveryHistory::isInitialized);
    world.later(isWaiting ? 150 : 1_000, this::heartbeat);
  }
}
