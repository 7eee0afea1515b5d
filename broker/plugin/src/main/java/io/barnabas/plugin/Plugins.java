package io.barnabas.plugin;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.config.PluginSettings;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.policy.ChangePolicy;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.JaasText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The plugins that a node's properties file names. Thread-safe. */
public final class Plugins implements AutoCloseable {
  /** The instance for a node without plugins. It loads no Kafka class. */
  public static final Plugins NONE = new Plugins();

  // Filled by load, and only read afterwards.
  private final Map<String, Plugin> byClass = new LinkedHashMap<>();
  private final Map<String, ListenerPlugins> byListener = new HashMap<>();
  private Optional<KafkaAuthorizer> authorizer = Optional.empty();
  private Optional<ChangePolicy> policy = Optional.empty();
  private Optional<Telemetry> telemetry = Optional.empty();
  private Optional<Peers> peers = Optional.empty();

  private @Nullable CompletionStage<?> started;

  private Plugins() {}

  /**
   * Creates and configures the plugins. Blocks.
   *
   * @param logins looks up the JAAS entry for a listener and a mechanism
   * @throws InvalidConfigException if a plugin cannot be used
   */
  public static Plugins load(
      BrokerConfig config, BiFunction<String, String, Optional<JaasText.Entry>> logins) {
    PluginSettings settings = new PluginSettings(config);
    if (!settings.namesAny()) {
      return NONE;
    }
    Plugins plugins = new Plugins();
    try {
      plugins.fill(settings, logins);
      return plugins;
    } catch (RuntimeException e) {
      plugins.close();
      throw e;
    }
  }

  /**
   * Checks that the plugin classes can be loaded, without running them. Blocks.
   *
   * @throws InvalidConfigException with the name of the offending setting
   */
  public static void checkClasses(BrokerConfig config) {
    Map<String, String> file = config.layers().statics();
    PluginSettings.classesIn(file)
        .forEach(
            (setting, name) -> {
              try (Plugin plugin = new Plugin(name, file)) {
                plugin.start(() -> plugin.load(Object.class));
              } catch (InvalidConfigException e) {
                throw new InvalidConfigException(setting + ": " + e.getMessage(), e);
              }
            });
  }

  private void fill(
      PluginSettings settings, BiFunction<String, String, Optional<JaasText.Entry>> logins) {
    BrokerConfig config = settings.config();
    Function<String, Plugin> named =
        name -> byClass.computeIfAbsent(name, _ -> new Plugin(name, config.layers().statics()));
    Peers known =
        new Peers(() -> Objects.requireNonNull(byListener.get(settings.mainListener().name())));
    peers = Optional.of(known);
    for (Listener listener : settings.listeners()) {
      byListener.put(
          listener.name(), new ListenerPlugins(settings, listener, named, logins, known));
    }
    authorizer =
        settings
            .classOf(PluginSettings.AUTHORIZER)
            .map(name -> new KafkaAuthorizer(named.apply(name), settings, known));
    if (config.cluster().isAlone() || config.cluster().isController()) {
      policy = KafkaPolicies.of(settings, named);
    }
    if (config.cluster().isBroker()) {
      telemetry = Telemetry.of(settings, named, known);
    }
    PluginSettings.classesIn(config.layers().statics())
        .forEach(
            (setting, name) -> {
              if (setting.startsWith("listener.name.") && !byClass.containsKey(name)) {
                LoggerFactory.getLogger(Plugins.class)
                    .warn("Ignoring {}: this node has no such listener or mechanism", setting);
              }
            });
  }

  public Optional<ExternalAuthorizer> authorizer() {
    return authorizer.map(it -> it);
  }

  public Optional<ChangePolicy> policy() {
    return policy;
  }

  public Optional<Telemetry> telemetry() {
    return telemetry;
  }

  /** Empty only for a node without plugins. */
  public Optional<Peers> peers() {
    return peers;
  }

  /** Empty for a node without plugins. */
  public Optional<ListenerPlugins> at(String listener) {
    return Optional.ofNullable(byListener.get(listener.toUpperCase(Locale.ROOT)));
  }

  /** Returns the principal instance to use for a client on this listener; see {@link Peers}. */
  public Principal admit(String listener, Principal principal) {
    return at(listener).map(it -> it.admit(principal)).orElse(principal);
  }

  /**
   * Starts the plugins that need the cluster id. Later calls only wait for the first call to
   * finish.
   */
  public synchronized CompletionStage<?> start(String clusterId, Executor back) {
    if (peers.isEmpty()) {
      return CompletableFuture.completedStage(true);
    }
    if (started == null) {
      started =
          Stages.all(
              Stream.concat(
                      authorizer.stream().map(it -> it.start(clusterId)),
                      telemetry.stream().map(it -> it.start(clusterId)))
                  .toList());
    }
    return started.whenCompleteAsync((_, _) -> {}, back);
  }

  /** Completes when the authorizer is ready for all listeners. */
  public CompletionStage<?> ready(Executor back) {
    return authorizer.isEmpty()
        ? CompletableFuture.completedStage(true)
        : authorizer.get().ready().whenCompleteAsync((_, _) -> {}, back);
  }

  /** Reports how often each plugin class has thrown or timed out. */
  public void reportFailures(BiConsumer<String, Long> report) {
    byClass.forEach((name, plugin) -> report.accept(name, plugin.failures()));
  }

  /** Waits for a plugin's result, and rethrows its failure. Must not be called on a shard. */
  public static <T> T await(CompletionStage<T> answer) {
    try {
      return answer.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  @Override
  public void close() {
    byClass.values().forEach(Plugin::close);
  }

  /**
   * Whether a plugin started this thread, judged by the thread's inherited context class loader.
   */
  public static boolean owns(Thread thread) {
    return thread.getContextClassLoader() instanceof PluginLoader;
  }
}
