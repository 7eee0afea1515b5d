package io.barnabas.broker.security;

import io.barnabas.broker.health.Certificates;
import io.barnabas.broker.security.token.JsonWebTokens;
import io.barnabas.client.network.ClientSecurity;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.config.Listener.SecurityProtocol;
import io.barnabas.config.OpenListeners;
import io.barnabas.config.PluginSettings;
import io.barnabas.config.SecurityFiles;
import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Transport;
import io.barnabas.environment.real.BlockingTask;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.network.NettyTransport;
import io.barnabas.network.TlsTransport;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.LoginTransport;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.login.TokenVerifier;
import io.barnabas.security.login.ClientCredentials;
import io.barnabas.security.tls.TlsSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Puts TLS below the connections of the listeners whose protocol wants it, each with its own
 * settings.
 */
public final class SecuredNetwork implements Network, AutoCloseable {
  private static final String CLIENT_AUTH = "ssl.client.auth";
  private static final String GRACE = "sasl.changed.password.grace.ms";
  private static final long RELOAD_MS = 2_000;
  private static final String BROKERS_MECHANISM = "sasl.mechanism.inter.broker.protocol";

  private final BrokerConfig started;
  private final NettyTransport plain;
  private final BootstrapUsers bootstrapUsers;
  private final Plugins plugins;
  private final Map<String, TlsTransport> encrypted = new ConcurrentHashMap<>();
  private final Map<String, ClientLogins> accounts = new ConcurrentHashMap<>();
  private final Map<String, JsonWebTokens> tokens = new HashMap<>();
  private final OpenLogins openLogins = new OpenLogins();
  private final OpenClients openClients = new OpenClients(System::nanoTime);
  private final Optional<BlockingTask> reloads;
  private @Nullable ClusterImage followed;
  private volatile BrokerConfig current;

  /** The network of a broker with these settings. Blocks where it has to fetch keys. */
  public SecuredNetwork(BrokerConfig config, NettyTransport plain) {
    this.started = config;
    this.plain = plain;
    bootstrapUsers = BootstrapUsers.load(config);
    current = config;
    List<Listener> all = new ArrayList<>(config.listeners().bound());
    all.addAll(config.listeners().controllers());
    for (Listener listener : all) {
      if (listener.protocol().hasLogin()
          && Mechanisms.enabled(config, listener.name()).contains(Mechanisms.BEARER)
          && new PluginSettings(config)
              .serverHandler(listener.name(), Mechanisms.BEARER)
              .isEmpty()) {
        Map<String, String> options =
            Mechanisms.find(config, listener.name(), Mechanisms.BEARER)
                .map(JaasText.Entry::options)
                .orElse(Map.of());
        tokens.put(listener.name(), JsonWebTokens.of(config, listener.name(), options));
      }
    }
    plugins =
        Plugins.load(config, (listener, mechanism) -> Mechanisms.find(config, listener, mechanism));
    reloads =
        bootstrapUsers
            .nodes()
            .map(
                nodes ->
                    new BlockingTask(
                        Thread.ofVirtual(),
                        "node password reload",
                        RELOAD_MS,
                        RELOAD_MS,
                        () -> reload(nodes)));
  }

  private void reload(NodePasswords nodes) {
    if (nodes.reload()) {
      checkLogins();
    }
  }

  private void checkLogins() {
    openLogins.check(Long.parseLong(String.valueOf(current.textOf("", GRACE)).strip()));
  }

  @Override
  public OpenLogins openLogins() {
    return openLogins;
  }

  @Override
  public OpenClients openClients() {
    return openClients;
  }

  public Certificates certificates() {
    return new Certificates(
        started, name -> Optional.ofNullable(encrypted.get(name)).map(TlsTransport::context));
  }

  @Override
  public List<String> findings() {
    List<String> findings = new ArrayList<>(certificates().findings());
    if (started.authenticatesClients()) {
      started
          .cluster()
          .zooKeeper()
          .flatMap(ZooKeeperSettings::exposure)
          .ifPresent(it -> findings.add(TaskStatus.RISK + it + "."));
    }
    if (bootstrapUsers().nodes().filter(NodePasswords::isRotating).isPresent()) {
      findings.add(
          TaskStatus.RISK
              + "it still accepts the nodes' old password. Run barnabas secure --finish, and copy security/node-passwords to every node.");
    }
    if (encrypted.values().stream().anyMatch(TlsTransport::servesPlaintext)) {
      findings.add(TaskStatus.KEPT_OPEN);
      findings.addAll(openClients.findings());
    }
    return findings;
  }

  /** Whoever stops the broker closes them: it needs them until then. */
  @Override
  public Plugins plugins() {
    return plugins;
  }

  @Override
  public TokenVerifier tokens(String listener) {
    TokenVerifier known = tokens.get(listener);
    return known != null
        ? known
        : _ -> {
          throw new LoginRefusedException("OAUTHBEARER is not enabled in the properties file");
        };
  }

  /**
   * Has connections that begin from now on follow settings that were changed at run time. To be
   * told of each image, most of which change none.
   */
  @SuppressWarnings("ReferenceEquality")
  public void follow(ClusterImage image) {
    bootstrapUsers.follow(image);
    ClusterImage last = followed;
    followed = image;
    BrokerConfig before = current;
    if (last == null || image.configs() != last.configs()) {
      current = EffectiveConfig.of(started, image);
    }
    boolean isReconfigured = before != current && !before.layers().equals(current.layers());
    if (isReconfigured && !encrypted.isEmpty()) {
      Thread.ofVirtual().name("certificates").start(() -> Defects.guard(this::reloadTls));
    }
    if (isReconfigured
        || last == null
        || image.users() != last.users()
        || image.tokens() != last.tokens()) {
      checkLogins();
    }
  }

