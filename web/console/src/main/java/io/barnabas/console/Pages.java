package io.barnabas.console;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.console.access.Permissions;
import io.barnabas.console.access.Sight;
import io.barnabas.console.access.UserRoutes;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.audit.AuditSink;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.broker.BrokerAddresses;
import io.barnabas.console.broker.BrokerPage;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.ClusterReading;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.Racks;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.connect.ConnectAddress;
import io.barnabas.console.connect.ConnectRoutes;
import io.barnabas.console.figures.AuditEvent;
import io.barnabas.console.figures.ConsoleHost;
import io.barnabas.console.figures.ObservedBroker;
import io.barnabas.console.figures.ObservedCluster;
import io.barnabas.console.group.GroupLag;
import io.barnabas.console.group.LagCsv;
import io.barnabas.console.group.OffsetReset;
import io.barnabas.console.message.MessageRoutes;
import io.barnabas.console.operations.MirrorsRoute;
import io.barnabas.console.operations.OperationRoutes;
import io.barnabas.console.overview.TrafficHistory;
import io.barnabas.console.queue.QueueRoutes;
import io.barnabas.console.registry.ShownRegistry;
import io.barnabas.console.registry.SubjectRoutes;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.sql.QueryCsv;
import io.barnabas.console.sql.QueryRun;
import io.barnabas.console.topic.TieredTopicPage;
import io.barnabas.console.topic.TopicChanges;
import io.barnabas.console.topic.TopicPage;
import io.barnabas.console.topic.TopicTable;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers what the pages ask for. */
final class Pages {
  private static final int KEPT_MS = 2_000;

  private final ConsoleHost host;
  private final AuditSink audit;
  private final ObservedCluster observed;
  private final TrafficHistory traffic;
  private final Clients clients;
  private final Watch watch;
  private final Schemas schemas;
  private final Recent<ClusterState> cluster;
  private final Recent<List<GroupLag>> groups;
  private final BrokerAddresses addresses;
  private volatile @Nullable Map<String, String> meanings;

  Pages(
      ConsoleHost host,
      AuditSink audit,
      ObservedCluster observed,
      Clients clients,
      TrafficHistory traffic,
      Watch watch,
      Schemas schemas) {
    this.host = host;
    this.audit = audit;
    this.observed = observed;
    this.clients = clients;
    this.traffic = traffic;
    this.watch = watch;
    this.schemas = schemas;
    this.cluster = new Recent<>(KEPT_MS, () -> clients.ask(ClusterReading::of));
    this.addresses = new BrokerAddresses(clients);
    this.groups = new Recent<>(KEPT_MS, watch::currentGroups);
  }

  Routes routes(Optional<ConnectAddress> connect, Optional<ShownRegistry> registry) {
    Routes routes = new Routes();
    AuditedRoutes changes = new AuditedRoutes(routes, audit);

    routes.get(
        "/api/overview",
        new OverviewRoute(
            cluster::get,
            groups::get,
            () -> clients.ask(it -> new Racks(it).goal()),
            watch,
            traffic));
    var features = new FeaturesRoute(clients, observed, registry.isPresent(), connect.isPresent());
    routes.get("/api/features", features);
    routes.get("/api/brokers", _ -> Answer.json(brokers(cluster.get())));
    addTopics(routes, changes);
    new MessageRoutes(clients, schemas).addTo(routes, changes);
    routes.get("/api/sql", this::sql);
    new OperationRoutes(clients, cluster).addTo(routes, changes);
    new QueueRoutes(clients).addTo(routes, changes);
    routes.get("/api/mirrors", new MirrorsRoute(clients));
    new ConnectRoutes(connect).addTo(routes, changes);
    var subjects = new SubjectRoutes(registry, topic -> cluster.get().topics().containsKey(topic));
    subjects.addTo(routes);
    subjects.addChangesTo(changes);
    routes.get("/api/audit", _ -> Answer.json(host.audit()));
    addGroups(routes, changes);
    new AlertRoutes(watch).addTo(routes, changes);
    new UserRoutes(
            clients,
            observed instanceof ObservedBroker own ? own.accounts().superUsers() : Set.of())
        .addTo(routes, changes);
    return routes.guarded(new Permissions(audit)::guard);
  }

  private BrokerAddresses.Page brokers(ClusterState state) {
    BrokerPage page =
        watch
            .health()
            .map(health -> BrokerPage.of(state, observed, health))
            .orElseGet(() -> BrokerPage.of(state, observed));
    return addresses.complete(page, state.brokers());
  }

