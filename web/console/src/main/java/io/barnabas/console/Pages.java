package io.barnabas.console;

import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.client.admin.ListedGroup;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.access.ConnectedAccount;
import io.barnabas.console.access.Permissions;
import io.barnabas.console.access.Sight;
import io.barnabas.console.access.UserRoutes;
import io.barnabas.console.alert.OtherNodes;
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
import io.barnabas.console.message.MessageRoutes;
import io.barnabas.console.operations.MirrorsRoute;
import io.barnabas.console.operations.OperationRoutes;
import io.barnabas.console.overview.TrafficHistory;
import io.barnabas.console.queue.QueueRoutes;
import io.barnabas.console.registry.ShownRegistry;
import io.barnabas.console.registry.SubjectRoutes;
import io.barnabas.console.remote.RemoteCluster;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.sql.QueryCsv;
import io.barnabas.console.sql.QueryRun;
import io.barnabas.console.topic.FaultyPartition;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.ObservedBroker;
import io.barnabas.observability.status.ObservedCluster;
import io.barnabas.observability.status.ObservedNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Answers what the pages ask for. */
final class Pages {
  private static final int KEPT_MS = 2_000;

  private final Supplier<List<AuditEvent>> events;
  private final AuditSink audit;
  private final ObservedCluster observed;
  private final TrafficHistory traffic;
  private final Clients clients;
  private final Watch watch;
  private final Schemas schemas;
  private final Recent<ClusterState> cluster;
  private final GroupRoutes groups;
  private final BrokerAddresses addresses;

  Pages(
      Supplier<List<AuditEvent>> events,
      AuditSink audit,
      ObservedCluster observed,
      Clients clients,
      TrafficHistory traffic,
      Watch watch,
      Schemas schemas) {
    this.events = events;
    this.audit = audit;
    this.observed = observed;
    this.clients = clients;
    this.traffic = traffic;
    this.watch = watch;
    this.schemas = schemas;
    this.cluster =
        new Recent<>(
            KEPT_MS,
            state -> state.topics().values().stream().mapToInt(it -> it.partitions().size()).sum(),
            () -> List.of(observed.cluster(), watch.lastHealth()),
            () -> clients.ask(ClusterReading::of));
    this.addresses = new BrokerAddresses(clients);
    this.groups = new GroupRoutes(clients, watch);
  }

  Routes routes(Optional<ConnectAddress> connect, Optional<ShownRegistry> registry) {
    Routes routes = new Routes();
    AuditedRoutes changes = new AuditedRoutes(routes, audit);
    OtherNodes otherNodes = new OtherNodes(observed, clients);

    routes.get(
        "/api/overview",
        new OverviewRoute(
            cluster::get,
            groups::all,
            () -> clients.ask(it -> new Racks(it).goal()),
            watch,
            otherNodes,
            traffic));
    var features = new FeaturesRoute(clients, observed, registry.isPresent(), connect.isPresent());
    routes.get("/api/features", features);
    routes.get("/api/brokers", _ -> Answer.json(brokers(cluster.get())));
    new TopicRoutes(clients, cluster, traffic, groups).addTo(routes, changes);
    new ConsumerRoutes(clients, groups).addTo(routes);
    routes.get("/api/partitions", this::faultyPartitions);
    routes.get("/api/matches", this::matches);
    new MessageRoutes(clients, schemas).addTo(routes, changes);
    routes.get("/api/sql", this::sql);
    new OperationRoutes(
            clients, cluster, observed instanceof ObservedNode node && node.hasDynamicQuorum())
        .addTo(routes, changes);
    new QueueRoutes(clients).addTo(routes, changes);
    routes.get("/api/mirrors", new MirrorsRoute(clients));
    new ConnectRoutes(connect).addTo(routes, changes);
    var subjects = new SubjectRoutes(registry, topic -> cluster.get().topics().containsKey(topic));
    subjects.addTo(routes);
    subjects.addChangesTo(changes);
    routes.get("/api/audit", this::audit);
    groups.addTo(routes, changes);
    new AlertRoutes(watch, otherNodes).addTo(routes, changes);
    var connected =
        new ConnectedAccount(
            () ->
                observed instanceof RemoteCluster remote
                    ? remote.address().account()
                    : Optional.empty());
    new UserRoutes(
            clients,
            observed instanceof ObservedBroker own ? Optional.of(own.accounts()) : Optional.empty(),
            connected)
        .addTo(routes, changes);
    var managed =
        new ManagedUsers(
            user -> !(observed instanceof ObservedBroker own) || own.accounts().mayManage(user));
    return routes
        .guarded(managed::guard)
        .guarded(connected::guard)
        .guarded(new Permissions(audit)::guard);
  }

  private BrokerPage brokers(ClusterState state) {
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

  private Answer faultyPartitions(Request request) {
    List<Integer> down = watch.health().map(ClusterHealth::brokersDown).orElse(List.of());
    ClusterState seen = seenCluster(request);
    return Answer.json(clients.ask(it -> FaultyPartition.page(it, seen, down, request)));
  }

  /**
   * The existing topics or groups that a name or a prefix covers; forms show them before a change.
   */
  private Answer matches(Request request) {
    boolean isOfGroups = request.text("type").equals("GROUP");
    ResourcePattern pattern =
        new ResourcePattern(
            isOfGroups ? ResourceType.GROUP : ResourceType.TOPIC,
            request.text("name"),
            request.flag("prefixed"));
    Stream<String> names =
        isOfGroups
            ? clients.ask(it -> new GroupAdmin(it).list(List.of(), List.of())).stream()
                .map(ListedGroup::id)
            : cluster.get().topics().keySet().stream();
    return Answer.json(
        new Paging(request)
            .page(
                names.filter(
                    it ->
                        pattern.covers(it)
                            && request.permit().allows(Operation.DESCRIBE, pattern.type(), it))));
  }

  private Answer audit(Request request) {
    Paging paging = new Paging(request);
    String kind = request.text("kind");
    return Answer.json(
        paging.isWanted()
            ? paging.page(
                events.get().stream().filter(it -> kind.isEmpty() || it.kind().name().equals(kind)),
                it -> it.principal() + " " + it.host() + " " + it.what(),
                Map.of())
            : events.get());
  }

  private Answer sql(Request request) {
    if (Csv.isWanted(request)) {
      return QueryCsv.of(clients, request, schemas);
    }
    return new Answer.Events(
        events -> clients.run(client -> QueryRun.run(client, request, schemas, events)));
  }
}
