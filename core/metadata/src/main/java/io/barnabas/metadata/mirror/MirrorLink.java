package io.barnabas.metadata.mirror;

import static io.barnabas.metadata.mirror.MirrorSchema.ACLS;
import static io.barnabas.metadata.mirror.MirrorSchema.DELETED;
import static io.barnabas.metadata.mirror.MirrorSchema.IGNORED;
import static io.barnabas.metadata.mirror.MirrorSchema.REVISION;
import static io.barnabas.metadata.mirror.MirrorSchema.SHARES_IDS;
import static io.barnabas.metadata.mirror.MirrorSchema.SOURCE;

import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigTable;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.StateFormat;
import io.barnabas.metadata.image.StateKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.mirror.LinkDescription;
import io.barnabas.protocol.mirror.LinkSettings;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A link to a source cluster. Its cluster state entries are named {@code
 * barnabas.mirror.<link>/<key>}.
 *
 * @param stored the link's settings and {@link MirrorSchema} entries, by key
 */
public record MirrorLink(String name, Map<String, String> stored) {
  public static final FeatureRange FEATURE = FeatureRange.mirroring();

  /** The security settings that exist only for clients. */
  static final List<String> CLIENTS_ONLY =
      List.of("security.protocol", "sasl.mechanism", LinkSettings.SECURITY_FILE);

  /** Returns all links, sorted by name. */
  public static List<MirrorLink> all(ClusterImage image) {
    String suffix = "/" + REVISION.name();
    return image.state(ConfigResource.ALL_BROKERS).keySet().stream()
        .filter(it -> it.endsWith(suffix))
        .map(it -> it.substring(LinkSettings.STORED.length(), it.indexOf('/')))
        .distinct()
        .sorted()
        .flatMap(it -> of(image, it).stream())
        .toList();
  }

  public static Optional<MirrorLink> of(ClusterImage image, String name) {
    Map<String, String> stored =
        new StateKey<>(prefix(name), StateFormat.TEXT)
            .readAll(image.state(ConfigResource.ALL_BROKERS));
    return REVISION.read(stored) > 0
        ? Optional.of(new MirrorLink(name, Collections.unmodifiableMap(stored)))
        : Optional.empty();
  }

  public static RefusedException unknown(String name) {
    return new RefusedException(ErrorCode.RESOURCE_NOT_FOUND, "No mirror is named " + name + ".");
  }

  static String prefix(String name) {
    return LinkSettings.STORED + name + "/";
  }

  /** Returns the revision, which increases with each change of the settings. */
  public long revision() {
    return REVISION.read(stored);
  }

  /** Returns an empty string until the link first reaches its source. */
  public String sourceClusterId() {
    return SOURCE.read(stored);
  }

  /** Whether this cluster had given out producer ids before the link was created. */
  public boolean sharesProducerIds() {
    return SHARES_IDS.read(stored);
  }

  /** Returns unresolved addresses. */
  public List<InetSocketAddress> bootstrapServers() {
    return list(LinkSettings.BOOTSTRAP_SERVERS).stream().map(MirrorLink::address).toList();
  }

  private static InetSocketAddress address(String server) {
    String bare = server.replaceFirst("^\\w+://", "");
    int colon = bare.lastIndexOf(':');
    return InetSocketAddress.createUnresolved(
        bare.substring(0, colon).replaceAll("[\\[\\]]", ""),
        Integer.parseInt(bare.substring(colon + 1)));
  }

  /** Returns the TLS and SASL client settings, including secrets. */
  public Map<String, String> security() {
    Map<String, String> security = new TreeMap<>(stored);
    security.keySet().removeIf(it -> !isSecurity(it));
    return security;
  }

  /** Throws {@link RefusedException} for security settings that a client must not choose. */
  public void checkSecurity() {
    LinkChecks.checkSecurity(security());
  }

  /** Returns the names of the link's secret settings. Trusted certificates are not secret. */
  public List<String> credentials() {
    return security().keySet().stream()
        .filter(it -> isSecret(it) && !it.equals("ssl.truststore.certificates"))
        .toList();
  }

  static boolean isSecurity(String key) {
    return key.startsWith("ssl.")
        || key.startsWith("sasl.")
        || key.startsWith("security.")
        || key.equals(LinkSettings.SECURITY_FILE);
  }

  /** Whether this link can reuse connections opened for {@code other}. */
  public boolean connectsAs(MirrorLink other) {
    return bootstrapServers().equals(other.bootstrapServers())
        && security().equals(other.security())
        && requestTimeoutMs() == other.requestTimeoutMs()
        && sourceClusterId().equals(other.sourceClusterId());
  }

