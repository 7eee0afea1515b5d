package io.barnabas.console;

import io.barnabas.console.login.Administrator;
import io.barnabas.console.login.LoginConfig;
import io.barnabas.console.login.Logins;
import io.barnabas.console.login.Passwords;
import io.barnabas.console.remote.ClusterAddress;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.Visitor;
import io.barnabas.console.web.WebServer;
import io.barnabas.http.Site;
import io.barnabas.observability.status.ConsoleHost;
import io.barnabas.observability.status.ObservedBroker;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the web console, in a broker or by itself. It takes samples from the start, whether
 * anybody looks or not; what the pages need is loaded at the first visit.
 */
public final class Console implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Console.class);

  private final WebServer server;
  private final ConsoleHost host;
  private final Logins logins;
  private final Optional<ShownCluster> own;
  private final OtherClusters others;

  private Console(
      ConsoleConfig config,
      Site site,
      ConsoleHost host,
      List<ClusterAddress> configured,
      LoginConfig login)
      throws IOException {
    this.host = host;
    server = WebServer.open(config, site);
    logins =
        new Logins(
            new Administrator(config.file(Administrator.FILE)),
            host.accounts(),
            InstantSource.system(),
            host::note,
            login,
            new Behind(config));
    own =
        host instanceof ObservedBroker broker
            ? Optional.of(new ShownCluster("", broker, host, config))
            : Optional.empty();
    others = new OtherClusters(host, config, configured);
    if (logins.isOpen() && new Behind(config).needsCredentials()) {
      LOG.warn(
          "The console holds credentials, so it needs a login. Set its password with bin/barnabas password --log-dir {}",
          config.logDirs().getFirst());
    }
  }

  private final class Behind implements Logins.Shown {
    private final ConsoleConfig config;

    Behind(ConsoleConfig config) {
      this.config = config;
    }

    @Override
    public boolean needsCredentials() {
      return config.hasCredentials() || others.haveCredentials();
    }

    @Override
    public void setPassword(String user, String password) {
      own.orElseThrow().clients().run(cluster -> Passwords.set(cluster, user, password));
    }
  }

  /** Begins to listen, in a broker. */
  public static Console start(ConsoleConfig config, Site site, Probes probes, LoginConfig login)
      throws IOException {
    ObservedBroker broker = probes.broker();
    Console console = new Console(config, site, broker, List.of(), login);
    // Not every proxy shows. Where scrapes have a port of their own, none needs to.
    boolean isPublic = site.isBehindProxy() && probes.hasOwnPort();
    return console.serve(
        console
            .routesOf(probes, it -> isPublic || it.isRelayed())
            .get("/api/cluster", _ -> Answer.json(new ClusterName(broker.cluster().clusterId()))));
  }

  /** The probes with this console's users and its measurements of lag. */
  public Routes routesOf(Probes probes) {
    return routesOf(probes, _ -> false);
  }

  private Routes routesOf(Probes probes, Predicate<Visitor> isOutside) {
    return probes.routes(logins, own.orElseThrow().watch()::groups, isOutside);
  }

  /** Begins to listen, without a broker. */
  public static Console startAlone(ConsoleConfig config, Site site, List<ClusterAddress> clusters)
      throws IOException {
    return new Console(
            config, site, new LoneHost(config.logDirs().getFirst()), clusters, LoginConfig.DEFAULT)
        .serve(new Routes());
  }

  private Console serve(Routes forAll) {
    logins.addTo(forAll);
    server.start(
        forAll,
        () ->
            others
                .addTo(own.map(ShownCluster::routes).orElseGet(Routes::new), logins::isOpen)
                .get("/ke", _ -> new Answer.Redirect("/")),
        logins);
    return this;
  }

  /** By it somebody recognizes the console of a cluster. */
  private record ClusterName(String id) {}

  /** The address of the first page. */
  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
    own.ifPresent(ShownCluster::close);
    others.close();
    if (host instanceof LoneHost lone) {
      lone.close();
    }
  }
}
