package io.barnabas.config;

import io.barnabas.config.acl.Authorizer;
import io.barnabas.config.quota.QuotaSettings;
import io.barnabas.config.token.TokenTerms;
import io.barnabas.environment.text.ConfigProviders;
import io.barnabas.environment.text.UserTextException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A broker's configs, checked and typed. Immutable: a change at run time makes a new one, by {@link
 * #withDynamic}.
 */
public final class BrokerConfig {
  /** The default replication factor in a cluster that has enough brokers. */
  public static final int FULL_REPLICATION_FACTOR = 3;

  private static final int UNASSIGNED_BROKER_ID = -1;

  /** Kafka 4 starts with these left blank, as an unset variable in a Compose file leaves them. */
  private static final Pattern BLANK_IS_UNSET =
      Pattern.compile(
          """
          port | advertised.(host.name|port) | allow.everyone.if.no.acl.found
            | log.message.timestamp.difference.max.ms | zookeeper.*[.]ms
          """,
          Pattern.COMMENTS);

  private final HostDefaults host;
  private final Map<String, Long> ceilings;
  private final ConfigLayers layers;
  private final ConfigValues values;
  private final Listeners listeners;
  private final int nodeId;
  private final ClusterConfig cluster;

  private BrokerConfig(HostDefaults host, Map<String, Long> ceilings, ConfigLayers layers) {
    this.ceilings = ceilings;
    this.host = host;
    this.layers = layers;
    Map<String, String> hostDefaults = host.byName();
    this.values =
        ConfigValues.parse(
                ConfigTable.BROKER,
                name -> {
                  String text = layers.text(name);
                  return text != null ? text : hostDefaults.get(name);
                })
            .atMost(ceilings);
    this.listeners = Listeners.from(layers, values);
    this.nodeId = nodeId(layers, values);
    this.cluster = new ClusterConfig(layers, values, nodeId);
  }

  /**
   * Reads what a properties file, and what overrides it, set. Placeholders are resolved by {@code
   * config.providers}.
   *
   * @throws InvalidConfigException for the first bad value, or values that do not agree
   */
  public static BrokerConfig parse(Map<String, String> properties, HostDefaults host) {
    Map<String, String> resolved = new HashMap<>(properties);
    try {
      resolved.putAll(ConfigProviders.resolve(properties));
    } catch (UserTextException e) {
      throw new InvalidConfigException(String.valueOf(e.getMessage()), e);
    }
    BrokerConfig config = parseUnresolved(resolved, host);
    ConfigRules.checkFile(resolved);
    config.objectStore();
    config.backup().check();
    return config;
  }

  /**
   * As {@link #parse}, but placeholders and refused settings stay as they are. For tools that
   * inspect the file of another machine or user, never for a broker that is to run.
   */
  public static BrokerConfig parseUnresolved(Map<String, String> properties, HostDefaults host) {
    Map<String, String> set = new HashMap<>(properties);
    set.entrySet()
        .removeIf(it -> it.getValue().isBlank() && BLANK_IS_UNSET.matcher(it.getKey()).matches());
    BrokerConfig config = new BrokerConfig(host, Map.of(), ConfigLayers.ofStatics(set));
    config.checkAgreement();

    return config;
  }

  /**
   * Checks what only a start refuses, so that tools can still read and repair such a file.
   *
   * @throws InvalidConfigException where nodes would use plaintext unasked, or a listener that is
   *     not there
   */
  public static void checkStart(BrokerConfig config) {
    config.listeners.checkControllerProtocols(config.values);
    config.cluster.checkNotAloneByOversight();
    new InterBrokerListener(config).check();
    config
        .storage()
        .cordonFault()
        .ifPresent(
            fault -> {
              throw new InvalidConfigException(fault);
            });
  }

  /**
   * The same file with what was set at run time, for this broker and for all, above it. Never
   * fails: what can't be used of it is {@linkplain ConfigTable#usable left out}.
   */
  public BrokerConfig withDynamic(
      Map<String, String> dynamicBroker, Map<String, String> dynamicDefault) {
    return new BrokerConfig(
        host,
        ceilings,
        new ConfigLayers(
            ConfigTable.BROKER.usable(dynamicBroker),
            ConfigTable.BROKER.usable(dynamicDefault),
            layers.statics()));
  }

