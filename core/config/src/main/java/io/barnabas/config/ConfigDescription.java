package io.barnabas.config;

import io.barnabas.config.ConfigEntry.Synonym;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes configs with their sources and synonyms, as Kafka's brokers do. */
public final class ConfigDescription {
  private static final List<ConfigSource> BROKER_SOURCES =
      List.of(
          ConfigSource.DYNAMIC_BROKER_CONFIG,
          ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG,
          ConfigSource.STATIC_BROKER_CONFIG,
          ConfigSource.DEFAULT_CONFIG);

  private final BrokerConfig broker;

  private final ConfigLayers shown;
  private final int replicas;

  public ConfigDescription(BrokerConfig broker) {
    this(broker, broker.layers().dynamicBroker(), broker.layers().dynamicDefault());
  }

  /**
   * Shows all that is stored for this broker and for all brokers, even what was inherited and can't
   * be applied here: tools delete only what they see.
   */
  public ConfigDescription(BrokerConfig broker, Map<String, String> own, Map<String, String> all) {
    this(broker, new ConfigLayers(own, all, broker.layers().statics()), 1);
  }

  private ConfigDescription(BrokerConfig broker, ConfigLayers shown, int replicas) {
    this.broker = broker;
    this.shown = shown;
    this.replicas = replicas;
  }

  /** Shows the defaults that apply to a topic with this replication factor. */
  public ConfigDescription withReplicationFactor(int factor) {
    return new ConfigDescription(broker, shown, factor);
  }

  /** All configs of a topic, given what is set for it. */
  public List<ConfigEntry> ofTopic(Map<String, String> overrides) {
    return ConfigTable.TOPIC.keys().stream().map(key -> topicEntry(key, overrides)).toList();
  }

  private ConfigEntry topicEntry(ConfigKey key, Map<String, String> overrides) {
    List<Synonym> synonyms = new ArrayList<>();
    String own = key.canonical(overrides.get(key.name()));
    if (own != null) {
      synonyms.add(new Synonym(key.name(), own, ConfigSource.DYNAMIC_TOPIC_CONFIG));
    }
    List<ConfigSynonyms.BrokerName> names = ConfigSynonyms.ofTopic(key.name());
    if (!names.isEmpty()) {
      synonyms.addAll(brokerSynonyms(names.getFirst().name()));
    }
    String text = TopicConfig.text(broker.layers(), overrides, key.name());
    String value = text != null ? key.canonical(text) : replicationDefault(key, key.defaultValue());
    return new ConfigEntry(key, value, sourceOf(synonyms), false, List.copyOf(synonyms));
  }

  /** All configs of a group, given what is set for it. */
  public List<ConfigEntry> ofGroup(Map<String, String> overrides) {
    return ConfigTable.GROUP.keys().stream()
        .filter(ConfigKey::used)
        .map(key -> groupEntry(key, overrides))
        .toList();
  }

  private ConfigEntry groupEntry(ConfigKey key, Map<String, String> overrides) {
    ConfigKey brokerKey = ConfigTable.BROKER.find(GroupOverrides.brokerName(key.name()));
    if (brokerKey == null) {
      return ownEntry(key, overrides, ConfigSource.DYNAMIC_GROUP_CONFIG);
    }
    ConfigEntry inherited = brokerEntry(brokerKey);
    List<Synonym> synonyms = new ArrayList<>();
    String own = key.canonical(overrides.get(key.name()));
    if (own != null) {
      synonyms.add(new Synonym(key.name(), own, ConfigSource.DYNAMIC_GROUP_CONFIG));
    }
    synonyms.addAll(inherited.synonyms());
    String value = own != null ? own : inherited.value();
    return new ConfigEntry(key, value, sourceOf(synonyms), false, List.copyOf(synonyms));
  }

  /** Of a config that inherits nothing from the broker. */
  static ConfigEntry ownEntry(ConfigKey key, Map<String, String> values, ConfigSource source) {
    String own = key.canonical(values.get(key.name()));
    List<Synonym> synonyms =
        own == null ? List.of() : List.of(new Synonym(key.name(), own, source));
    return new ConfigEntry(
        key, own != null ? own : key.defaultValue(), sourceOf(synonyms), false, synonyms);
  }

