package io.barnabas.broker.cluster;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;

/**
 * Joins members to the group "g", and reports what they observe.
 *
 * @param type consumer, share or streams
 */
record MemberProbe(SettingTrial trial, String type) {
  private record Beat(short error, int epoch, int intervalMs) {}

  Object observe(String probe) {
    trial.findCoordinator(0, "g");
    if (type.equals("streams")) {
      new Topics(trial.broker().connect()).create("log", 1);
    }
    return switch (probe) {
      case "interval" -> after(16_000, "a", after(16_000, "a", join("a"))).intervalMs();
      case "silent for 50 s" -> ErrorCode.forCode(after(50_000, "a", join("a")).error());
      case "second member" -> secondMember();
      case "newcomer assigned in 2 s" -> isNewcomerAssigned();
      case "tasks at once" -> streams("a", 0).activeTasks().size();
      case "standby tasks" -> standbyTasks();
      case "tags missed" -> streams("a", 0).status().toString().contains("[zone]");
      case "offset interval" -> streams("a", 0).taskOffsetIntervalMs();
      case "recovery lag" -> streams("a", 0).acceptableRecoveryLag();
      case "pattern matched every 11 s" -> isPatternMatchedAgain();
      default -> throw new IllegalArgumentException(probe);
    };
  }

  private ErrorCode secondMember() {
    join("a");
    return ErrorCode.forCode(join("b").error());
  }

  private boolean isNewcomerAssigned() {
    Beat first = after(5_000, "a", join("a"));
    return after(2_000, "b", join("b")).epoch() > first.epoch();
  }

  private int standbyTasks() {
    join("a");
    int epoch = join("b").epoch();
    trial.broker().runForMs(5_000);
    var standbys = streams("b", epoch).standbyTasks();
    return standbys == null ? 0 : standbys.size();
  }

  /** Each regex evaluation writes to the offsets topic, while a plain heartbeat does not. */
  private boolean isPatternMatchedAgain() {
    var request =
        new ConsumerGroupHeartbeatRequest()
            .groupId("g")
            .memberId("a")
            .rebalanceTimeoutMs(60_000)
            .subscribedTopicRegex("absent.*")
            .topicPartitions(List.of());
    int before = 0;
    for (int i = 0; i < 4; i++) {
      before = trial.batches("__consumer_offsets").size();
      request.memberEpoch(trial.<ConsumerGroupHeartbeatResponse>ask(1, request).memberEpoch());
      trial.broker().runForMs(11_000);
    }
    return trial.batches("__consumer_offsets").size() > before;
  }

  private Beat join(String member) {
    return beat(member, 0);
  }

  private Beat after(long waitMs, String member, Beat last) {
    trial.broker().runForMs(waitMs);
    return beat(member, last.epoch());
  }

  private Beat beat(String member, int epoch) {
    return switch (type) {
      case "consumer" -> consumer(member, epoch);
      case "share" -> share(member, epoch);
      default -> {
        var response = streams(member, epoch);
        yield new Beat(
            response.errorCode(), response.memberEpoch(), response.heartbeatIntervalMs());
      }
    };
  }

  private Beat consumer(String member, int epoch) {
    ConsumerGroupHeartbeatResponse response =
        trial.ask(
            1,
            new ConsumerGroupHeartbeatRequest()
                .groupId("g")
                .memberId(member)
                .memberEpoch(epoch)
                .rebalanceTimeoutMs(60_000)
                .subscribedTopicNames(List.of("t"))
                .topicPartitions(epoch == 0 ? List.of() : null));
    return new Beat(response.errorCode(), response.memberEpoch(), response.heartbeatIntervalMs());
  }

  private Beat share(String member, int epoch) {
    ShareGroupHeartbeatResponse response =
        trial.ask(
            1,
            new ShareGroupHeartbeatRequest()
                .groupId("g")
                .memberId(member)
                .memberEpoch(epoch)
                .subscribedTopicNames(List.of("t")));
    return new Beat(response.errorCode(), response.memberEpoch(), response.heartbeatIntervalMs());
  }

  private StreamsGroupHeartbeatResponse streams(String member, int epoch) {
    var request =
        new StreamsGroupHeartbeatRequest().groupId("g").memberId(member).memberEpoch(epoch);
    if (epoch == 0) {
      Subtopology counting =
          new Subtopology()
              .subtopologyId("0")
              .sourceTopics(List.of("t"))
              .stateChangelogTopics(List.of(new TopicInfo().name("log")));
      request
          .processId(member)
          .rebalanceTimeoutMs(60_000)
          .topology(new Topology().subtopologies(List.of(counting)))
          .activeTasks(List.of())
          .standbyTasks(List.of())
          .warmupTasks(List.of());
    }
    return trial.ask(1, request);
  }
}
