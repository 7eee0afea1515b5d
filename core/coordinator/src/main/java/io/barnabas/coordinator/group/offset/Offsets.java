package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.GroupMetrics;
import io.barnabas.coordinator.group.Groups;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.environment.Clock;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.coordinator.LegacyOffsetCommitKey;
import io.barnabas.protocol.coordinator.LegacyOffsetCommitValue;
import io.barnabas.protocol.coordinator.OffsetCommitKey;
import io.barnabas.protocol.coordinator.OffsetCommitValue;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetDeleteRequest;
import io.barnabas.protocol.message.OffsetDeleteResponse;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitResponse;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.OffsetSpan;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of a coordinator's groups, as clients ask for them and the log tells them. To be used
 * on the coordinator's shard.
 */
public final class Offsets {
  private final CommittedOffsets offsets;
  private final KnownGroups groups;
  private final PendingOffsets pending;
  private final OffsetReplay replay;
  private final OffsetCommits commits;
  private final Function<String, OffsetCopies> copies;
  private final OffsetFetches fetches;
  private final OffsetDeletions deletions;
  private final Sweeps sweeps;
  private final GroupAdministration administration;
  private final Clock clock;
  private final GroupMetrics metrics;

  public Offsets(
      CoordinatorContext context,
      Groups protocolGroups,
      Supplier<TopicCatalog> topics,
      OffsetConfig config,
      GroupMetrics metrics) {
    this.offsets = new CommittedOffsets(context.undoLog(), context.heap());
    this.pending = new PendingOffsets(context.undoLog(), context.heap());
    this.replay = new OffsetReplay(offsets, pending);
    this.groups = new KnownGroups(protocolGroups, offsets, pending, new LinkedHashSet<>());
    this.commits = new OffsetCommits(context, offsets, groups, topics, config);
    this.copies = link -> new OffsetCopies(offsets, pending, groups, commits, topics.get(), link);
    this.clock = context.clock();
    this.metrics = metrics;
    this.fetches = new OffsetFetches(offsets, pending, groups, topics);
    this.deletions = new OffsetDeletions(offsets, pending, groups, topics);
    this.sweeps =
        new Sweeps(
            context,
            groups,
            new ExpiryRule(offsets, pending, groups, topics, context.clock(), config),
            config.checkIntervalMs());
    this.administration = new GroupAdministration(offsets, pending, groups);
  }

  /** Looks for expired offsets ahead of the next check. */
  public void expireSoon() {
    sweeps.expireSoon();
  }

  public GroupAdministration administration() {
    return administration;
  }

  /** Whether the group has an offset, pending or not; that alone makes it a group. */
  public boolean hasOffsets(String groupId) {
    return groups.hasOffsets(groupId);
  }

  /**
   * Commits what a mirror link has read at its source, by topic id. A partition that is further
   * here gets INVALID_UPDATE_VERSION, and one that members read here NON_EMPTY_GROUP.
   *
   * @throws RefusedException GROUP_ID_NOT_FOUND for a share group
   */
  public Decision<OffsetCommitResponse> copy(String link, OffsetCommitRequest request) {
    return copies.apply(link).decide(request);
  }

  /** The offsets of all groups in a mirror link's topics. */
  public Decision<MirrorAnswer.Offsets> ofLink(String link) {
    return Decision.answer(copies.apply(link).read());
  }

  /**
   * Those of these mirror partitions in which nothing shows how a group has reached its offset. The
   * spans end at that offset.
   */
  public Decision<List<OffsetSpan>> jumpsIn(String groupId, List<OffsetSpan> partitions) {
    List<OffsetSpan> jumps = new ArrayList<>();
    for (OffsetSpan it : partitions) {
      CommittedOffset jump = jump(groupId, it);
      if (jump != null) {
        jumps.add(new OffsetSpan(it.topic(), it.partition(), -1, jump.offset()));
      }
    }
    return Decision.answer(jumps);
  }

  /** Notes where the consumer that has committed these jumps began to read. */
  public Decision<Boolean> explainJumps(String groupId, List<OffsetSpan> reads) {
    List<CoordinatorRecord> records = new ArrayList<>();
    for (OffsetSpan read : reads) {
      CommittedOffset jump = jump(groupId, read);
      long start = read.fromOffset();
      if (jump != null && start >= 0 && start <= jump.offset()) {
        long earlier = offsets.jumpedFrom(new OffsetPlace(groupId, read.topic(), read.partition()));
        CommittedOffset explained = jump.withReadFrom(start <= earlier ? 0 : start);
        records.add(OffsetRecords.commit(groupId, read.topic(), read.partition(), explained));
      }
    }
    return Decision.of(records, !records.isEmpty());
  }

