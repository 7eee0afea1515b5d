package io.barnabas.protocol.mirror;

import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;

/**
 * A change to one link or its topics. Commands are atomic and idempotent. Topics are exact names
 * unless stated otherwise.
 */
public sealed interface MirrorCommand {
  record Create(Map<String, String> settings) implements MirrorCommand {
    @Override
    public String toString() {
      return "Create" + settings.keySet();
    }
  }

  record Alter(Map<String, String> set, List<String> remove) implements MirrorCommand {
    @Override
    public String toString() {
      return "Alter[set=" + set.keySet() + ", remove=" + remove + "]";
    }
  }

  /** Adds names or patterns to the link's topics. Deleted topics that match are mirrored again. */
  record Start(List<String> patterns) implements MirrorCommand {}

  record Delete() implements MirrorCommand {}

  /**
   * Applies an action to topics. An empty list means all of the link's topics that are not
   * promoted.
   */
  record Change(Action action, List<String> topics) implements MirrorCommand {}

  enum Action {
    PAUSE,
    RESUME,
    CUTOVER,
    CANCEL_CUTOVER,
    FAILOVER
  }

  /**
   * The receiving broker converts this command to a {@link Cut}. An empty list means all topics
   * that the source has promoted.
   */
  record Failback(List<String> topics) implements MirrorCommand {}

  /**
   * The receiving broker converts this command to a {@link Cut} of the failed partitions. An empty
   * list means all topics.
   */
  record Recover(List<String> topics) implements MirrorCommand {}

  /**
   * Sent before a {@link Cut}, to rewind the groups on one broker to the truncation offsets.
   *
   * @param coordinators how many coordinators the broker is expected to host
   */
  record Rewind(List<TopicCut> topics, int coordinators, boolean onlyChecks)
      implements MirrorCommand {}

  /** Pins the source's cluster id at the first contact. */
  record Pin(long linkRevision, String sourceClusterId) implements MirrorCommand {}

  /** Adds partitions up to a count. */
  record Grow(Seen topic, int partitions) implements MirrorCommand {}

  /** Changes the settings of a topic that is not promoted. */
  record Configure(Seen topic, Map<String, String> set, List<String> remove)
      implements MirrorCommand {}

  /** Notes which ACLs the link has copied, by their hashes. */
  record NoteAcls(List<Long> add, List<Long> remove) implements MirrorCommand {}

  /**
   * Marks partitions as having begun mirroring. Skips topics that changed since the sender saw
   * them.
   */
  record Begin(List<Begun> topics) implements MirrorCommand {}

  /** Stores the offset gaps that leaders have skipped, by partition. */
  record NoteGaps(Seen topic, Map<Integer, MirrorProgress.Gaps> gaps) implements MirrorCommand {}

  /** Moves topics from DRAINING to STOPPING. */
  record Stop(List<Seen> topics) implements MirrorCommand {}

  /** Moves topics from STOPPING to SEALING. */
  record Seal(List<Ends> topics) implements MirrorCommand {}

  /** Moves topics from SEALING to PROMOTED. */
  record Promote(List<Seen> topics) implements MirrorCommand {}

  /**
   * Truncates topics and resumes MIRRORING from the truncation offsets, for a failback or recovery.
   */
  record Cut(List<TopicCut> topics) implements MirrorCommand {}

  /**
   * A topic as the sender saw it. If it has changed since, the error is INVALID_UPDATE_VERSION.
   *
   * @param revision 0 for a topic that never was a mirror
   */
  record Seen(Uuid id, long revision) {}

  record Begun(Seen topic, List<Integer> partitions) {}

  /**
   * The end offsets of all partitions, and the epochs of the leaders that reported them. The epochs
   * must still be current.
   */
  record Ends(Seen topic, List<MirrorPartition.End> ends, List<Integer> leaderEpochs) {}

  /**
   * A topic's truncation offsets by partition; unlisted partitions are unchanged. The new revision
   * is higher than the source's, so that revisions order a topic's history across clusters.
   */
  record TopicCut(
      Seen topic, Uuid sourceTopicId, long sourceRevision, Map<Integer, Long> offsets) {}
}
