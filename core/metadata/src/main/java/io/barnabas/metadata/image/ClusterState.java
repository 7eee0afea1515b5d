package io.barnabas.metadata.image;

import static io.barnabas.metadata.image.StateFormat.INT;
import static io.barnabas.metadata.image.StateFormat.LONG;
import static io.barnabas.metadata.image.StateFormat.TEXT;

import io.barnabas.config.BalancerConfig;
import io.barnabas.config.ConfigTable;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.protocol.mirror.LinkSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Internal state of the cluster or of a topic. It is stored in config records, which every Kafka
 * and Barnabas release preserves, but the image keeps it separate from the configs. To add an
 * entry, define a {@link StateKey} whose name starts with {@link #PREFIX}.
 */
public final class ClusterState {
  public static final String PREFIX = "barnabas.state.";

  /** Nodes register with the versions of the state that they can read. */
  public static final FeatureRange FEATURE =
      new FeatureRange("barnabas.state", (short) 0, (short) 1);

  /**
   * The state's format version. Raise it in the same batch as the first entry that older nodes must
   * not ignore.
   */
  public static final StateKey<Integer> VERSION = new StateKey<>(PREFIX + "version", INT.orElse(1));

  private static final StateFormat<Set<Integer>> BROKERS =
      StateFormat.list(INT, ",", "")
          .<Set<Integer>>map(TreeSet::new, it -> List.copyOf(new TreeSet<>(it)))
          .orElse(Set.of());

  public static final StateKey<Set<Integer>> DRAINING =
      new StateKey<>(BalancerConfig.DRAIN, BROKERS);

  /** The brokers that have already received their share of the replicas. */
  public static final StateKey<Set<Integer>> BALANCED =
      new StateKey<>(BalancerConfig.KNOWN, BROKERS);

  public static final StateKey<String> OWNER_ID =
      new StateKey<>(BucketClaim.OWNER_ID, TEXT.orElse(""));
  public static final StateKey<Long> GENERATION =
      new StateKey<>(BucketClaim.GENERATION, LONG.orElse(0L));
  public static final StateKey<Long> SEQUENCE =
      new StateKey<>(BucketClaim.SEQUENCE, LONG.orElse(0L));

  /**
   * The number of times {@code _schemas} was deleted. Existing records may still use its old schema
   * ids.
   */
  public static final StateKey<Integer> SCHEMA_DELETIONS =
      new StateKey<>(PREFIX + "schemas.deletions", INT.orElse(0));

  /** The sum of all {@link SchemaIdGaps}. */
  public static final StateKey<Integer> SCHEMA_ID_GAPS =
      new StateKey<>(PREFIX + "schemas.id.gaps", INT.orElse(0));

  private static final Set<String> FOR_OPERATORS =
      Set.of(DRAINING.name(), BALANCED.name(), GENERATION.name());

  private ClusterState() {}

  /** Whether a config record with this name holds cluster state rather than a config. */
  public static boolean holds(ConfigResource resource, String name) {
    return isReserved(name) || (resource.equals(ConfigResource.ALL_BROKERS) && isSetting(name));
  }

  /** Config requests neither see nor change these entries. */
  public static boolean isReserved(String name) {
    return name.startsWith(PREFIX) || name.startsWith(LinkSettings.STORED);
  }

  /** Whether an entry is also a cluster-wide setting, which config requests can change. */
  static boolean isSetting(String name) {
    return FOR_OPERATORS.contains(name)
        || name.equals(OWNER_ID.name())
        || name.equals(SEQUENCE.name());
  }

  /** Whether an operator may give an entry this value. */
  public static boolean isOperators(String name, String value) {
    return FOR_OPERATORS.contains(name) && isValid(name, value);
  }

  static boolean isValid(String setting, String value) {
    return !ConfigTable.BROKER.usable(Map.of(setting, value)).isEmpty();
  }

  /** Returns a copy of a resource's state entries that are also settings. */
  public static Map<String, String> settings(ClusterImage image, ConfigResource resource) {
    Map<String, String> settings = new TreeMap<>(image.state(resource));
    settings.keySet().removeIf(it -> !isSetting(it));
    return settings;
  }

  /**
   * Returns a copy of a resource's configs, plus the state entries that config requests can see.
   */
  public static Map<String, String> withConfigs(ClusterImage image, ConfigResource resource) {
    Map<String, String> all = settings(image, resource);
    all.putAll(image.configs(resource));
    return all;
  }

  /**
   * With ZooKeeper this checks the brokers, because controllers don't register and any broker may
   * be the controller.
   */
  public static boolean isKnownToControllers(ClusterImage image) {
    return image.controllers().isEmpty()
        ? image.brokers().values().stream()
            .allMatch(it -> FeatureRange.find(it.features(), FEATURE.name()).highest() > 0)
        : image.controllers().values().stream()
            .allMatch(
                it -> it.features().stream().anyMatch(has -> has.name().equals(FEATURE.name())));
  }

  static void requireKnownVersion(Map<String, String> entries) {
    int version = VERSION.read(entries);
    if (version > FEATURE.highest()) {
      throw new MetadataStoreException(
          "The metadata were written by a newer version: the cluster's state has version %d, and this node reads up to %d. Start that version"
              .formatted(version, FEATURE.highest()));
    }
  }
}
