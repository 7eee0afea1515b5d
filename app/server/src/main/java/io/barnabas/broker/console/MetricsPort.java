package io.barnabas.broker.console;

import io.barnabas.console.Console;
import io.barnabas.console.Probes;
import io.barnabas.console.web.Endpoint;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.WebServer;
import io.barnabas.environment.Internal;
import io.barnabas.http.Site;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.ConsoleAddress;
import io.barnabas.metadata.config.InvalidConfigException;
import io.barnabas.network.tls.TlsContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Serves {@code metrics.port}, with or without a console. */
@Internal
public final class MetricsPort implements AutoCloseable {
  private final WebServer server;
  private final Path logDir;
  private volatile Routes routes = Probes.whileStarting();

  private record Address(String host, int port, boolean anyPort, Optional<TlsContext> tls)
      implements Endpoint {}

  /**
   * Binds the port, and responds to probes as a starting node.
   *
   * @throws InvalidConfigException if the port is unavailable, because a node must not run
   *     unmonitored
   */
  public MetricsPort(ConsoleAddress address, BrokerConfig config) {
    logDir = Path.of(config.storage().logDirs().getFirst());
    try {
      Optional<TlsContext> tls = ConsoleStart.tls("metrics", address, config);
      server =
          WebServer.open(
              new Address(address.host(), address.port(), false, tls), Site.of("console", config));
    } catch (IOException e) {
      throw new InvalidConfigException(
          "metrics.port: %s:%d is not available (%s)"
              .formatted(address.host(), address.port(), e.getMessage()),
          e);
    }
    server.startProbes(() -> routes);
  }

  public void start(Probes probes, Optional<Console> console) {
    routes = console.map(it -> it.routesOf(probes)).orElseGet(() -> probes.withoutConsole(logDir));
  }

  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
  }
}
