package io.barnabas.console;

import io.barnabas.console.alert.Watch;
import io.barnabas.console.audit.AuditSink;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.figures.ConsoleHost;
import io.barnabas.console.figures.ObservedCluster;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.overview.TrafficHistory;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.web.Routes;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Takes samples of one cluster, on a thread of its own, and has its pages. */
final class ShownCluster implements AutoCloseable {
  private static final int GROUP_SECONDS = 10;

  private final ObservedCluster observed;
  private final ConsoleHost host;
  private final String label;
  private final Path schemas;
  private final TrafficHistory traffic = new TrafficHistory();
  private final Clients clients;
  private final Watch watch;
  private final ScheduledExecutorService sampler =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("console-samples").factory());
  private @Nullable Routes routes;

  /**
   * @param name empty for the broker's own cluster
   */
  ShownCluster(String name, ObservedCluster observed, ConsoleHost host, ConsoleConfig config) {
    boolean isOwn = name.isEmpty();
    String files = isOwn ? "console" : "console.of." + name;
    this.observed = observed;
    this.host = host;
    this.label = isOwn ? "" : name + ": ";
    this.schemas = config.file(files + ".schemas");
    this.clients = new Clients(observed::connect);
    HistoryAddress history =
        new HistoryAddress(isOwn ? config.history() : "", config.drivers(), config.file(files));
    this.watch = new Watch(observed, clients, history, isOwn ? config.logDirs() : List.of(), label);
    ScheduledFuture<?> _ =
        sampler.scheduleWithFixedDelay(
            this::sample, 0, TrafficHistory.STEP_SECONDS, TimeUnit.SECONDS);
    ScheduledFuture<?> _ =
        sampler.scheduleWithFixedDelay(
            watch::sample, GROUP_SECONDS, GROUP_SECONDS, TimeUnit.SECONDS);
  }

  private void sample() {
    traffic.add(observed.traffic(), System.currentTimeMillis(), System.nanoTime());
  }

  Watch watch() {
    return watch;
  }

  /** Made at the first visit. */
  synchronized Routes routes() {
    if (routes == null) {
      AuditSink audit = (kind, user, from, what) -> host.note(kind, user, from, label + what);
      routes =
          new Pages(host, audit, observed, clients, traffic, watch, new Schemas(schemas)).routes();
    }
    return routes;
  }

  @Override
  public void close() {
    sampler.shutdownNow();
    watch.close();
    clients.close();
  }
}