  /** None while a transaction has an offset there, because the explanation would void it. */
  private @Nullable CommittedOffset jump(String groupId, OffsetSpan name) {
    var place = new OffsetPlace(groupId, name.topic(), name.partition());
    CommittedOffset found = pending.contains(place) ? null : offsets.find(place);
    return found != null && found.expireTimestampMs() == CommittedOffset.JUMP ? found : null;
  }

  /** Whether a commit without a member moves an offset back, or replaces a member's. */
  public boolean looksLikeReset(OffsetCommitRequest request) {
    return commits.looksLikeReset(request);
  }

  /** Commits; refusals are told in the answer, for each partition. */
  public Decision<OffsetCommitResponse> commit(OffsetCommitRequest request, short apiVersion) {
    Decision<OffsetCommitResponse> decision = commits.decide(request, apiVersion, false);
    return decision.withOutcome(
        new MeasuredCommit(decision.records().size(), clock, metrics, clock.monotonicNs()));
  }

  /**
   * Commits as part of a transaction: what is decided is to be written in that transaction, and
   * counts when it is committed. Refusals are told in the answer, for each partition.
   */
  public Decision<TxnOffsetCommitResponse> commitInTransaction(
      TxnOffsetCommitRequest request, short apiVersion) {
    TransactionalCommit commit = new TransactionalCommit(request, apiVersion);
    return commits
        .decide(commit.ordinary(), commit.ordinaryVersion(), true)
        .thenAnswer(commit::answer);
  }

  /**
   * Tells one group's offsets.
   *
   * @param requireStable whether an offset that a transaction is about to change is better not told
   * @throws RefusedException when the group refuses the asker
   */
  public Decision<OffsetFetchResponseGroup> fetch(
      OffsetFetchRequestGroup request, boolean requireStable, short apiVersion) {
    return Decision.answer(fetches.fetch(request, requireStable, apiVersion));
  }

  /**
   * Deletes single offsets.
   *
   * @throws RefusedException INVALID_GROUP_ID, GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP
   */
  public Decision<OffsetDeleteResponse> delete(OffsetDeleteRequest request) {
    return deletions.decide(request);
  }

  /** A topic is gone, and with it what was committed for it. */
  public void onTopicDeleted(String topic, Uuid topicId) {
    sweeps.runOnce("offsets of deleted topics", new DeletedTopicRule(groups, topic, topicId));
  }

  /** A topic has grown from {@code countBefore} partitions. */
  public void onPartitionsAdded(TopicCatalog.Topic topic, int countBefore) {
    TopicCatalog.Mirror mirror = topic.mirror();
    // A mirror topic's offsets come from its source.
    if (mirror == null || mirror.promotedMs() >= 0) {
      sweeps.runOnce(
          "offsets of new partitions",
          new AddedPartitionsRule(groups, commits, topic, countBefore));
    }
  }

  /** Everything is replayed: from now on offsets expire. */
  public void onLoaded() {
    sweeps.start();
  }

  public void onUnloaded() {
    sweeps.stop();
  }

  public void replay(OffsetCommitKey key, @Nullable OffsetCommitValue value, RecordOrigin origin) {
    replay.replay(key, value, origin.producerId());
  }

  public void replay(
      LegacyOffsetCommitKey key, @Nullable LegacyOffsetCommitValue value, RecordOrigin origin) {
    replay.replay(key, value, origin.producerId());
  }

  public void replayTransactionEnd(long producerId, boolean committed) {
    replay.replayTransactionEnd(producerId, committed);
  }

  /** Moves some offsets back to their partitions' ends; answers whether it is to be repeated. */
  public Decision<Boolean> rewind(ToLongBiFunction<String, Integer> ends) {
    List<CoordinatorRecord> records = OffsetRewind.batchOf(offsets, ends);
    return Decision.of(records, !records.isEmpty());
  }

  /** Whether an open transaction has an offset beyond its partition's end. */
  public boolean hasPendingBeyond(ToLongBiFunction<String, Integer> ends) {
    return pending.groupIds().stream()
        .flatMap(it -> pending.ofGroup(it).stream())
        .anyMatch(
            place ->
                pending.at(place).stream()
                    .anyMatch(
                        it -> it.offset() > ends.applyAsLong(place.topic(), place.partition())));
  }
}
