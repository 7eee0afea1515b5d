package io.barnabas.protocol.mirror;

import io.barnabas.protocol.primitive.Uuid;
import java.util.List;

/** A read-only request to a broker about a link's clusters. */
public sealed interface MirrorQuestion {
  /**
   * Compares topics, log end offsets, last batches and group offsets.
   *
   * @param topics names and patterns; the link's schemas topic is included unless excluded
   * @param waits whether to wait a few seconds for the mirror to reach the source's initial end
   *     offsets
   */
  record Compare(List<String> topics, List<String> excluded, boolean waits)
      implements MirrorQuestion {}

  /**
   * Compares records for a few seconds.
   *
   * @param isForwarded whether the receiving broker is expected to lead all these partitions
   */
  record CompareRecords(List<OffsetSpan> spans, boolean isForwarded) implements MirrorQuestion {}

  /**
   * Reads the committed offsets in the link's topics.
   *
   * @param coordinator a partition of {@code __consumer_offsets} that the receiving broker leads
   */
  record ReadOffsets(int coordinator) implements MirrorQuestion {}

  /**
   * Requests the offsets at which a consumer started fetching from the receiving broker. The link
   * and the spans' offsets are ignored.
   */
  record FindReads(String clientId, List<OffsetSpan> partitions) implements MirrorQuestion {}

  /** Asks a share coordinator for the start offset last set for a group. */
  record FindShareStart(String group, Uuid topicId, int partition) implements MirrorQuestion {}
}
