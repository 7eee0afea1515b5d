package io.barnabas.protocol.mirror;

import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;

/**
 * A change of one link or its topics. It applies as a whole or not at all, and repeating it is no
 * error. Topics are exact names unless stated otherwise.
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

  /** Without topics, it means all of the link that the action applies to. */
  record Change(Action action, List<String> topics) implements MirrorCommand {}

  enum Action {
    PAUSE,
    RESUME,
    CUTOVER,
    CANCEL_CUTOVER,
    FAILOVER
  }

  /** The asked broker turns it into a {@link Cut}. Without topics: all that the source promoted. */
  record Failback(List<String> topics) implements MirrorCommand {}

  /** The asked broker turns it into a {@link Cut} of failed partitions. Without topics: all. */
  record Recover(List<String> topics) implements MirrorCommand {}

  /** Before a cut, has a broker that hosts so many coordinators move their groups back to it. */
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

  /** Marks partitions as begun. It skips topics that have changed. */
  record Begin(List<Begun> topics) implements MirrorCommand {}

  /** Keeps what leaders have skipped, by partition. A controller of 0.3.0 refuses it. */
  record NoteGaps(Seen topic, Map<Integer, MirrorProgress.Gaps> gaps) implements MirrorCommand {}

  /** From DRAINING to STOPPING. */
  record Stop(List<Seen> topics) implements MirrorCommand {}

  /** From STOPPING to SEALING. */
  record Seal(List<Ends> topics) implements MirrorCommand {}

  /** From SEALING to PROMOTED. */
  record Promote(List<Seen> topics) implements MirrorCommand {}

  /** Makes topics MIRRORING from their cuts on, for a failback or a recovery. */
  record Cut(List<TopicCut> topics) implements MirrorCommand {}

  /**
   * A topic as the sender saw it. If it has changed since, the error is INVALID_UPDATE_VERSION.
   *
   * @param revision 0 for a topic that never was a mirror
   */
  record Seen(Uuid id, long revision) {}

  record Begun(Seen topic, List<Integer> partitions) {}

  /** The ends of all partitions, and the leader epochs of these reports, which must be current. */
  record Ends(Seen topic, List<MirrorPartition.End> ends, List<Integer> leaderEpochs) {}

  /**
   * Offsets by partition. Other partitions stay as they are. The new revision is above the
   * source's, so that revisions order a topic's history across clusters.
   */
  record TopicCut(
      Seen topic, Uuid sourceTopicId, long sourceRevision, Map<Integer, Long> offsets) {}
}
