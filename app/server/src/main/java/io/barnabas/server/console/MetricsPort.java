package io.barnabas.server.console;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConsoleAddress;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.console.Console;
import io.barnabas.console.Probes;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.WebServer;
import io.barnabas.http.HttpServer;
import io.barnabas.http.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Serves {@code metrics.port}, with or without a console. */
public final class MetricsPort implements AutoCloseable {
  private final WebServer server;
  private final Path logDir;
  private volatile Routes routes = Probes.whileStarting();

  /**
   * Binds the port, and responds to probes as a starting node.
   *
   * @throws InvalidConfigException if the port is unavailable, because a node must not run
   *     unmonitored
   */
  public MetricsPort(ConsoleAddress address, BrokerConfig config) {
    logDir = Path.of(config.storage().logDirs().getFirst());
    Optional<HttpServer.Tls> tls;
    try {
      tls = ConsoleStart.tls("metrics", address, config).map(it -> new HttpServer.Tls(it, false));
    } catch (IOException e) {
      throw new InvalidConfigException(String.valueOf(e.getMessage()), e);
    }
    Site site = Site.of("console", config);
    server =
        new WebServer(HttpServer.bind("metrics.port", address.host(), address.port(), tls), site);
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
