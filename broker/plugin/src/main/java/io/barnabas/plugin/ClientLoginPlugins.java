package io.barnabas.plugin;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.SecurityPlugins;
import io.barnabas.security.login.InvalidLoginException;
import io.barnabas.security.login.LoginPlugins;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.jspecify.annotations.Nullable;

/** Runs a client's callback handlers and login module, as Kafka's clients do. Thread-safe. */
public final class ClientLoginPlugins implements LoginPlugins {
  /**
   * Exceeds the maximum number of mirror links. Beyond this limit, the least recently used login is
   * closed.
   */
  private static final int MAX_OPEN = 128;

  private static final SequencedMap<List<Object>, Opened> OPEN = new LinkedHashMap<>();

  private record Opened(ClientLogins logins, List<Plugin> plugins) {
    void close() {
      plugins.forEach(Plugin::close);
    }
  }

  @Override
  public ClientLogins open(String mechanism, JaasText.Entry entry, Map<String, String> settings) {
    List<Object> key = List.of(entry, Map.copyOf(settings));
    synchronized (OPEN) {
      Opened known = OPEN.remove(key);
      OPEN.put(key, known != null ? known : load(mechanism, entry, settings));
      if (OPEN.size() > MAX_OPEN) {
        OPEN.pollFirstEntry().getValue().close();
      }
      return OPEN.lastEntry().getValue().logins;
    }
  }

  private static Opened load(String mechanism, JaasText.Entry entry, Map<String, String> settings) {
    Set<String> loaded = Set.of(CLIENT_HANDLER, LOGIN_HANDLER);
    SecurityPlugins.refusalAmong("sasl.", it -> loaded.contains(it) ? null : settings.get(it))
        .ifPresent(
            why -> {
              throw new InvalidLoginException(why);
            });
    var jaas =
        new AppConfigurationEntry(
            entry.className(),
            AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
            entry.options());
    List<Plugin> plugins = new ArrayList<>();
    try {
      CallbackHandler login = handler(LOGIN_HANDLER, mechanism, jaas, settings, plugins);
      CallbackHandler client = handler(CLIENT_HANDLER, mechanism, jaas, settings, plugins);
      Plugin plugin = plugins.getLast();
      Function<Subject, ClientLogins> exchanges =
          client == null
              ? null
              : subject ->
                  host ->
                      SaslClientExchange.begin(plugin, subject, mechanism, host, settings, client);
      return new Opened(new JaasLogins(plugin, mechanism, jaas, login, exchanges), plugins);
    } catch (InvalidConfigException e) {
      plugins.forEach(Plugin::close);
      throw new InvalidLoginException(String.valueOf(e.getMessage()));
    }
  }

  /** Null unless the setting names a plugin. */
  private static @Nullable CallbackHandler handler(
      String setting,
      String mechanism,
      AppConfigurationEntry jaas,
      Map<String, String> settings,
      List<Plugin> plugins) {
    String name = settings.getOrDefault(setting, "").strip();
    if (SecurityPlugins.refusal(setting, name).isEmpty()) {
      return null;
    }
    Plugin plugin = new Plugin(name, settings);
    plugins.add(plugin);
    return plugin.start(
        () -> {
          AuthenticateCallbackHandler handler = plugin.create(AuthenticateCallbackHandler.class);
          // Pass Kafka's own settings as typed values, with their defaults.
          Map<String, Object> configs = new HashMap<>(settings);
          ConfigDef known = new ConfigDef().withClientSaslSupport().withClientSslSupport();
          configs.putAll(new AbstractConfig(known, settings, false).values());
          handler.configure(configs, mechanism, List.of(jaas));
          return handler;
        });
  }
}
