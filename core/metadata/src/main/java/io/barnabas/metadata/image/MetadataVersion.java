package io.barnabas.metadata.image;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/**
 * Names the levels of the feature {@code metadata.version} at which a cluster can run here. The
 * level says which records all its nodes understand (KIP-778).
 */
public enum MetadataVersion {
  /** The first whose partitions name their log directories. */
  V3_7_IV2(17, true),
  V3_7_IV3(18, false),
  V3_7_IV4(19, false),
  V3_8_IV0(20, false),
  V3_9_IV0(21, false),
  V4_0_IV0(22, false),
  /** The first with eligible leader replicas. */
  V4_0_IV1(23, true),
  V4_0_IV2(24, false),
  V4_0_IV3(25, false),
  V4_1_IV0(26, false),
  V4_1_IV1(27, false),
  V4_2_IV0(28, false),
  V4_2_IV1(29, false),
  /** The first with cordoned log directories. */
  V4_3_IV0(30, true),
  V4_4_IV0(31, false),
  /** The first with networks as the hosts of ACLs. */
  V4_4_IV1(32, true),
  /** The first in which a controller can be unregistered. */
  V4_4_IV2(33, true);

  public static final MetadataVersion OLDEST = V3_7_IV2;
  public static final MetadataVersion NEWEST = V4_4_IV2;

  private final short level;
  private final boolean changesRecords;

  MetadataVersion(int level, boolean changesRecords) {
    this.level = (short) level;
    this.changesRecords = changesRecords;
  }

  /** Reads {@code 4.3-IV0}. A release, as {@code 4.3} or {@code 4.3.1}, means its last level. */
  public static Optional<MetadataVersion> parse(String text) {
    String release = text.replaceFirst("^(\\d+\\.\\d+)\\.\\d+$", "$1");
    return Arrays.stream(values())
        .filter(it -> it.toString().equals(text) || it.toString().startsWith(release + "-"))
        .max(Comparator.naturalOrder());
  }

  /** Kafka's name of a level; the number itself where none is known. */
  public static String nameOf(short level) {
    return Arrays.stream(values())
        .filter(it -> it.level == level)
        .map(MetadataVersion::toString)
        .findFirst()
        .orElse(Short.toString(level));
  }

  /** Whether a log at the higher level may hold records that the lower one does not know. */
  public static boolean recordsDiffer(short lower, short higher) {
    return Arrays.stream(values())
        .anyMatch(it -> it.changesRecords && it.level > lower && it.level <= higher);
  }

  public short level() {
    return level;
  }

  /** Whether a cluster has this level or a later one. */
  public boolean isReachedBy(ClusterImage image) {
    return KnownFeature.METADATA_VERSION.levelIn(image) >= level;
  }

  @Override
  public String toString() {
    return name().substring(1).replaceFirst("_", ".").replace('_', '-');
  }
}
