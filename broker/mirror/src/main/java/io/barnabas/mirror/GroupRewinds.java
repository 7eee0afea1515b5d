package io.barnabas.mirror;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;

/**
 * Rewinds this cluster's groups to a truncation offset. Otherwise they would skip the records
 * appended there next. Confined to the home shard.
 */
record GroupRewinds(
    int self,
    NodeServices node,
    HostedCoordinators<GroupCoordinator> groups,
    HostedCoordinators<ShareCoordinator> shares) {
  /**
   * Rewinds no group while any member consumes one of the topics, because that member would commit
   * its position again.
   */
  CompletionStage<Void> everywhere(
      OtherBrokers others, String link, List<MirrorCommand.TopicCut> tails) {
    if (tails.isEmpty()) {
      return Stages.done();
    }
    Map<Integer, Integer> coordinators =
        InternalTopics.coordinatorsByBroker(
            node.image().get(),
            List.of(InternalTopics.OFFSETS, InternalTopics.SHARE_STATE),
            topic -> TruncationPlan.tryAgain("A partition of " + topic + " has no leader"));
    Function<Boolean, CompletionStage<Void>> round =
        onlyChecks ->
            Stages.all(
                coordinators.entrySet(),
                at -> {
                  var rewind = new MirrorCommand.Rewind(tails, at.getValue(), onlyChecks);
                  return at.getKey() == self
                      ? serve(rewind)
                      : others
                          .ask(
                              node.home(),
                              at.getKey(),
                              MirrorWire.request(link, rewind),
                              IncrementalAlterConfigsResponse.class)
                          .thenAccept(MirrorWire::check);
                });
    return round.apply(true).thenCompose(_ -> round.apply(false));
  }

  /** Applies the rewind to the coordinators on this broker. */
  CompletionStage<Void> serve(MirrorCommand.Rewind rewind) {
    ClusterImage image = node.image().get();
    Map<Uuid, Map<Integer, Long>> byId = new HashMap<>();
    Map<String, Map<Integer, Long>> byName = new TreeMap<>();
    for (MirrorCommand.TopicCut cut : rewind.topics()) {
      TopicImage topic = image.topics().find(cut.topic().id());
      if (topic == null
          || MirrorTopic.of(image, topic.name()).map(MirrorTopic::revision).orElse(0L)
              != cut.topic().revision()) {
        throw TruncationPlan.tryAgain("A topic has changed meanwhile");
      }
      TruncationPlan.require(
          cut.offsets().values().stream().allMatch(it -> it >= 0),
          topic.name(),
          "an offset is negative");
      byId.put(topic.id(), cut.offsets());
      byName.put(topic.name(), cut.offsets());
    }
    Shard home = node.home();
    if (rewind.onlyChecks()) {
      return groups.askAll(home, it -> requireUnread(it, byName.keySet())).thenAccept(_ -> {});
    }
    return Stages.repeat(
        home,
        () ->
            groups
                .askAll(home, it -> it.offsets().rewind(ends(byName)))
                .thenCombine(
                    shares.askAll(home, it -> it.rewind(ends(byId))),
                    (ofGroups, ofShares) -> {
                      if (ofGroups.size() + ofShares.size() != rewind.coordinators()) {
                        throw TruncationPlan.tryAgain("A group coordinator has moved meanwhile");
                      }
                      return ofGroups.contains(true) || ofShares.contains(true);
                    }));
  }

  private static <T> ToLongBiFunction<T, Integer> ends(Map<T, Map<Integer, Long>> cuts) {
    return (topic, partition) ->
        cuts.getOrDefault(topic, Map.of()).getOrDefault(partition, Long.MAX_VALUE);
  }

  private static Decision<Boolean> requireUnread(GroupCoordinator coordinator, Set<String> topics) {
    for (Group group : coordinator.groups().all()) {
      for (String topic : group.isEmpty() ? Set.<String>of() : topics) {
        if (group.isSubscribedTo(topic)) {
          throw TruncationPlan.refusal(
              topic,
              "the group "
                  + group.groupId()
                  + " consumes it in this cluster, and the group's offsets may have to be rewound; stop its members");
        }
      }
    }
    return Decision.answer(true);
  }
}