  /**
   * Returns the filter for topics to mirror, excluding those deleted in this cluster. Each call
   * compiles the patterns.
   */
  public NameFilter topics() {
    return new NameFilter(
        list(LinkSettings.TOPICS_INCLUDE),
        Stream.concat(list(LinkSettings.TOPICS_EXCLUDE).stream(), deletedTopics().stream())
            .toList());
  }

  /** Returns the topics that the link's settings select, including deleted topics. */
  public Predicate<String> chosenTopics() {
    return new NameFilter(list(LinkSettings.TOPICS_INCLUDE), list(LinkSettings.TOPICS_EXCLUDE))
        .or(it -> requiresSchemas() && it.equals(SchemasTopic.NAME));
  }

  /** Returns the {@link #chosenTopics}, and the schemas that may follow them. */
  Predicate<String> possibleTopics() {
    return chosenTopics().or(it -> it.equals(SchemasTopic.NAME) && copiesSchemas());
  }

  public boolean excludes(String topic) {
    return new NameFilter(list(LinkSettings.TOPICS_EXCLUDE), List.of()).test(topic);
  }

  /**
   * Whether a failback may include a topic. A link with an empty include list allows any topic that
   * is not excluded.
   */
  public boolean failsBack(String topic) {
    return !excludes(topic)
        && (list(LinkSettings.TOPICS_INCLUDE).isEmpty() || chosenTopics().test(topic));
  }

  public List<String> deletedTopics() {
    return List.copyOf(DELETED.readAll(stored).keySet());
  }

  public NameFilter groups() {
    return new NameFilter(list(LinkSettings.GROUPS_INCLUDE), list(LinkSettings.GROUPS_EXCLUDE));
  }

  public boolean copiesAcls() {
    return Boolean.parseBoolean(text(LinkSettings.ACLS_ENABLE));
  }

  /** Returns the hashes of the ACLs that the link has copied. */
  public Set<Long> copiedAcls() {
    return ACLS.readAll(stored).values().stream()
        .flatMap(List::stream)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Unless a setting says otherwise, schemas follow the topics whose records may use them. */
  public boolean copiesSchemas() {
    return text(LinkSettings.SCHEMAS_ENABLE).isEmpty()
        ? !excludes(SchemasTopic.NAME)
        : requiresSchemas();
  }

  /** Whether the settings ask for the schemas, whatever topics they select. */
  public boolean requiresSchemas() {
    return Boolean.parseBoolean(text(LinkSettings.SCHEMAS_ENABLE));
  }

  /**
   * Whether the topic has the schemas, and only follows the selected topics. The source's other
   * applications still need it there.
   */
  public boolean takesAlong(String topic) {
    return topic.equals(SchemasTopic.NAME) && copiesSchemas() && !failsBack(topic);
  }

  public boolean locksSource() {
    return Boolean.parseBoolean(text(LinkSettings.SOURCE_LOCK_ENABLE));
  }

  public int syncIntervalMs() {
    return Integer.parseInt(text(LinkSettings.SYNC_INTERVAL_MS));
  }

  public int requestTimeoutMs() {
    return Integer.parseInt(text(LinkSettings.REQUEST_TIMEOUT_MS));
  }

  /** Returns the per-broker limit, or -1 for no limit. */
  public long throttleBytesPerSecond() {
    return Long.parseLong(text(LinkSettings.THROTTLE));
  }

  String text(String key) {
    return stored.getOrDefault(key, LinkSettings.DEFAULTS.getOrDefault(key, ""));
  }

  List<String> list(String key) {
    return LinkSettings.split(text(key));
  }

  public LinkDescription describe() {
    Map<String, String> shown = new TreeMap<>();
    LinkSettings.DEFAULTS.keySet().forEach(key -> shown.put(key, text(key)));
    security().forEach((key, value) -> shown.put(key, isSecret(key) ? LinkSettings.HIDDEN : value));
    return new LinkDescription(
        name,
        revision(),
        shown,
        List.copyOf(IGNORED.readAll(stored).keySet()),
        sourceClusterId(),
        deletedTopics());
  }

  /** A security setting that is not known counts as a secret. */
  static boolean isSecret(String key) {
    ConfigKey known = ConfigTable.BROKER.find(key);
    return isSecurity(key) && !CLIENTS_ONLY.contains(key) && (known == null || known.isSensitive());
  }

  @Override
  public String toString() {
    return "MirrorLink[" + name + "]";
  }
}
