package io.barnabas.plugin;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.config.PluginSettings;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.ServerExchange;
import io.barnabas.protocol.login.TokenVerifier;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/** The callback handlers and the principal builder of one listener. Thread-safe. */
public final class ListenerPlugins {
  private final Listener listener;
  private final Peers peers;
  private final Optional<Builder> builder;
  private final Map<String, Handler> handlers = new HashMap<>();
  private final Map<String, ClientLogins> logins = new HashMap<>();

  /**
   * Creates a principal builder for each use. Kafka creates one per connection, so a builder need
   * not be thread-safe.
   */
  private record Builder(
      Plugin plugin, Class<? extends KafkaPrincipalBuilder> type, Map<String, Object> configs) {
    <T> T use(Function<KafkaPrincipalBuilder, T> work) throws Exception {
      KafkaPrincipalBuilder instance = type.getConstructor().newInstance();
      try (var _ = instance instanceof AutoCloseable closeable ? closeable : null) {
        if (instance instanceof Configurable configurable) {
          configurable.configure(configs);
        }
        return work.apply(instance);
      }
    }
  }

  /**
   * Counts a callback handler's exceptions, because Kafka's SASL servers turn them all into
   * authentication failures.
   */
  private record Handler(Plugin plugin, CallbackHandler instance) implements SaslServers.Callbacks {
    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
      try {
        instance.handle(callbacks);
      } catch (AuthenticationException refusal) {
        throw refusal;
      } catch (IOException | RuntimeException | Error e) {
        plugin.note(e);
        throw e;
      }
    }
  }

  ListenerPlugins(
      PluginSettings settings,
      Listener listener,
      Function<String, Plugin> named,
      BiFunction<String, String, Optional<JaasText.Entry>> entries,
      Peers peers) {
    this.listener = listener;
    this.peers = peers;
    for (String mechanism : settings.mechanismsOf(listener)) {
      settings
          .serverHandler(name(), mechanism)
          .map(named)
          .ifPresent(
              plugin ->
                  handlers.put(
                      mechanism,
                      new Handler(
                          plugin,
                          handler(plugin, settings, mechanism, jaasOf(entries, mechanism)))));
      settings
          .loginHandler(name(), mechanism)
          .map(named)
          .ifPresent(
              plugin -> {
                AppConfigurationEntry jaas = jaasOf(entries, mechanism);
                logins.put(
                    mechanism,
                    new JaasLogins(
                        plugin, mechanism, jaas, handler(plugin, settings, mechanism, jaas), null));
              });
    }
    builder =
        settings
            .principalBuilder(name())
            .map(named)
            .map(
                plugin ->
                    plugin.start(
                        () -> {
                          Builder made =
                              new Builder(
                                  plugin,
                                  plugin.load(KafkaPrincipalBuilder.class),
                                  configs(settings));
                          return made.use(_ -> made);
                        }));
  }

  private AppConfigurationEntry jaasOf(
      BiFunction<String, String, Optional<JaasText.Entry>> entries, String mechanism) {
    JaasText.Entry entry =
        entries
            .apply(name(), mechanism)
            .orElseThrow(
                () ->
                    new InvalidConfigException(
                        "A callback handler needs "
                            + "listener.name.%s.%s.sasl.jaas.config"
                                .formatted(name(), mechanism)
                                .toLowerCase(Locale.ROOT)));
    return new AppConfigurationEntry(
        entry.className(), AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, entry.options());
  }

  private CallbackHandler handler(
      Plugin plugin, PluginSettings settings, String mechanism, AppConfigurationEntry jaas) {
    return plugin.start(
        () -> {
          AuthenticateCallbackHandler handler = plugin.create(AuthenticateCallbackHandler.class);
          handler.configure(configs(settings), mechanism, List.of(jaas));
          return handler;
        });
  }

  /**
   * As in Kafka, known settings are typed and have this listener's values, and all other settings
   * are strings.
   */
  private Map<String, Object> configs(PluginSettings settings) {
    Map<String, Object> configs = new HashMap<>(settings.originals());
    configs.putAll(settings.typedValues());
    configs.putAll(
        new AbstractConfig(BrokerSecurityConfigs.CONFIG_DEF, settings.securityOf(name()), false)
            .valuesWithPrefixOverride(new ListenerName(name()).configPrefix()));
    return Collections.unmodifiableMap(configs);
  }

  String name() {
    return listener.name();
  }

  SecurityProtocol protocol() {
    return SecurityProtocol.forName(listener.protocol().name());
  }

  /** Whether a plugin takes part in authenticating this listener's clients. */
  public boolean authenticates() {
    return builder.isPresent() || !handlers.isEmpty();
  }

  /**
   * Returns the logins for this node's outgoing connections, if a login callback handler is
   * configured.
   */
  public Optional<ClientLogins> logins(String mechanism) {
    return Optional.ofNullable(logins.get(mechanism));
  }

  Principal admit(Principal principal) {
    return peers.knows(principal) ? principal : peers.add(Peers.plain(principal), this);
  }

  /** Calls the principal builder for a client that does not use SASL. */
  public CompletionStage<Principal> identify(Origin origin, Executor back) {
    AuthenticationContext context =
        origin
            .tls()
            .filter(_ -> listener.protocol().isEncrypted())
            .<AuthenticationContext>map(
                tls -> new SslAuthenticationContext(tls, origin.address(), name()))
            .orElseGet(() -> new PlaintextAuthenticationContext(origin.address(), name()));
    return withBuilder(back, it -> peers.add(it.build(context), this));
  }

  /**
   * Starts a SASL exchange, or returns empty if no plugin takes part in the mechanism.
   *
   * @param builtIn checks the credentials if there is no callback handler
   * @param tokens replaces {@code builtIn} for OAUTHBEARER
   */
  public Optional<PluginExchange> begin(
      String mechanism, ServerExchange builtIn, TokenVerifier tokens, Origin origin) {
    Handler handler = handlers.get(mechanism);
    Function<SaslServer, Principal> naming = server -> principalOf(server, origin);
    return handler != null
        ? Optional.of(
            new PluginExchange(
                handler.plugin(), () -> SaslServers.of(mechanism, handler), naming, false))
        : builder.map(
            it ->
                new PluginExchange(
                    it.plugin(),
                    () -> SaslServers.of(mechanism, builtIn, tokens),
                    naming,
                    builtIn.endsSilently()));
  }

  private Principal principalOf(SaslServer server, Origin origin) {
    var context =
        new SaslAuthenticationContext(server, protocol(), origin.address(), name(), origin.tls());
    Function<KafkaPrincipalBuilder, Principal> build =
        it -> {
          KafkaPrincipal built = it.build(context);
          if (SaslServers.isOfDelegationToken(server)) {
            built.tokenAuthenticated(true);
          }
          return peers.add(built, this);
        };
    return builder
        .map(it -> it.plugin().run(() -> it.use(build)))
        .orElseGet(() -> build.apply(standard()));
  }

  <T> CompletionStage<T> withBuilder(Executor back, Function<KafkaPrincipalBuilder, T> work) {
    return builder
        .map(it -> it.plugin().call(back, () -> it.use(work)))
        .orElseGet(() -> CompletableFuture.completedFuture(standard()).thenApply(work));
  }

  private static KafkaPrincipalBuilder standard() {
    return new DefaultKafkaPrincipalBuilder(null, null);
  }
}
