package io.barnabas.protocol.mirror;

import java.util.List;

/** The response to a {@link MirrorQuestion}. */
public sealed interface MirrorAnswer {
  /**
   * How the clusters differ.
   *
   * @param spans the offsets that both clusters have
   */
  record Compared(List<Difference> differences, int topics, int groups, List<OffsetSpan> spans)
      implements MirrorAnswer {}

  /**
   * The result of one step of a full record comparison.
   *
   * @param differing the spans that differ, each starting at its first mismatched record
   * @param left the spans to request next
   * @param compacted the number of records that compaction has left in only one cluster
   */
  record Records(List<OffsetSpan> differing, List<OffsetSpan> left, long compared, long compacted)
      implements MirrorAnswer {}

  /**
   * The committed offsets at one coordinator.
   *
   * @param groups the groups that have members or offsets in the link's topics, and all share
   *     groups
   */
  record Offsets(List<Group> groups) implements MirrorAnswer {}

  /**
   * The range from a consumer's first fetch offset to its last, for each partition that it has
   * read.
   */
  record Reads(List<OffsetSpan> spans) implements MirrorAnswer {}

  /** The start offset last set for a share group; -1 if unknown. */
  record ShareStart(long offset) implements MirrorAnswer {}

  record Group(String id, boolean isShareGroup, boolean hasMembers, List<Offset> offsets) {}

  /** The offset is -1 if the group's only commit for the partition is in an open transaction. */
  record Offset(String topic, int partition, long offset, Origin origin) {}

  /** The origin of a committed offset. */
  enum Origin {
    LINK,
    /** Committed before the topic became a mirror, or before its last truncation. */
    EARLIER,
    CONSUMER,
    /** Committed locally, with no evidence that the group consumed up to the offset. */
    JUMP
  }
}
