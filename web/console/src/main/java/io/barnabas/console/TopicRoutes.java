package io.barnabas.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.console.access.Sight;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.ClusterReading;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.cluster.ScheduleTargets;
import io.barnabas.console.overview.TrafficHistory;
import io.barnabas.console.topic.TieredTopicPage;
import io.barnabas.console.topic.TopicChanges;
import io.barnabas.console.topic.TopicPage;
import io.barnabas.console.topic.TopicProducer;
import io.barnabas.console.topic.TopicRow;
import io.barnabas.console.topic.TopicTable;
import io.barnabas.console.topic.ValidationPage;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes of topics, except those that read or write messages. */
final class TopicRoutes {
  private static final Map<String, Comparator<Partition>> COLUMNS =
      Map.of(
          "partition", Comparator.comparingInt(it -> it.state().partition()),
          "leader", Comparator.comparingInt(it -> it.state().leader()),
          "end", Comparator.comparingLong(it -> it.state().end()),
          "bytes", Comparator.comparingLong(it -> it.state().bytes()));

  private final Clients clients;
  private final Recent<ClusterState> cluster;
  private final TrafficHistory traffic;
  private final GroupRoutes groups;
  private final ScheduleTargets schedules;
  private volatile @Nullable Map<String, String> meanings;

  /**
   * @param remoteBytes null unless the topic is tiered; -1 if it is unknown
   */
  record Partition(@JsonUnwrapped PartitionState state, @Nullable Long remoteBytes) {}

  /** A topic's totals, and a page of its partitions. */
  record Page(
      TopicRow topic,
      String scheduleTarget,
      @Nullable Long remoteBytes,
      List<TopicPage.Setting> settings,
      @JsonUnwrapped Paging.Page<Partition> partitions) {}

  TopicRoutes(
      Clients clients, Recent<ClusterState> cluster, TrafficHistory traffic, GroupRoutes groups) {
    this.clients = clients;
    this.cluster = cluster;
    this.traffic = traffic;
    this.groups = groups;
    schedules = new ScheduleTargets(clients);
  }

  void addTo(Routes routes, AuditedRoutes changes) {
    routes.get(
        "/api/topics",
        request ->
            Csv.isWanted(request)
                ? TopicTable.csv(seenCluster(request), traffic::messagesPerSecond, request)
                : Answer.json(listing(request)));
    routes.get(
        "/api/topics/{topic}/schedules",
        request ->
            Answer.json(
                schedules.sourcesOf(request.name("topic"), cluster.get().topics().keySet()).stream()
                    .filter(Sight.of(request)::seesTopic)
                    .toList()));
    routes.get("/api/topics/{topic}", this::topic);
    routes.get(
        "/api/topics/{topic}/validation",
        request -> Answer.json(clients.ask(it -> ValidationPage.of(it, request))));
    routes.get(
        "/api/topics/{topic}/defaults",
        request -> Answer.json(clients.ask(it -> TopicPage.defaults(it, request.name("topic")))));
    routes.get(
        "/api/topics/{topic}/producers",
        request -> Answer.json(clients.ask(it -> TopicProducer.page(it, request))));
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
            AuditedRoutes.inWords(request.body(Settings.class).values())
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

  /**
   * @param scheduleTargets by the names of the page's schedule topics
   */
  record Listing(
      @JsonUnwrapped TopicTable table,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> scheduleTargets) {}

  private Listing listing(Request request) {
    TopicTable table = TopicTable.of(seenCluster(request), traffic::messagesPerSecond, request);
    return new Listing(table, schedules.of(table.rows().stream().map(TopicRow::name).toList()));
  }

  /** New config values. A null value resets the config to its default. */
  record Settings(Map<String, @Nullable String> values) {}

  private Answer topic(Request request) {
    String topic = request.name("topic");
    TopicPage page =
        clients.ask(
            client ->
                TopicPage.of(
                    client,
                    ClusterReading.of(client, topic),
                    topic,
                    traffic.messagesPerSecond(topic),
                    meanings(topic)));
    TopicPage seen = Sight.of(request).topic(page);
    TieredTopicPage tiered =
        TieredTopicPage.isTiered(page) ? clients.ask(it -> TieredTopicPage.of(it, seen)) : null;
    if (new Paging(request).isWanted()) {
      return Answer.json(
          paged(
              request,
              scheduleTargetOf(page),
              seen,
              tiered == null ? List.of() : tiered.remoteBytes()));
    }
    return Answer.json(tiered == null ? seen : tiered);
  }

  private static Page paged(
      Request request, String scheduleTarget, TopicPage page, List<Long> remote) {
    Paging paging = new Paging(request);
    Stream<Partition> partitions =
        page.partitions().stream()
            .map(it -> new Partition(it, remote.isEmpty() ? null : remote.get(it.partition())));
    return new Page(
        page.topic(),
        scheduleTarget,
        remote.stream().reduce((sum, it) -> sum < 0 || it < 0 ? -1 : sum + it).orElse(null),
        request.flag("settings") ? page.settings() : List.of(),
        paging.page(paging.sorted(partitions, COLUMNS)));
  }

  private static String scheduleTargetOf(TopicPage page) {
    return page.settings().stream()
        .filter(it -> it.name().equals(ScheduleSettings.TARGET))
        .map(it -> Objects.toString(it.value(), ""))
        .findFirst()
        .orElse("");
  }

  /**
   * The documentation of each topic config. It is cached, because it is the same for all topics and
   * never changes.
   */
  private Map<String, String> meanings(String topic) {
    Map<String, String> known = meanings;
    if (known == null) {
      known =
          clients.ask(
              client ->
                  new ConfigAdmin(client)
                      .meanings(ConfigResource.topic(client.topic(topic).name())));
      meanings = known;
    }
    return known;
  }

  private ClusterState seenCluster(Request request) {
    return Sight.of(request).cluster(cluster.get());
  }

  private Answer change(Consumer<Cluster> change) {
    clients.run(change::accept);
    cluster.forget();
    groups.forget();
    return Answer.done();
  }
}