  private ClusterState seenCluster(Request request) {
    return Sight.of(request).cluster(cluster.get());
  }

  private List<GroupLag> seenGroups(Request request) {
    return Sight.of(request).groups(groups.get());
  }

  private Answer sql(Request request) {
    if (Csv.isWanted(request)) {
      return QueryCsv.of(clients, request, schemas);
    }
    return new Answer.Events(
        events -> clients.run(client -> QueryRun.run(client, request, schemas, events)));
  }

  private void addTopics(Routes routes, AuditedRoutes changes) {
    routes.get(
        "/api/topics",
        request ->
            Csv.isWanted(request)
                ? TopicTable.csv(seenCluster(request), traffic::messagesPerSecond, request)
                : Answer.json(
                    TopicTable.of(seenCluster(request), traffic::messagesPerSecond, request)));
    routes.get("/api/topics/{topic}", this::topic);
    changes.change(
        "POST",
        "/api/topics",
        request -> "create topic " + request.body(TopicChanges.Wish.class).name(),
        request ->
            change(client -> TopicChanges.create(client, request.body(TopicChanges.Wish.class))));
    changes.change(
        "DELETE",
        "/api/topics/{topic}",
        "delete topic {topic}",
        request -> change(client -> TopicChanges.delete(client, request.name("topic"))));
    changes.change(
        "POST",
        "/api/topics/{topic}/partitions",
        "add partitions to topic {topic}",
        request ->
            change(
                client ->
                    TopicChanges.widen(
                        client, request.name("topic"), request.body(Integer.class))));
    changes.change(
        "POST",
        "/api/topics/{topic}/settings",
        request ->
            "set "
                + String.join(", ", request.body(Settings.class).values().keySet())
                + " of topic "
                + request.name("topic"),
        request ->
            change(
                client ->
                    TopicChanges.configure(
                        client, request.name("topic"), request.body(Settings.class).values())));
    changes.change(
        "POST",
        "/api/topics/{topic}/empty",
        "delete all messages of topic {topic}",
        request -> change(client -> TopicChanges.empty(client, request.name("topic"))));
  }

  /** New values of settings; null is for the default. */
  record Settings(Map<String, @Nullable String> values) {}

  private Answer topic(Request request) {
    String topic = request.name("topic");
    TopicPage page =
        clients.ask(
            client ->
                TopicPage.of(
                    client,
                    cluster.get(),
                    topic,
                    traffic.messagesPerSecond(topic),
                    meanings(topic)));
    TopicPage seen = Sight.of(request).topic(page);
    return Answer.json(
        TieredTopicPage.isTiered(page)
            ? clients.ask(client -> TieredTopicPage.of(client, seen))
            : seen);
  }

  /** They are the same for all topics, and do not change. */
  private Map<String, String> meanings(String topic) {
    Map<String, String> known = meanings;
    if (known == null) {
      known = clients.ask(client -> new ConfigAdmin(client).meanings(ConfigResource.topic(topic)));
      meanings = known;
    }
    return known;
  }

  private void addGroups(Routes routes, AuditedRoutes changes) {
    routes.get(
        "/api/groups",
        request ->
            Csv.isWanted(request)
                ? LagCsv.of(seenGroups(request))
                : Answer.json(seenGroups(request)));
    routes.get(
        "/api/groups/{group}/history",
        request ->
            Answer.json(
                watch.historyOf(
                    request.name("group"),
                    request.number("since", 0),
                    Sight.of(request)::seesTopic)));
    routes.add("POST", "/api/groups/{group}/offsets", this::reset);
    changes.change(
        "DELETE",
        "/api/groups/{group}",
        "delete group {group}",
        request -> change(client -> new GroupAdmin(client).delete(request.name("group"))));
  }

  private Answer reset(Request request) {
    OffsetReset.Wish wish = request.body(OffsetReset.Wish.class);
    List<OffsetReset.Change> changes =
        clients.ask(client -> new OffsetReset(client).of(request.name("group"), wish));
    groups.forget();
    if (wish.apply()) {
      audit.note(
          AuditEvent.Kind.CHANGED,
          request.user(),
          request.visitor().address(),
          "reset the offsets of group %s in %s%s"
              .formatted(
                  request.name("group"),
                  wish.topic(),
                  wish.partition() == null ? "" : "-" + wish.partition()));
    }
    return Answer.json(changes);
  }

  private Answer change(Consumer<Cluster> change) {
    clients.run(change::accept);
    cluster.forget();
    groups.forget();
    return Answer.done();
  }
}
