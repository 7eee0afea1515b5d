package io.barnabas.config;

import io.barnabas.protocol.login.SecurityPlugins;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The plugins named in a node's properties file, and the settings passed to them. Kafka's built-in
 * classes don't count as plugins.
 */
public record PluginSettings(BrokerConfig config) {
  public static final String AUTHORIZER = "authorizer.class.name";
  public static final String REPORTERS = "metric.reporters";
  private static final String BUILDER = "principal.builder.class";
  static final String JMX_REPORTER = "org.apache.kafka.common.metrics.JmxReporter";

  /**
   * The settings that load a plugin. Kafka reads a callback handler only with a lower-case listener
   * and mechanism prefix.
   */
  private static final String LOADED =
      """
      (?x) (create[.]topic|alter[.]config)[.]policy[.]class[.]name
      | (listener[.]name[.][^.A-Z]+[.])?principal[.]builder[.]class
      | listener[.]name[.][^.A-Z]+[.](plain|scram-sha-(256|512)|oauthbearer)[.]sasl[.](server|login)[.]callback[.]handler[.]class
      """;

  /**
   * Whether a setting loads a plugin. Kafka's validator for unsigned tokens is excluded, so that it
   * is still rejected.
   */
  static boolean isPlugin(String name, String value) {
    return name.equals(AUTHORIZER)
        ? AccessConfig.isPlugin(value.strip())
        : name.contains(".class")
            && name.matches(LOADED)
            && SecurityPlugins.refusal(name, value).isPresent()
            && !value.contains(".oauthbearer.internals.unsecured.");
  }

  public boolean namesAny() {
    return !reporters().isEmpty() || !classesIn(file()).isEmpty();
  }

  /** Returns the settings that name a plugin class required at startup. */
  public static Map<String, String> classesIn(Map<String, String> lines) {
    Map<String, String> classes = new TreeMap<>();
    lines.forEach(
        (name, value) -> {
          if (isPlugin(name, value)) {
            classes.put(name, value.strip());
          }
        });
    return classes;
  }

  public Optional<String> classOf(String setting) {
    return Optional.ofNullable(file().get(setting))
        .filter(it -> isPlugin(setting, it))
        .map(String::strip);
  }

  public Optional<String> principalBuilder(String listener) {
    String own = prefixOf(listener) + BUILDER;
    return classOf(file().containsKey(own) ? own : BUILDER);
  }

  public Optional<String> serverHandler(String listener, String mechanism) {
    return classOf(prefixOf(listener + "." + mechanism) + "sasl.server.callback.handler.class");
  }

  public Optional<String> loginHandler(String listener, String mechanism) {
    return classOf(prefixOf(listener + "." + mechanism) + "sasl.login.callback.handler.class");
  }

  public List<String> reporters() {
    return listOf(file(), REPORTERS).stream().filter(it -> !it.equals(JMX_REPORTER)).toList();
  }

  /** Returns the listeners that this node binds. */
  public List<Listener> bound() {
    return Stream.concat(
            config.listeners().bound().stream(), config.listeners().controllers().stream())
        .toList();
  }

  /**
   * Returns the bound listeners, plus the controller listener if this node only connects to it as a
   * client.
   */
  public List<Listener> listeners() {
    Optional<Listener> remote =
        config
            .controllerListener()
            .map(it -> it.toUpperCase(Locale.ROOT))
            .filter(name -> bound().stream().noneMatch(it -> it.name().equals(name)))
            .map(name -> new Listener(name, config.listeners().protocolOf(name), "", 0));
    return Stream.concat(bound().stream(), remote.stream()).toList();
  }

  /** Returns the inter-broker listener, or else the first listener. */
  public Listener mainListener() {
    return bound().stream()
        .filter(it -> it.name().equalsIgnoreCase(config.interBrokerListener()))
        .findFirst()
        .orElse(bound().getFirst());
  }

  /** Returns the listeners that accept requests before the authorizer is ready. */
  public List<String> earlyListeners() {
    String setting =
        config.sets("early.start.listeners")
            ? "early.start.listeners"
            : "controller.listener.names";
    return listOf(file(), setting).stream().map(it -> it.toUpperCase(Locale.ROOT)).toList();
  }

  public List<String> mechanismsOf(Listener listener) {
    String setting =
        bound().contains(listener)
            ? "sasl.enabled.mechanisms"
            : "sasl.mechanism.controller.protocol";
    return listener.protocol().hasLogin()
        ? ConfigType.parseList(String.valueOf(config.textOf(listener.name(), setting)))
        : List.of();
  }

  /** Returns the file's settings, plus {@code node.id} and {@code broker.id}. */
  public Map<String, String> originals() {
    Map<String, String> originals = new HashMap<>(file());
    originals.put("node.id", Integer.toString(config.nodeId()));
    originals.put("broker.id", Integer.toString(config.nodeId()));
    return originals;
  }

  /** Returns the settings that have a value, parsed to their types. */
  public Map<String, Object> typedValues() {
    Map<String, String> originals = originals();
    Map<String, Object> values = new HashMap<>();
    for (ConfigKey key : ConfigTable.BROKER.keys()) {
      String text = originals.getOrDefault(key.name(), config.defaultText(key));
      if (text != null && key.allows(text)) {
        values.put(key.name(), key.parse(text));
      }
    }
    return values;
  }

  /**
   * Returns the settings that may affect a listener's security. Config providers are omitted
   * because they are already resolved.
   */
  public Map<String, String> securityOf(String listener) {
    Map<String, String> lines = new HashMap<>(file());
    lines
        .keySet()
        .removeIf(
            it ->
                it.startsWith("config.providers")
                    || (it.startsWith("listener.name.") && !it.startsWith(prefixOf(listener))));
    return lines;
  }

  /** Parses a list setting from raw properties. */
  public static List<String> listOf(Map<String, String> lines, String name) {
    return ConfigTable.BROKER.require(name).elementsOf(lines.get(name)).stream()
        .filter(it -> !it.isEmpty())
        .toList();
  }

  /** Parses an integer setting from raw properties. */
  public static int numberOf(Map<String, String> lines, String name) {
    ConfigKey key = ConfigTable.BROKER.require(name);
    return (Integer) key.parse(lines.getOrDefault(name, String.valueOf(key.defaultValue())));
  }

  private Map<String, String> file() {
    return config.layers().statics();
  }

  private static String prefixOf(String listener) {
    return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
  }
}
