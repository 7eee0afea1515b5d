package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupCommits;
import io.barnabas.client.group.GroupMember;
import io.barnabas.protocol.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Commits and fetches one consumer's offsets. A commit is retried in a newer generation only if the
 * member has owned the partitions without interruption. Confined to one shard.
 */
final class Commits {
  private final Brokers brokers;
  private final Retries retries;
  private final Map<TopicPartition, CommittedOffset> newest = new HashMap<>();

  /** For each partition, the sequence number of the assignment that added it. */
  private final Map<TopicPartition, Long> heldSince = new HashMap<>();

  private long assignments;
  private @Nullable GroupCommits group;

  Commits(Brokers brokers, Retries retries) {
    this.brokers = brokers;
    this.retries = retries;
  }

  void use(String groupId) {
    if (group == null) {
      group =
          new GroupCommits(
              groupId,
              new Coordinator(brokers, brokers.connections(), Coordinator.Kind.GROUP, groupId),
              brokers.config().requestTimeoutMs());
    }
  }

  void hold(Set<TopicPartition> partitions) {
    assignments++;
    partitions.forEach(partition -> heldSince.put(partition, assignments));
  }

  void release(Set<TopicPartition> partitions) {
    heldSince.keySet().removeAll(partitions);
  }

  void releaseAll() {
    heldSince.clear();
  }

  CompletionStage<Map<TopicPartition, CommittedOffset>> fetch(Set<TopicPartition> partitions) {
    GroupCommits known = group;
    return known == null
        ? CompletableFuture.completedStage(Map.of())
        : retries.repeat(brokers.config().patienceMs(), () -> known.fetch(partitions));
  }

  CompletionStage<Void> commit(
      Map<TopicPartition, CommittedOffset> offsets, @Nullable GroupMember member) {
    GroupCommits known = group;
    if (known == null) {
      return CompletableFuture.failedStage(
          new ClientException("a consumer without a group has nowhere to commit: set group.id"));
    }
    newest.putAll(offsets);
    if (member == null) {
      return retries.repeat(
          brokers.config().patienceMs(), () -> known.commit(Committer.OUTSIDE, newestOf(offsets)));
    }
    Committer first = member.committer();
    long asOf = assignments;
    BooleanSupplier isHeld =
        () ->
            offsets.keySet().stream()
                .allMatch(one -> heldSince.getOrDefault(one, Long.MAX_VALUE) <= asOf);
    return retries.repeat(
        brokers.config().patienceMs(),
        () ->
            isHeld.getAsBoolean() || member.committer().equals(first)
                ? attempt(known, member, newestOf(offsets), isHeld)
                : CompletableFuture.failedStage(
                    ServerErrorException.of(
                        ErrorCode.ILLEGAL_GENERATION.code(),
                        "the partitions were reassigned before the commit succeeded")));
  }

  private static CompletionStage<Void> attempt(
      GroupCommits group,
      GroupMember member,
      Map<TopicPartition, CommittedOffset> offsets,
      BooleanSupplier isHeld) {
    Committer committer = member.committer();
    return group
        .commit(committer, offsets)
        .exceptionally(
            failure -> {
              boolean isOvertaken =
                  ServerErrorException.isAmong(
                          failure, ErrorCode.REBALANCE_IN_PROGRESS, ErrorCode.ILLEGAL_GENERATION)
                      && (member.isJoining() || !member.committer().equals(committer));
              throw isOvertaken && isHeld.getAsBoolean()
                  ? new ClientException(
                      ClientException.Kind.TIMEOUT, "the group is still rebalancing", failure)
                  : ClientException.of(failure);
            });
  }

  /**
   * Substitutes the offsets of any later commits, so that a retried commit does not overwrite them
   * with older offsets.
   */
  private Map<TopicPartition, CommittedOffset> newestOf(
      Map<TopicPartition, CommittedOffset> offsets) {
    Map<TopicPartition, CommittedOffset> current = new TreeMap<>(offsets);
    current.replaceAll(newest::getOrDefault);
    return current;
  }
}
