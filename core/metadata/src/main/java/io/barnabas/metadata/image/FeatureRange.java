package io.barnabas.metadata.image;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The levels of a feature at which a node can be in a cluster; 0 is to be without it. */
public record FeatureRange(String name, short lowest, short highest) {
  /** How the controllers agree on each other (KIP-853). Its level is kept by the quorum itself. */
  public static final FeatureRange KRAFT_VERSION =
      new FeatureRange("kraft.version", (short) 0, (short) 1);

  /**
   * What a node of this release registers with. Kafka's controllers admit nobody who lacks a
   * feature of the cluster, so those whose records are only carried along are among them.
   */
  public static List<FeatureRange> ofThisRelease() {
    return Stream.concat(
            Arrays.stream(KnownFeature.values())
                .map(it -> new FeatureRange(it.featureName(), it.lowestLevel(), it.highestLevel())),
            Stream.of(KRAFT_VERSION))
        .toList();
  }

  /** Nodes that can mirror register with it. Stored metadata may have it finalized. */
  public static FeatureRange mirroring() {
    return new FeatureRange("barnabas.mirroring", (short) 0, (short) 1);
  }

  /** Nodes that match a token's groups against ACLs register with it. */
  public static FeatureRange groupAcls() {
    return new FeatureRange("barnabas.group.acls", (short) 0, (short) 1);
  }

  /** A broker registers with it if it requires two of three replicas for {@code acks=all}. */
  public static FeatureRange defaultMinInSync() {
    return new FeatureRange("barnabas.default.min.isr", (short) 0, (short) 1);
  }

  /** Tells our registrations from Apache Kafka's, whose crash may take the ends of logs. */
  public static FeatureRange journal() {
    return new FeatureRange("barnabas.journal", (short) 0, (short) 1);
  }

  public static FeatureRange schemaValidation() {
    return new FeatureRange("barnabas.schema.validation", (short) 0, (short) 1);
  }

  public static FeatureRange scheduling() {
    return new FeatureRange("barnabas.scheduling", (short) 0, (short) 1);
  }

  /**
   * Nodes register with it if they know what 0.6.0 added to schedule topics, such as ids by key.
   */
  public static FeatureRange schedulingByKey() {
    return new FeatureRange("barnabas.scheduling.by.key", (short) 0, (short) 1);
  }

  /** A broker registers with it if file names ignore case in one of its log directories. */
  public static FeatureRange caseInsensitiveFiles() {
    return new FeatureRange("barnabas.case.insensitive.files", (short) 0, (short) 1);
  }

  /** A broker on Windows registers with it, where a file can't be named after a device. */
  public static FeatureRange reservedFileNames() {
    return new FeatureRange("barnabas.reserved.file.names", (short) 0, (short) 1);
  }

  /** A node's range of one feature. A node that does not name it can only be without it. */
  public static FeatureRange find(List<FeatureRange> ranges, String name) {
    return ranges.stream()
        .filter(it -> it.name.equals(name))
        .findFirst()
        .orElse(new FeatureRange(name, (short) 0, (short) 0));
  }

  public boolean contains(short level) {
    return level >= lowest && level <= highest;
  }
}
