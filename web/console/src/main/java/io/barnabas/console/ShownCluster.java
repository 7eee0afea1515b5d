package io.barnabas.console;

import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.audit.AuditSink;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.connect.ConnectAddress;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.overview.TrafficHistory;
import io.barnabas.console.registry.RegistrySource;
import io.barnabas.console.registry.ShownRegistry;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.web.Routes;
import io.barnabas.environment.real.BlockingTask;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.ConsoleHost;
import io.barnabas.observability.status.ObservedCluster;
import io.barnabas.observability.status.ObservedNode;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes samples of one cluster, and has its pages. */
final class ShownCluster implements AutoCloseable {
  private static final int CLUSTER_SECONDS = 5;
  private static final int GROUP_SECONDS = 10;

  private final ObservedCluster observed;
  private final ConsoleHost host;
  private final String name;
  private final Path schemas;
  private final Optional<ConnectAddress> connect;
  private final Optional<RegistrySource> registrySource;
  private final TrafficHistory traffic = new TrafficHistory();
  private final Clients clients;
  private final Watch watch;

  /** A thread for each kind of sample: any of them may hang on a broker, a disk or a database. */
  private final List<BlockingTask> samplers = new ArrayList<>();

  private @Nullable Routes routes;
  private volatile Optional<ShownRegistry> registry = Optional.empty();

  /**
   * @param name empty for the broker's own cluster
   */
  ShownCluster(String name, ObservedCluster observed, ConsoleHost host, ConsoleConfig config) {
    boolean isOwn = name.isEmpty();
    String files = isOwn ? "console" : "console.of." + name;
    this.observed = observed;
    this.host = host;
    this.name = name;
    String label = isOwn ? "" : name + ": ";
    this.schemas = config.file(files + ".schemas");
    this.connect = Optional.ofNullable(config.connect().get(name));
    this.registrySource = Optional.ofNullable(config.registries().get(name));
    this.clients = new Clients(observed::connect);
    // A broker's database is for its own cluster: other brokers may share it, and show others.
    boolean usesServer = isOwn || !(host instanceof ObservedCluster);
    HistoryAddress history =
        new HistoryAddress(
            usesServer ? config.history() : "",
            config.drivers(),
            config.file(files),
            config.historyLogin(),
            name);
    String sender =
        observed instanceof ObservedNode node && !node.isStandalone()
            ? "[node " + node.nodeId() + "] "
            : label;
    this.watch =
        new Watch(
            observed,
            clients,
            history,
            isOwn ? config.logDirs() : List.of(),
            sender,
            isOwn ? config.alertChannels() : List.of());
    TrafficSampler sampler = new TrafficSampler(observed, clients, traffic);
    every("traffic sample", 0, TrafficHistory.STEP_SECONDS, sampler::sample);
    every("cluster check", 0, CLUSTER_SECONDS, watch::checkCluster);
    every("broker check", GROUP_SECONDS, GROUP_SECONDS, watch::checkBroker);
    every("consumer lag check", GROUP_SECONDS, GROUP_SECONDS, watch::checkGroups);
  }

  private void every(String task, int firstSeconds, int seconds, Runnable sample) {
    Thread.Builder threads = Thread.ofPlatform().daemon().name("console-samples");
    samplers.add(new BlockingTask(threads, task, firstSeconds * 1000L, seconds * 1000L, sample));
  }

  Clients clients() {
    return clients;
  }

  /** The newest first. An earlier cluster may have had this name. */
  private List<AuditEvent> events() {
    String removal = OtherClusters.REMOVAL + name;
    return host.audit().stream()
        .takeWhile(it -> !(it.kind() == AuditEvent.Kind.CHANGED && it.what().equals(removal)))
        .filter(it -> it.cluster().equals(name))
        .toList();
  }

  Watch watch() {
    return watch;
  }

  /** Made at the first visit. */
  synchronized Routes routes() {
    if (routes == null) {
      AuditSink audit = (kind, user, from, what) -> host.note(kind, user, from, what, name);
      registry = registrySource.map(ShownRegistry::new);
      routes =
          new Pages(
                  this::events,
                  audit,
                  observed,
                  clients,
                  traffic,
                  watch,
                  new Schemas(schemas, registry, this::idOf))
              .routes(connect, registry);
    }
    return routes;
  }

  private Optional<String> idOf(String topic) {
    return Optional.ofNullable(
            clients.ask(it -> it.describeTopics(List.of(topic), false)).topic(topic))
        .map(TopicView::id)
        .filter(id -> !id.equals(Uuid.ZERO))
        .map(Uuid::toString);
  }

  @Override
  public void close() {
    samplers.forEach(BlockingTask::close);
    watch.close();
    clients.close();
    registry.ifPresent(ShownRegistry::close);
  }
}
