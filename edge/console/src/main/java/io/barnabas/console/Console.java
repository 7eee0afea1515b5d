package io.barnabas.console;

import io.barnabas.console.alert.Watch;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.figures.ObservedBroker;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.login.Administrator;
import io.barnabas.console.login.Logins;
import io.barnabas.console.metrics.PrometheusText;
import io.barnabas.console.overview.TrafficHistory;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.WebServer;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * The broker's web console. It takes samples from the start, whether anybody looks or not; what the
 * pages need is loaded at the first visit.
 */
public final class Console implements AutoCloseable {
  private static final int GROUP_SECONDS = 10;
  private static final int CERTIFICATE_SECONDS = 5;

  private final ObservedBroker broker;
  private final WebServer server;
  private final TrafficHistory traffic = new TrafficHistory();
  private final Clients clients;
  private final Watch watch;
  private final ScheduledExecutorService sampler =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("console-samples").factory());

  private Console(ObservedBroker broker, WebServer server, ConsoleConfig config) {
    this.broker = broker;
    this.server = server;
    this.clients = new Clients(broker::connect);
    this.watch =
        new Watch(
            broker,
            clients,
            new HistoryAddress(config.history(), config.drivers(), config.file("console")),
            config.logDirs());
  }

  /**
   * Begins to listen.
   *
   * @throws IOException if the address can't be had
   */
  public static Console start(ConsoleConfig config, ObservedBroker broker) throws IOException {
    Console console = new Console(broker, WebServer.open(config), config);
    Logins logins =
        new Logins(
            new Administrator(config.file("console.password")),
            broker.accounts(),
            InstantSource.system(),
            broker::note);
    Routes forAll = new Routes();
    forAll.get(
        "/metrics",
        logins.forPrograms(
            _ -> Answer.text(PrometheusText.of(broker.figures(), console.watch.groups()))));
    forAll.get("/api/cluster", _ -> Answer.json(new ClusterName(broker.cluster().clusterId())));
    logins.addTo(forAll);
    console.server.start(
        forAll,
        () ->
            new Pages(
                    broker,
                    console.clients,
                    console.traffic,
                    console.watch,
                    new Schemas(config.file("console.schemas")))
                .routes(),
        logins);
    ScheduledFuture<?> _ =
        console.sampler.scheduleAtFixedRate(
            console::sample, 0, TrafficHistory.STEP_SECONDS, TimeUnit.SECONDS);
    ScheduledFuture<?> _ =
        console.sampler.scheduleAtFixedRate(
            console.watch::sample, GROUP_SECONDS, GROUP_SECONDS, TimeUnit.SECONDS);
    if (config.tls().isPresent()) {
      ScheduledFuture<?> _ =
          console.sampler.scheduleWithFixedDelay(
              config.tls().get()::refresh,
              CERTIFICATE_SECONDS,
              CERTIFICATE_SECONDS,
              TimeUnit.SECONDS);
    }
    return console;
  }

  /** By it somebody recognizes the console of a cluster. */
  private record ClusterName(String id) {}

  private void sample() {
    traffic.add(broker.traffic(), System.currentTimeMillis(), System.nanoTime());
  }

  /** The address of the first page. */
  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    sampler.shutdownNow();
    server.close();
    watch.close();
    clients.close();
  }
}
