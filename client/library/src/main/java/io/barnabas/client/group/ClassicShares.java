package io.barnabas.client.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.assignor.Assignor;
import io.barnabas.client.group.assignor.MemberSubscription;
import io.barnabas.client.group.assignor.StandardAssignor;
import io.barnabas.client.group.assignor.WireAssignor;
import io.barnabas.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import io.barnabas.protocol.message.SyncGroupRequest.SyncGroupRequestAssignment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;

/** Does the work of a classic group's leader: shares out the partitions among all members. */
final class ClassicShares {
  private final TopicCounts topics;
  private Set<String> topicsWanted = Set.of();
  private Map<String, Integer> countsAssigned = Map.of();

  ClassicShares(TopicCounts topics) {
    this.topics = topics;
  }

  /** The assignments of all members, in the way they have voted for. */
  CompletionStage<List<SyncGroupRequestAssignment>> assign(
      Assignor assignor, List<JoinGroupResponseMember> members) {
    List<MemberSubscription> subscriptions =
        members.stream()
            .map(
                member ->
                    ClientSubscription.read(
                        member.memberId(),
                        member.groupInstanceId(),
                        member.metadata(),
                        assignor == StandardAssignor.STICKY))
            .toList();
    Set<String> all = new TreeSet<>();
    subscriptions.forEach(member -> all.addAll(member.topics()));
    topicsWanted = all;
    if (assignor instanceof WireAssignor encoding) {
      return assignEncoded(encoding, members);
    }
    return topics
        .of(all)
        .thenApply(
            counts -> {
              countsAssigned = counts;
              Map<String, List<TopicPartition>> shares =
                  ask(() -> assignor.assign(counts, subscriptions));
              return subscriptions.stream()
                  .map(MemberSubscription::memberId)
                  .map(member -> assignment(member, shares.getOrDefault(member, List.of())))
                  .toList();
            });
  }

  /** Calls an assignor. It may be the application's, so what it throws is no defect of ours. */
  static <R> R ask(Callable<R> assignor) {
    try {
      return assignor.call();
    } catch (Exception | AssertionError | LinkageError e) {
      throw ClientException.of(e);
    }
  }

  private CompletionStage<List<SyncGroupRequestAssignment>> assignEncoded(
      WireAssignor assignor, List<JoinGroupResponseMember> members) {
    return topics
        .describe(topicsWanted)
        .thenApply(
            cluster -> {
              countsAssigned = TopicCounts.countsIn(cluster, true);
              return ask(() -> assignor.assignEncoded(cluster, members)).entrySet().stream()
                  .map(
                      share ->
                          new SyncGroupRequestAssignment()
                              .memberId(share.getKey())
                              .assignment(share.getValue()))
                  .toList();
            });
  }

  private static SyncGroupRequestAssignment assignment(
      String memberId, List<TopicPartition> partitions) {
    return new SyncGroupRequestAssignment()
        .memberId(memberId)
        .assignment(ClientAssignment.write(partitions));
  }

  /** Whether members want topics that are not there, and may be created at any moment. */
  boolean lacksTopics() {
    return countsAssigned.size() < topicsWanted.size();
  }

  /** Whether topics have got partitions, have come or gone since they were shared out. */
  CompletionStage<Boolean> areOutdated() {
    return topics.of(topicsWanted).thenApply(counts -> !counts.equals(countsAssigned));
  }
}
