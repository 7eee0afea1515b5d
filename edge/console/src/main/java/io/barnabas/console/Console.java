package io.barnabas.console;

import io.barnabas.console.access.Sight;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.figures.ConsoleHost;
import io.barnabas.console.figures.ObservedBroker;
import io.barnabas.console.login.Administrator;
import io.barnabas.console.login.Logins;
import io.barnabas.console.metrics.PrometheusText;
import io.barnabas.console.remote.ClusterAddress;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Endpoint;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.WebServer;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Serves the web console, in a broker or by itself. It takes samples from the start, whether
 * anybody looks or not; what the pages need is loaded at the first visit.
 */
public final class Console implements AutoCloseable {
  private static final int CERTIFICATE_SECONDS = 5;

  private final WebServer server;
  private final Logins logins;
  private final Optional<ShownCluster> own;
  private final OtherClusters others;
  private final ScheduledExecutorService certificates =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("console-certificates").factory());

  private Console(ConsoleConfig config, ConsoleHost host, List<ClusterAddress> configured)
      throws IOException {
    server = WebServer.open((Endpoint) config);
    logins =
        new Logins(
            new Administrator(config.file("console.password")),
            host.accounts(),
            InstantSource.system(),
            host::note);
    own =
        host instanceof ObservedBroker broker
            ? Optional.of(new ShownCluster("", broker, host, config))
            : Optional.empty();
    others = new OtherClusters(host, config, configured);
    if (config.tls().isPresent()) {
      ScheduledFuture<?> _ =
          certificates.scheduleWithFixedDelay(
              config.tls().get()::refresh,
              CERTIFICATE_SECONDS,
              CERTIFICATE_SECONDS,
              TimeUnit.SECONDS);
    }
  }

  /**
   * Begins to listen, in a broker.
   *
   * @throws IOException if the address can't be had
   */
  public static Console start(ConsoleConfig config, ObservedBroker broker) throws IOException {
    Console console = new Console(config, broker, List.of());
    Watch watch = console.own.orElseThrow().watch();
    return console.serve(
        new Routes()
            .get(
                "/metrics",
                console.logins.forPrograms(request -> metrics(broker, watch, Sight.of(request))))
            .get("/health", _ -> probe(broker.whyUnhealthy()))
            .get("/ready", _ -> probe(broker.whyNotReady()))
            .get("/api/cluster", _ -> Answer.json(new ClusterName(broker.cluster().clusterId()))));
  }

  /**
   * Begins to listen, without a broker.
   *
   * @throws IOException if the address can't be had
   */
  public static Console startAlone(ConsoleConfig config, List<ClusterAddress> clusters)
      throws IOException {
    return new Console(config, new LoneHost(), clusters).serve(new Routes());
  }

  private static Answer metrics(ObservedBroker broker, Watch watch, Sight sight) {
    return Answer.text(
        sight.metrics(
            PrometheusText.of(broker.figures(), sight.groups(watch.groups()))
                + PrometheusText.of(sight.shares(broker.shares()))));
  }

  private static Answer probe(Optional<String> problem) {
    return problem.map(why -> Answer.refusal(503, why)).orElseGet(() -> Answer.text("ok\n"));
  }

  private Console serve(Routes forAll) {
    logins.addTo(forAll);
    server.start(
        forAll,
        () ->
            others
                .addTo(own.map(ShownCluster::routes).orElseGet(Routes::new))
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
    certificates.shutdownNow();
    server.close();
    own.ifPresent(ShownCluster::close);
    others.close();
  }
}