  /**
   * Checks values that must agree with each other, also those that topics inherit.
   *
   * @throws InvalidConfigException where they do not
   */
  void checkAgreement() {
    authorizer();
    topicDefaults().checkAgreement();
    coordinator().checkAgreement();
    shares().checkAgreement();
    sockets().checkAgreement();
  }

  /** The same file with this node id, for one that does not say {@link #namesNode}. */
  public BrokerConfig withNodeId(int id) {
    Map<String, String> statics = new HashMap<>(layers.statics());
    statics.remove("broker.id");
    statics.put("node.id", Integer.toString(id));
    return new BrokerConfig(
        host, ceilings, new ConfigLayers(layers.dynamicBroker(), layers.dynamicDefault(), statics));
  }

  /** Whether the file says which node this is, rather than leaving it to the default. */
  public boolean namesNode() {
    Object broker = values.find("broker.id");
    return layers.text("node.id") != null
        || (broker != null && !broker.equals(UNASSIGNED_BROKER_ID));
  }

  private static int nodeId(ConfigLayers layers, ConfigValues values) {
    int node = values.intOf("node.id");
    Object broker = values.find("broker.id");
    if (broker == null || broker.equals(UNASSIGNED_BROKER_ID)) {
      return node;
    }
    if (layers.text("node.id") != null && !broker.equals(node)) {
      throw new InvalidConfigException(
          "node.id is " + node + " but broker.id is " + broker + ": they must be the same");
    }
    return (Integer) broker;
  }

  /** The same with upper bounds on numeric settings, which hold for later changes too. */
  public BrokerConfig clampedTo(Map<String, Long> maxima) {
    return new BrokerConfig(host, Map.copyOf(maxima), layers);
  }

  /** One line for each value that somebody set above its bound. */
  public List<String> clampWarnings() {
    return ConfigWarnings.clamped(layers, ceilings);
  }

  /** Replicas that the controller gives one broker; -1 to follow the heap. */
  public int maxBrokerPartitions() {
    return values.intOf("max.broker.partitions");
  }

  /** What was set, layer by layer. */
  public ConfigLayers layers() {
    return layers;
  }

  /** {@code node.id}, else {@code broker.id}, else 1. */
  public int nodeId() {
    return nodeId;
  }

  /** The rack or zone, null where none is set. */
  public @Nullable String rack() {
    return (String) values.find("broker.rack");
  }

  public Listeners listeners() {
    return listeners;
  }

  /**
   * The name of the listener by which brokers reach each other, by default that of its protocol.
   */
  public String interBrokerListener() {
    return Listeners.interBrokerName(values);
  }

  /** The name of the listener by which brokers reach controllers; empty where none is set. */
  public Optional<String> controllerListener() {
    return values.listOf("controller.listener.names").stream().findFirst();
  }

  /**
   * The text that counts for one listener: what is set for it alone, else for all, else the
   * default; null where there is none.
   */
  public @Nullable String textOf(String listener, String name) {
    String own = ownTextOf(listener, name);
    String text = own != null ? own : layers.text(name);
    ConfigKey key = ConfigTable.BROKER.find(name);
    return text != null || key == null ? text : key.defaultValue();
  }

  /** The same for one mechanism of SASL, which may have settings of its own at a listener. */
  public @Nullable String textOf(String listener, String mechanism, String name) {
    String own = textOf(listener, mechanism.toLowerCase(Locale.ROOT) + "." + name);
    return own != null ? own : textOf(listener, name);
  }

  /** The text that is set for one listener alone, null where none is. */
  public @Nullable String ownTextOf(String listener, String name) {
    return layers.text("listener.name." + listener.toLowerCase(Locale.ROOT) + "." + name);
  }

  public ClusterConfig cluster() {
    return cluster;
  }

  /** Decides who may do what; empty where everybody may do everything. */
  public Optional<Authorizer> authorizer() {
    return AccessConfig.authorizer(values);
  }

