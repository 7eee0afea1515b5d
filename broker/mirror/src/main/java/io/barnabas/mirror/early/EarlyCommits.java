package io.barnabas.mirror.early;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.offset.OffsetCopies;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.mirror.OffsetSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Distinguishes a consumer's commit in a mirror topic from an offset reset. Flink's commits look
 * like an admin tool's, so this class asks the leaders where the committing client started to read.
 * The commit does not wait for the lookup, and the next commit repeats a failed lookup. May be used
 * from any shard.
 */
public record EarlyCommits(
    LinkedTopics topics,
    ConsumerReads reads,
    HostedCoordinators<GroupCoordinator> groups,
    OtherBrokers leaders) {
  private static final int THIS_BROKER = -1;

  public void onCommit(Call<OffsetCommitRequest> call, ApiHandler<OffsetCommitRequest> next) {
    String group = call.request().groupId();
    List<OffsetSpan> mirrors = topics.hasMirrors() ? mirrorsIn(call.request()) : List.of();
    boolean isChecked = !mirrors.isEmpty() && call.rights().cover(ResourceType.GROUP, group);
    next.handle(call);
    if (isChecked) {
      Shard shard = call.shard();
      String clientId = call.info().clientId();
      // The coordinator processes this lookup after the commit.
      Stages.watch(
          groups
              .ask(shard, group, it -> it.offsets().jumpsIn(group, mirrors))
              .thenCompose(jumps -> explain(shard, group, clientId, jumps)));
    }
  }

  private List<OffsetSpan> mirrorsIn(OffsetCommitRequest request) {
    List<OffsetSpan> mirrors = new ArrayList<>();
    if (OffsetCopies.linkOf(request).isEmpty()) {
      for (var topic : request.topics()) {
        String name = topics.mirrorOf(topic.topicId(), topic.name());
        if (name != null) {
          topic
              .partitions()
              .forEach(it -> mirrors.add(new OffsetSpan(name, it.partitionIndex(), -1, -1)));
        }
      }
    }
    return mirrors;
  }

  private CompletionStage<Void> explain(
      Shard shard, String group, String clientId, List<OffsetSpan> jumps) {
    Map<Integer, List<OffsetSpan>> byLeader = new TreeMap<>();
    for (OffsetSpan it : jumps) {
      OptionalInt leader = leaders.leaderOf(new TopicPartition(it.topic(), it.partition()));
      byLeader.computeIfAbsent(leader.orElse(THIS_BROKER), _ -> new ArrayList<>()).add(it);
    }
    return Stages.all(
        byLeader.entrySet(),
        led ->
            find(shard, led.getKey(), new MirrorQuestion.FindReads(clientId, led.getValue()))
                .thenCompose(
                    found ->
                        groups.ask(
                            shard, group, it -> it.offsets().explainJumps(group, found.spans()))));
  }

  /**
   * Querying the leader is enough: a consumer that fetches from a follower has fetched from the
   * leader first.
   */
  private CompletionStage<MirrorAnswer.Reads> find(
      Shard shard, int leader, MirrorQuestion.FindReads question) {
    return leader == THIS_BROKER
        ? reads.find(shard, question)
        : leaders
            .ask(
                shard,
                leader,
                MirrorWire.ask(MirrorWire.ALL_LINKS, question),
                DescribeConfigsResponse.class)
            .thenApply(it -> MirrorWire.answer(it, MirrorAnswer.Reads.class));
  }
}
