package io.barnabas.console.web;

import io.barnabas.http.HttpServer;
import io.barnabas.http.ServerLimits;
import io.barnabas.http.Site;
import io.barnabas.network.ProcessResources;
import io.barnabas.observability.guard.BrowserGuard;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;

/** Puts the console's routes on an {@link HttpServer}. */
public final class WebServer implements AutoCloseable {
  /** How many are tried beside the one that was wished for. */
  private static final int MORE_PORTS = 20;

  /** For a port that has only probes. */
  private static final int PROBE_CONNECTIONS = 64;

  private final HttpServer server;
  private final Site site;

  public WebServer(HttpServer server, Site site) {
    this.server = server;
    this.site = site;
  }

  /** Binds the address. */
  public static WebServer open(Endpoint config, Site site) throws IOException {
    InetAddress host = InetAddress.getByName(config.host());
    Optional<HttpServer.Tls> tls = config.tls().map(it -> new HttpServer.Tls(it, false));
    for (int port = config.port(); ; port++) {
      try {
        return new WebServer(new HttpServer(new InetSocketAddress(host, port), tls), site);
      } catch (BindException taken) {
        if (!config.anyPort() || port >= config.port() + MORE_PORTS) {
          throw taken;
        }
      }
    }
  }

  /**
   * Begins to answer.
   *
   * @param first asked before all others, and by everybody
   * @param others made when something is asked that the first routes do not know
   * @param entrance says who may ask the others
   */
  public void start(Routes first, Supplier<Routes> others, Entrance entrance) {
    BrowserGuard guard = site.guard(server.host(), "console");
    server.start(
        new ProbeHandler(() -> first, guard, new PageHandler(first, others, entrance, guard)),
        site,
        ServerLimits.of(ProcessResources.budget(1)),
        ProbeHandler.PATHS);
  }

  /** Begins to answer health checks and scrapes, and nothing else. */
  public void startProbes(Supplier<Routes> probes) {
    server.start(
        new ProbeHandler(
            probes,
            site.guard(server.host(), "console"),
            exchange -> exchange.sendText(404, "this port has only /health, /ready and /metrics")),
        site,
        ServerLimits.of(ProcessResources.budget(1)).withConnections(PROBE_CONNECTIONS),
        ProbeHandler.PATHS);
  }

  /** The address of the first page, as a person would type it. */
  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
  }
}