  /**
   * All configs of this broker. An inherited cluster-wide value that the broker ignores is left to
   * {@link #ofAllBrokers}: it would hide the file's value, and Strimzi would restart the broker for
   * ever.
   */
  public List<ConfigEntry> ofBroker() {
    Map<String, String> applied = ConfigTable.BROKER.usable(shown.dynamicDefault());
    return new ConfigDescription(broker, shown.dynamicBroker(), applied)
        .withReplicationFactor(replicas)
        .brokerEntries();
  }

  private List<ConfigEntry> brokerEntries() {
    Stream<ConfigKey> ofListeners =
        BROKER_SOURCES.stream()
            .flatMap(source -> shown.layer(source).keySet().stream())
            .filter(name -> ConfigTable.BROKER.find(name) == null)
            .distinct()
            .sorted()
            .map(ConfigTable.BROKER::findPrefixed)
            .filter(Objects::nonNull);
    return Stream.concat(ConfigTable.BROKER.keys().stream(), ofListeners)
        .map(this::brokerEntry)
        .toList();
  }

  private ConfigEntry brokerEntry(ConfigKey key) {
    List<Synonym> synonyms = brokerSynonyms(key.name());
    String text = shown.text(key.name());
    return entry(key, text != null ? text : unsetText(key), synonyms);
  }

  /**
   * Limits that clients meet are shown as the memory has lowered them. A value that was set is
   * shown as it was set, or Strimzi would restart the broker for ever.
   */
  private @Nullable String unsetText(ConfigKey key) {
    return switch (key.name()) {
      case "socket.request.max.bytes" -> Integer.toString(broker.sockets().requestMaxBytes());
      case "max.broker.message.bytes" -> Integer.toString(broker.sockets().batchMaxBytes());
      default -> replicationDefault(key, broker.defaultText(key));
    };
  }

  private @Nullable String replicationDefault(ConfigKey key, @Nullable String otherwise) {
    return switch (key.name()) {
      case "default.replication.factor" -> Integer.toString(replicas);
      case "min.insync.replicas" -> Integer.toString(MinInSync.defaultFor(replicas));
      default -> otherwise;
    };
  }

  /** The configs set at run time for all brokers. */
  public List<ConfigEntry> ofAllBrokers() {
    List<ConfigEntry> entries = new ArrayList<>();
    shown
        .dynamicDefault()
        .forEach(
            (name, value) -> {
              ConfigKey key = ConfigTable.BROKER.findPrefixed(name);
              if (key != null) {
                entries.add(
                    entry(
                        key,
                        value,
                        brokerSynonyms(name).stream()
                            .filter(s -> s.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG)
                            .toList()));
              }
            });
    return List.copyOf(entries);
  }

  private static ConfigEntry entry(ConfigKey key, @Nullable String value, List<Synonym> synonyms) {
    String shown = key.isSensitive() ? null : value;
    boolean readOnly = key.updateMode() == UpdateMode.READ_ONLY;
    return new ConfigEntry(key, shown, sourceOf(synonyms), readOnly, synonyms);
  }

  private static ConfigSource sourceOf(List<Synonym> synonyms) {
    return synonyms.isEmpty() ? ConfigSource.DEFAULT_CONFIG : synonyms.getFirst().source();
  }

  /**
   * Where a broker's config is set under any of its names, nearest first. As in Kafka, what comes
   * before the first value under the name itself is left out: with only {@code log.retention.hours}
   * set, {@code log.retention.ms} has no synonyms.
   */
  private List<Synonym> brokerSynonyms(String name) {
    List<Synonym> synonyms = new ArrayList<>();
    for (ConfigSource source : BROKER_SOURCES) {
      for (String synonym : ConfigSynonyms.ofBroker(name)) {
        ConfigKey key = ConfigTable.BROKER.find(synonym);
        String text = textAt(source, synonym, key);
        if (text != null && (!synonyms.isEmpty() || synonym.equals(name))) {
          boolean isHidden = ConfigTable.BROKER.isSensitive(synonym);
          synonyms.add(new Synonym(synonym, isHidden ? null : text, source));
        }
      }
    }
    return List.copyOf(synonyms);
  }

  private @Nullable String textAt(ConfigSource source, String name, @Nullable ConfigKey key) {
    if (source == ConfigSource.DEFAULT_CONFIG) {
      return key == null ? null : replicationDefault(key, broker.defaultText(key));
    }
    return shown.layer(source).get(name);
  }
}
