package io.barnabas.protocol.mirror;

import java.util.List;

/**
 * One broker's view of mirroring. Parts that were not requested are empty.
 *
 * @param topics includes promoted topics, even those of deleted links
 * @param progress the progress of the partitions that the broker leads
 * @param reports the reports of the links that the broker coordinates
 */
public record MirrorDescription(
    List<LinkDescription> links,
    List<MirrorTopicDescription> topics,
    List<MirrorProgress> progress,
    List<LinkReport> reports) {
  public enum Part {
    LINKS,
    TOPICS,
    PROGRESS,
    REPORTS
  }
}
