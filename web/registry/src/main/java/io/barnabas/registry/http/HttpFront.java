package io.barnabas.registry.http;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HttpEndpoint;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.http.HttpServer;
import io.barnabas.http.ServerLimits;
import io.barnabas.http.Site;
import io.barnabas.network.ProcessResources;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.observability.guard.BrowserGuard;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.TlsSettings;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Serves routes on an {@link HttpServer}. It binds its port before the broker starts, but responds
 * only after {@link #start}.
 */
public final class HttpFront implements AutoCloseable {
  private final String name;
  private final HttpEndpoint endpoint;
  private final Site site;
  private final Optional<TlsContext> tls;
  private final HttpServer server;
  private final ServerLimits serverLimits;
  private final HttpLimits limits;
  private volatile Supplier<BrokerConfig> config;

  /**
   * Binds the address.
   *
   * @param name the server's name for the audit log, such as "schema registry"
   * @throws InvalidConfigException if the address can't be bound or TLS can't be set up
   */
  public HttpFront(String name, HttpEndpoint endpoint, BrokerConfig started) {
    this.name = name;
    this.endpoint = endpoint;
    config = () -> started;
    ResourceBudget budget = ProcessResources.budget(1);
    serverLimits = ServerLimits.of(budget);
    limits = HttpLimits.of(budget, serverLimits.connections());
    site = Site.of(endpoint.prefix(), started);
    tls = endpoint.hasTls() ? Optional.of(loadTls()) : Optional.empty();
    server =
        HttpServer.bind(
            endpoint.prefix() + ".port",
            endpoint.host(),
            endpoint.port(),
            tls.map(it -> new HttpServer.Tls(it, true, endpoint.isKeptOpen(started))));
  }

  private TlsContext loadTls() {
    try {
      TlsContext context =
          new TlsContext(
              () -> TlsSettings.from(setting -> endpoint.tlsSetting(config.get(), setting)));
      if (!context.canListen()) {
        throw new InvalidConfigException(
            endpoint.prefix() + ".tls needs a certificate; set ssl.keystore.location");
      }
      return context;
    } catch (InvalidTlsException e) {
      throw new InvalidConfigException(endpoint.prefix() + ".tls: " + e.getMessage(), e);
    }
  }

  /**
   * Starts serving requests.
   *
   * @param mediaType the content type of JSON responses
   * @param access the authentication and authorization of the endpoint's listener
   */
  public void start(Routes routes, String mediaType, ListenerAccess access) {
    start(routes, mediaType, access, limits);
  }

  void start(Routes routes, String mediaType, ListenerAccess access, HttpLimits within) {
    config = access::config;
    tls.ifPresent(TlsContext::refresh);
    Authenticator authenticator = new Authenticator(name, endpoint, access, InstantSource.system());
    BrowserGuard guard = site.guard(server.host(), endpoint.prefix());
    server.start(
        new Dispatcher(guard, authenticator, routes, mediaType, within),
        site,
        serverLimits.withTimes(within.transferTime(), within.transferTime()),
        Set.of());
  }

  /** Empty while the server accepts connections. */
  public Optional<String> whyNotReady() {
    return server.isServing() ? Optional.empty() : Optional.of("the " + name + " is not serving");
  }

  public HttpEndpoint endpoint() {
    return endpoint;
  }

  public HttpLimits limits() {
    return limits;
  }

  /** Whether the server is reachable only from this machine. */
  public boolean isLoopback() {
    return server.host().isLoopbackAddress();
  }

  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
  }
}
