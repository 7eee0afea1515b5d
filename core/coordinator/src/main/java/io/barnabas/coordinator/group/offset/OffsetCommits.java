package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.OffsetCommitter;
import io.barnabas.coordinator.group.PartitionCommitCheck;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.coordinator.OffsetCommitKey;
import io.barnabas.protocol.coordinator.OffsetCommitValue;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitResponse;
import java.util.List;
import java.util.function.Supplier;

/** Decides on commits: who may commit, and what becomes of it. */
record OffsetCommits(
    CoordinatorContext context,
    CommittedOffsets offsets,
    KnownGroups groups,
    Supplier<TopicCatalog> topics,
    OffsetConfig config) {
  /** Older clients are told of a group that is not there as if their generation had ended. */
  private static final short FIRST_VERSION_WITH_GROUP_NOT_FOUND = 9;

  /**
   * A refusal of the group is told for each partition that is not refused for itself.
   *
   * @param transactional whether the commit is part of a transaction
   */
  Decision<OffsetCommitResponse> decide(
      OffsetCommitRequest request, short apiVersion, boolean transactional) {
    OffsetCommitDraft draft = new OffsetCommitDraft(request, apiVersion, transactional, this);
    try {
      Decision<OffsetCommitResponse> decision =
          draft.decide(check(request, apiVersion, transactional));
      requireHeap(request.groupId(), decision.records(), transactional);
      if (transactional && !decision.records().isEmpty()) {
        groups.linger(request.groupId()); // the transaction may abort
      }
      return decision;
    } catch (RefusedException refused) {
      return draft.refuse(refused.error());
    }
  }

  /** A consumer's commits name the leader epoch either always or never; a tool's never do. */
  boolean looksLikeReset(OffsetCommitRequest request) {
    boolean hadMembers = groups.groups().find(request.groupId()) != null;
    TopicCatalog catalog = topics.get();
    for (var asked : request.topics()) {
      TopicCatalog.Topic topic =
          asked.name().isEmpty() ? catalog.find(asked.topicId()) : catalog.find(asked.name());
      for (var it : asked.partitions()) {
        CommittedOffset before =
            topic == null
                ? null
                : offsets.find(
                    new OffsetPlace(request.groupId(), topic.name(), it.partitionIndex()));
        if (before != null
            && (it.committedOffset() < before.offset()
                || (hadMembers && before.leaderEpoch() >= 0 && it.committedLeaderEpoch() < 0))) {
          return true;
        }
      }
    }
    return false;
  }

  /** A commit that only replaces offsets needs none. */
  void requireHeap(String groupId, List<CoordinatorRecord> records, boolean transactional) {
    long addedBytes = 0;
    for (CoordinatorRecord record : records) {
      if (record.key() instanceof OffsetCommitKey key
          && record.value() instanceof OffsetCommitValue value) {
        addedBytes += offsets.addedBytes(key, value);
      }
    }
    context.requireHeap(
        groups.find(groupId) == null ? StateBudget.Demand.NEW : StateBudget.Demand.GROWTH,
        addedBytes,
        ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
    if (transactional) {
      // Clients retry this error, and other transactions end meanwhile.
      context.requireHeap(
          StateBudget.Demand.IN_PROGRESS,
          PendingOffsets.OFFSET_BYTES * records.size(),
          ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    }
  }

  private PartitionCommitCheck check(
      OffsetCommitRequest request, short apiVersion, boolean transactional) {
    OffsetCommitter committer =
        new OffsetCommitter(
            request.memberId(),
            request.groupInstanceId(),
            request.generationIdOrMemberEpoch(),
            transactional,
            apiVersion);
    Group group = groups.find(request.groupId());
    if (group == null) {
      return checkWithoutGroup(request.groupId(), committer);
    }
    PartitionCommitCheck check = group.validateOffsetCommit(committer);
    group.onOffsetCommit(committer);
    return check;
  }

  /** Who claims no membership makes, by committing, a group that is known by its offsets only. */
  private static PartitionCommitCheck checkWithoutGroup(String groupId, OffsetCommitter committer) {
    if (committer.generationOrEpoch() < 0) {
      return PartitionCommitCheck.PASS;
    }
    throw new RefusedException(
        committer.apiVersion() >= FIRST_VERSION_WITH_GROUP_NOT_FOUND
            ? ErrorCode.GROUP_ID_NOT_FOUND
            : ErrorCode.ILLEGAL_GENERATION,
        "There is no group " + groupId);
  }
}
