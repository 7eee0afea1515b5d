package io.barnabas.server.console;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConsoleAddress;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.console.Console;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.Probes;
import io.barnabas.console.connect.ConnectAddress;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.login.LoginConfig;
import io.barnabas.console.post.Channel;
import io.barnabas.console.registry.RegistrySource;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.http.HttpServer;
import io.barnabas.http.Site;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.TlsSettings;
import java.io.IOException;
import java.net.BindException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts the web console beside a broker; a broker whose console can't be had serves without. */
public final class ConsoleStart {
  private static final String ALERT_CHANNELS = "console.alert.channels";

  private ConsoleStart() {}

  /**
   * Starts the console where the configuration wants it; empty if it wants none, or can't have it.
   *
   * @param own the schema registry of this process; one that the configuration names comes first
   */
  public static Optional<Console> beside(
      Probes probes, BrokerConfig config, Optional<? extends SchemaCatalog> own) {
    Optional<RegistrySource> registry = outsideRegistry(config);
    if (registry.isEmpty() && own.isPresent()) {
      registry = Optional.of(new RegistrySource.Own(own.get()));
    }
    Map<String, RegistrySource> registries =
        registry.isPresent() ? Map.of("", registry.get()) : Map.of();
    return config.console().flatMap(address -> open(probes, address, config, registries));
  }

  /**
   * The registry of {@code console.schema.registry.url}.
   *
   * @throws InvalidConfigException if that is no URL
   */
  public static Optional<RegistrySource> outsideRegistry(BrokerConfig config) {
    String url = config.consoleSchemaRegistryUrl();
    try {
      return url.isEmpty() ? Optional.empty() : Optional.of(RegistrySource.Outside.parse(url));
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException("console.schema.registry.url: " + e.getMessage());
    }
  }

  /**
   * The Kafka Connect of {@code console.connect.url}, as {@link ConsoleConfig} takes it.
   *
   * @throws InvalidConfigException if that is no URL
   */
  public static Map<String, ConnectAddress> connect(BrokerConfig config) {
    String url = config.textOf("console", "console.connect.url");
    try {
      return url == null || url.isBlank() ? Map.of() : Map.of("", ConnectAddress.parse(url));
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException("console.connect.url: " + e.getMessage());
    }
  }

  private static Optional<Console> open(
      Probes probes,
      ConsoleAddress address,
      BrokerConfig settings,
      Map<String, RegistrySource> registries) {
    try {
      ConsoleConfig config =
          new ConsoleConfig(
              address.host(),
              address.port(),
              !address.isPortSet(),
              settings.storage().logDirs().stream().map(Path::of).toList(),
              address.historyUrl(),
              Path.of(System.getProperty("barnabas.home", "."), "drivers"),
              tls("console", address, settings),
              HistoryAddress.Login.NONE,
              alertChannels(settings),
              connect(settings),
              registries);
      return Optional.of(
          Console.start(config, Site.of("console", settings), probes, LoginConfig.of(settings)));
    } catch (BindException | UnknownHostException e) {
      return warnOfNoConsole(HttpServer.explain("console.port", address.host(), address.port(), e));
    } catch (IOException | InvalidTlsException e) {
      return warnOfNoConsole(String.valueOf(e.getMessage()));
    }
  }

  private static Optional<Console> warnOfNoConsole(String reason) {
    System.err.println("Warning: there is no web console: " + reason);
    return Optional.empty();
  }

  /**
   * The channels of {@code console.alert.channels}.
   *
   * @throws InvalidConfigException if one is none: a node must not run with alerts that go nowhere
   */
  public static List<Channel> alertChannels(BrokerConfig config) {
    String setting = config.alertChannels();
    if (setting.isBlank()) {
      return List.of();
    }
    if (config.console().isEmpty()) {
      throw new InvalidConfigException(
          ALERT_CHANNELS + " needs the console, which console.port=-1 turns off");
    }
    try {
      return Channel.parseAll(setting);
    } catch (BadRequestException e) {
      throw new InvalidConfigException(ALERT_CHANNELS + ", " + e.getMessage());
    }
  }

  static Optional<TlsContext> tls(String server, ConsoleAddress address, BrokerConfig config)
      throws IOException {
    Optional<TlsContext> tls =
        address
            .tlsListener()
            .map(
                listener ->
                    new TlsContext(() -> TlsSettings.from(name -> config.textOf(listener, name))));
    if (tls.isPresent() && !tls.get().canListen()) {
      throw new IOException(server + ".tls needs a certificate; set ssl.keystore.location");
    }
    return tls;
  }
}