  @Override
  public void catchUp(ClusterImage image) {
    // Each begins with the file's settings, and keeps them if the stored ones can't be used.
    started.listeners().bound().forEach(this::at);
    current = EffectiveConfig.of(started, image);
    reloadTls();
  }

  private void reloadTls() {
    encrypted.values().forEach(transport -> transport.context().refresh());
  }

  @Override
  public void close() {
    tokens.values().forEach(JsonWebTokens::close);
    reloads.ifPresent(BlockingTask::close);
    bootstrapUsers.flush();
  }

  @Override
  public BootstrapUsers bootstrapUsers() {
    return bootstrapUsers;
  }

  @Override
  public Transport at(Listener listener) {
    return of(listener.name());
  }

  @Override
  public Transport toBrokers() {
    String listener = started.interBrokerListener();
    // A dedicated controller need not know the brokers' listeners. It only probes them.
    return started.cluster().isBroker()
            || started.listeners().protocols().containsKey(listener.toUpperCase(Locale.ROOT))
        ? loggedIn(listener, BROKERS_MECHANISM)
        : plain;
  }

  @Override
  public Transport toControllers() {
    if (started.cluster().zooKeeper().isPresent()) {
      return toBrokers();
    }
    return started
        .controllerListener()
        .map(listener -> loggedIn(listener, "sasl.mechanism.controller.protocol"))
        .orElse(plain);
  }

  @Override
  public Transport toSource(MirrorLink link) {
    return link.security().isEmpty()
        ? plain
        : new SourceTransport(plain, link, started.layers().statics());
  }

  private Transport loggedIn(String listener, String mechanismName) {
    Transport transport = of(listener);
    if (!started.listeners().protocolOf(listener).hasLogin()) {
      return transport;
    }
    ClientLogins credentials = credentials(listener, mechanismName);
    return new LoginTransport(
        transport,
        "broker-" + started.nodeId(),
        credentials,
        Optional.<Transport>of(plain).filter(_ -> isKeptOpen(listener)));
  }

  /** Then other nodes may not have restarted with TLS yet. */
  private boolean isKeptOpen(String listener) {
    return OpenListeners.isKeptOpen(started, started.listeners().protocolOf(listener));
  }

  /** All connections to a listener share one ticket or token. */
  private ClientLogins credentials(String listener, String mechanismName) {
    String mechanism = Objects.requireNonNull(started.textOf(listener, mechanismName));
    return accounts.computeIfAbsent(
        listener,
        _ -> {
          ClientLogins configured = configuredLogins(listener, mechanism);
          return bootstrapUsers
              .nodes()
              .map(nodes -> nodes.logins(requireScram(mechanismName, mechanism), configured))
              .orElse(configured);
        });
  }

  private static ScramMechanism requireScram(String setting, String mechanism) {
    return ScramMechanism.forName(mechanism)
        .orElseThrow(
            () ->
                new InvalidConfigException(
                    "%s needs SCRAM, but %s is %s. Remove one of the two"
                        .formatted(SecurityFiles.NODE_PASSWORDS, setting, mechanism)));
  }

  private ClientLogins configuredLogins(String listener, String mechanism) {
    return plugins
        .at(listener)
        .flatMap(it -> it.logins(mechanism))
        .orElseGet(
            () ->
                ClientCredentials.of(
                    mechanism,
                    Mechanisms.entry(started, listener, mechanism),
                    name ->
                        name.startsWith("sasl.server.")
                            ? null
                            : started.textOf(listener, mechanism, name)));
  }

  @Override
  public ClientSecurity asClient() {
    return securityAt(started.listeners().bound().get(Network.ownClientsListener(started)));
  }

  @Override
  public ClientSecurity asBroker() {
    Listener listener = started.listeners().bound().get(Network.brokersListener(started));
    // A node that meets no others needs no account.
    return started.cluster().isAlone()
            || !listener.name().equalsIgnoreCase(started.interBrokerListener())
        ? ClientSecurity.NONE
        : securityAt(listener);
  }

  private ClientSecurity securityAt(Listener listener) {
    return new ClientSecurity(
        listener.protocol().isEncrypted()
            ? Optional.of(settingsOf(current, listener.name(), listener.protocol()))
            : Optional.empty(),
        listener.protocol().hasLogin()
            ? Optional.of(credentials(listener.name(), BROKERS_MECHANISM))
            : Optional.empty(),
        isKeptOpen(listener.name()));
  }

  private Transport of(String listener) {
    SecurityProtocol protocol = started.listeners().protocolOf(listener);
    return protocol.isEncrypted()
        ? encrypted.computeIfAbsent(
            listener,
            name ->
                new TlsTransport(
                    plain,
                    plain.withTls(() -> settingsOf(current, name, protocol)).context(),
                    isKeptOpen(name)))
        : plain;
  }

  /**
   * Clients that log in by SASL show a certificate only where this is set for their listener alone
   * (KIP-684).
   */
  static TlsSettings settingsOf(BrokerConfig config, String listener, SecurityProtocol protocol) {
    return TlsSettings.from(
        name ->
            name.equals(CLIENT_AUTH) && protocol.hasLogin()
                ? config.ownTextOf(listener, name)
                : config.textOf(listener, name));
  }
}
