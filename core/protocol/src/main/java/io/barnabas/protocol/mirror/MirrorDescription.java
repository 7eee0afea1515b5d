package io.barnabas.protocol.mirror;

import java.util.List;

/**
 * What one broker knows of mirroring. Parts that were not asked for are empty.
 *
 * @param topics promoted ones too, even of deleted links
 * @param progress of the partitions that it leads
 * @param reports of the links that it coordinates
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