  public TokenTerms tokens() {
    return AccessConfig.tokens(layers, values);
  }

  /** Over which time the use of clients is measured. */
  public QuotaSettings quotas() {
    return new QuotaSettings(
        values.intOf("quota.window.num"), values.intOf("quota.window.size.seconds") * 1000L);
  }

  /** The same for creating and deleting partitions (KIP-599). */
  public QuotaSettings controllerQuotas() {
    return new QuotaSettings(
        values.intOf("controller.quota.window.num"),
        values.intOf("controller.quota.window.size.seconds") * 1000L);
  }

  public SocketConfig sockets() {
    return new SocketConfig(values);
  }

  public StorageConfig storage() {
    return new StorageConfig(values);
  }

  /** The store that {@code remote.storage.url} names; empty where it is not set. */
  public Optional<ObjectStoreConfig> objectStore() {
    return ObjectStoreConfig.read(values);
  }

  /** A bucket is enough, unless Kafka's switch is expressly off. */
  public boolean canTier() {
    String name = "remote.log.storage.system.enable";
    return objectStore().isPresent() && (layers.text(name) == null || values.booleanOf(name));
  }

  public RemoteLogConfig remoteLog() {
    return RemoteLogConfig.read(values);
  }

  public BackupConfig backup() {
    return new BackupConfig(values, layers());
  }

  public ReplicationConfig replication() {
    return new ReplicationConfig(values);
  }

  public CoordinatorConfig coordinator() {
    return new CoordinatorConfig(values);
  }

  public TransactionTerms transactions() {
    return new TransactionTerms(values);
  }

  public LoggingConfig logging() {
    return new LoggingConfig(
        values.listOf("logging.level"),
        values.stringOf("logging.format").equalsIgnoreCase("json"),
        values.longOf("logging.max.file.bytes"),
        values.intOf("logging.max.files"));
  }

  public ShareConfig shares() {
    return new ShareConfig(values, sets("group.share.delivery.count.limit"));
  }

  /** Where the web console listens, empty for none. */
  public Optional<ConsoleAddress> console() {
    int port = values.intOf("console.port");
    return port < 0
        ? Optional.empty()
        : Optional.of(
            new ConsoleAddress(
                values.stringOf("console.host"),
                port,
                layers.text("console.port") != null,
                Objects.requireNonNullElse(layers.text("console.history.url"), ""),
                tlsListenerOf("console")));
  }

  /** The port that serves only health checks and metrics, empty while it is off. */
  public Optional<ConsoleAddress> metrics() {
    int port = values.intOf("metrics.port");
    return port < 0
        ? Optional.empty()
        : Optional.of(
            new ConsoleAddress(
                values.stringOf("metrics.host"), port, true, "", tlsListenerOf("metrics")));
  }

  /** Whether a listener has SASL, or asks for client certificates. */
  public boolean authenticatesClients() {
    return listeners.bound().stream()
        .anyMatch(
            it ->
                it.protocol().hasLogin()
                    || !HttpEndpoint.clientAuth(this, it).equalsIgnoreCase("none"));
  }

  /** Where the schema registry listens, empty while it is off. */
  public Optional<HttpEndpoint> schemaRegistry() {
    return httpEndpoint("schema.registry");
  }

  /** Whether the registry may write to a {@code _schemas} that another one created. */
  public boolean schemaRegistryWritesExisting() {
    return values.booleanOf("schema.registry.write.existing");
  }

  /** The text of {@code console.schema.registry.url}; empty if not set. */
  public String consoleSchemaRegistryUrl() {
    return Objects.requireNonNullElse(layers.text("console.schema.registry.url"), "").strip();
  }

  /** Where the HTTP proxy listens, empty while it is off. */
  public Optional<HttpEndpoint> httpProxy() {
    return httpEndpoint("http");
  }

  /** The largest body of a produce request to the proxy; empty where the heap decides. */
  public OptionalInt httpMaxBodyBytes() {
    return values.find("http.max.body.bytes") instanceof Integer bytes
        ? OptionalInt.of(bytes)
        : OptionalInt.empty();
  }

