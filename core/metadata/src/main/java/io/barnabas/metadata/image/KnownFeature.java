package io.barnabas.metadata.image;

import io.barnabas.protocol.metadata.FeatureLevelRecord;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The features of a cluster, with the highest levels whose records are understood here. What is
 * finalized, clients may use: a feature is to be so when it works.
 */
public enum KnownFeature {
  METADATA_VERSION("metadata.version", MetadataVersion.NEWEST.level()),
  GROUP_VERSION("group.version", 1),
  SHARE_VERSION("share.version", 2),
  STREAMS_VERSION("streams.version", 1),
  TRANSACTION_VERSION("transaction.version", 2),
  ELIGIBLE_LEADER_REPLICAS_VERSION("eligible.leader.replicas.version", 1);

  private final String featureName;
  private final short highestLevel;

  KnownFeature(String featureName, int highestLevel) {
    this.featureName = featureName;
    this.highestLevel = (short) highestLevel;
  }

  /** Those that work here, and that a new cluster has. */
  public static List<KnownFeature> finalized() {
    return List.of(values());
  }

  /** The feature of a name, null where it is of a later release. */
  public static @Nullable KnownFeature forName(String name) {
    for (KnownFeature feature : values()) {
      if (feature.featureName.equals(name)) {
        return feature;
      }
    }
    return null;
  }

  /** Why the metadata of a cluster with this level can't be read here; empty where they can. */
  public static Optional<String> obstacle(String name, short level) {
    if (name.equals(FeatureRange.mirroring().name()) && FeatureRange.mirroring().contains(level)) {
      return Optional.empty();
    }
    KnownFeature known = forName(name);
    if (known == null) {
      return Optional.of("the feature %s=%d is not known here".formatted(name, level));
    }
    return level <= known.highestLevel
        ? Optional.empty()
        : Optional.of(
            "the feature level %s=%d is newer than %d, the newest known here"
                .formatted(name, level, known.highestLevel));
  }

  public String featureName() {
    return featureName;
  }

  /** The lowest level served: 0 is to be without the feature, which only the metadata can't be. */
  public short lowestLevel() {
    return this == METADATA_VERSION ? MetadataVersion.OLDEST.level() : 0;
  }

  public short highestLevel() {
    return highestLevel;
  }

  /** The level that a cluster has; 0 where it is without the feature. */
  public short levelIn(ClusterImage image) {
    return image.features().getOrDefault(featureName, (short) 0);
  }

  /** The level that Kafka gives a new cluster of a release. */
  public short levelAt(MetadataVersion release) {
    return switch (this) {
      case METADATA_VERSION -> release.level();
      case GROUP_VERSION -> since(MetadataVersion.V4_0_IV0, release);
      case TRANSACTION_VERSION -> since(MetadataVersion.V4_0_IV2, release);
      case ELIGIBLE_LEADER_REPLICAS_VERSION -> since(MetadataVersion.V4_1_IV0, release);
      case SHARE_VERSION ->
          (short)
              Math.max(
                  Math.min(1, since(MetadataVersion.V4_2_IV0, release)),
                  since(MetadataVersion.V4_4_IV0, release));
      case STREAMS_VERSION -> since(MetadataVersion.V4_2_IV1, release);
    };
  }

  private short since(MetadataVersion first, MetadataVersion release) {
    return release.level() >= first.level() ? highestLevel : 0;
  }

  /** The records with which a cluster of a release begins, that of the metadata first. */
  public static List<FeatureLevelRecord> recordsAt(MetadataVersion release) {
    return finalized().stream()
        .map(it -> new FeatureLevelRecord().name(it.featureName).featureLevel(it.levelAt(release)))
        .toList();
  }
}