  private Optional<HttpEndpoint> httpEndpoint(String prefix) {
    return values.intOf(prefix + ".port") < 0
        ? Optional.empty()
        : Optional.of(HttpEndpoint.read(prefix, this, values));
  }

  /** The text of {@code console.alert.channels}, which the console parses; empty if not set. */
  public String alertChannels() {
    return Objects.requireNonNullElse(layers.text("console.alert.channels"), "");
  }

  /** Passwords that a listener keeps secret are not to cross the network openly for the console. */
  private Optional<String> tlsListenerOf(String server) {
    Optional<String> secured =
        listeners.bound().stream()
            .filter(it -> it.protocol().isEncrypted() && it.protocol().hasLogin())
            .map(Listener::name)
            .findFirst();
    if (values.find(server + ".tls") instanceof Boolean isWanted) {
      return Optional.of(secured.orElse(server)).filter(_ -> isWanted);
    }
    return secured.filter(_ -> !OpenListeners.isLoopback(values.stringOf(server + ".host")));
  }

  /** The configs of a topic that sets none of its own. */
  public TopicConfig topicDefaults() {
    return TopicConfig.resolve(layers, Map.of());
  }

  /** The least number of worker threads, unless {@code num.worker.threads} is set. */
  public int numNetworkThreads() {
    return values.intOf("num.network.threads");
  }

  /** The most shards, and so worker threads, that the node is to have if its memory allows. */
  public int numWorkerThreads() {
    return values.find("num.worker.threads") instanceof Integer limit
        ? limit
        : Math.max(host.shards(), numNetworkThreads());
  }

  /** Threads for disk work. */
  public int numIoThreads() {
    return values.intOf("num.io.threads");
  }

  /** Partitions of a topic created without a number of them. */
  public int numPartitions() {
    return values.intOf("num.partitions");
  }

  /** Replicas of a topic created without a number of them, in a cluster of so many brokers. */
  public int defaultReplicationFactor(int brokers) {
    return sets("default.replication.factor")
        ? values.intOf("default.replication.factor")
        : Math.clamp(brokers, 1, FULL_REPLICATION_FACTOR);
  }

  public boolean autoCreateTopicsEnable() {
    return values.booleanOf("auto.create.topics.enable");
  }

  public boolean deleteTopicEnable() {
    return values.booleanOf("delete.topic.enable");
  }

  /** The most one fetch answers, whatever the client asks for. */
  public int fetchMaxBytes() {
    return values.intOf("fetch.max.bytes");
  }

  /** Incremental fetch sessions that are remembered (KIP-227). */
  public int maxIncrementalFetchSessionCacheSlots() {
    return values.intOf("max.incremental.fetch.session.cache.slots");
  }

  /** Partitions in one answer to DescribeTopicPartitions (KIP-966). */
  public int maxRequestPartitionSizeLimit() {
    return values.intOf("max.request.partition.size.limit");
  }

  /** One line for each thing in the file that is not as it seems, for the start-up log. */
  public List<String> warnings() {
    return Stream.of(
            ConfigWarnings.of(layers.statics()),
            ConfigWarnings.unread(layers.statics().keySet(), listeners.protocols().keySet()),
            ConfigWarnings.unaskedCertificates(this),
            ConfigWarnings.unadvertised(this),
            new InterBrokerListener(this).warning().stream().toList())
        .flatMap(List::stream)
        .toList();
  }

  /** Lines for the start-up log about settings in the file that are not needed here. */
  public List<String> notes() {
    return ConfigWarnings.notes(layers.statics());
  }

  /** Whether the file sets a name itself, rather than leaving it to the default. */
  public boolean sets(String name) {
    return layers.statics().containsKey(name);
  }

  /** One line for each listener at which everybody on the network may do everything. */
  public List<String> openListeners() {
    return OpenListeners.warnings(this);
  }

  /** The default of a config in this process, null where it has none. */
  @Nullable String defaultText(ConfigKey key) {
    if (key.name().equals("log.message.timestamp.after.max.ms") && layers.predatesKafka4()) {
      return Long.toString(Long.MAX_VALUE);
    }
    String text = host.byName().get(key.name());
    return text != null ? text : key.defaultValue();
  }
}
