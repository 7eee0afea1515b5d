package io.barnabas.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.console.access.Sight;
import io.barnabas.console.alert.AlertView;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.group.GroupRow;
import io.barnabas.console.group.LagCsv;
import io.barnabas.console.group.OffsetReset;
import io.barnabas.console.group.TransactionWaits;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The routes of consumer groups. */
final class GroupRoutes {
  private static final int KEPT_MS = 2_000;

  /**
   * Shorter waits for a transaction are not shown, because they are normal on a transactional
   * topic.
   */
  private static final int NOTABLE_WAIT_MS = 3_000;

  private static final int MAX_TRANSACTIONS = 10;
  private static final Map<String, Comparator<Partition>> COLUMNS =
      Map.of(
          "topic", Comparator.comparing(it -> it.position().topic()),
          "lag", Comparator.comparingLong(it -> it.position().lag()),
          "lagMs", Comparator.comparingLong(it -> it.position().lagMs()));

  private final Clients clients;
  private final Watch watch;
  private final Recent<List<GroupLag>> current;
  private final TransactionWaits waits = new TransactionWaits();
  private volatile long changedNs = System.nanoTime() - Recent.keptNs(Integer.MAX_VALUE);

  record Partition(@JsonUnwrapped PartitionLag position, String consumer) {}

  /**
   * @param transactionalId null if the user is not authorized to describe it
   */
  record OpenTransaction(
      @Nullable String transactionalId, String producerId, String topic, int partition) {}

  /** One group, with a page of its partitions or of its members. */
  record GroupPage(
      GroupRow group, List<OpenTransaction> waitsFor, @JsonUnwrapped Paging.Page<?> list) {}

  record TopicChange(String topic, @JsonUnwrapped OffsetReset.Change change) {}

  GroupRoutes(Clients clients, Watch watch) {
    this.clients = clients;
    this.watch = watch;
    this.current = new Recent<>(KEPT_MS, () -> clients.ask(watch.tracker()::read));
  }

  /** All groups, for lists. In a large cluster they come from the latest lag check. */
  List<GroupLag> all() {
    return watch.tracker().keptSince(changedNs).orElseGet(current::get);
  }

  /**
   * Invalidates the cached groups, so that the next list shows a change made through the console.
   */
  void forget() {
    changedNs = System.nanoTime();
    current.forget();
  }

  void addTo(Routes routes, AuditedRoutes changes) {
    String group = "/api/groups/{group}";
    routes.get("/api/groups", this::list);
    routes.get(group, this::page);
    routes.get(group + "/topics", this::topics);
    routes.get(group + "/history", this::history);
    changes.change("POST", group + "/offsets", GroupRoutes::resetInWords, this::reset);
    changes.change("POST", group + "/reset", GroupRoutes::resetOfTopicsInWords, this::resetTopics);
    changes.change(
        "DELETE",
        group + "/offsets/{topic}",
        "delete the offsets of group {group} in {topic}",
        request ->
            change(it -> new OffsetReset(it).delete(request.name("group"), request.name("topic"))));
    changes.change(
        "DELETE",
        group,
        "delete group {group}",
        request -> change(it -> new GroupAdmin(it).delete(request.name("group"))));
  }

  private Answer list(Request request) {
    Paging paging = new Paging(request);
    if (!paging.isWanted()) {
      List<GroupLag> seen = Sight.of(request).groups(current.get());
      return Csv.isWanted(request) ? LagCsv.of(seen) : Answer.json(seen);
    }
    String trend = request.text("trend");
    AlertView view = watch.seenBy(request.permit());
    List<GroupLag> found =
        Sight.of(request)
            .groups(all().stream().filter(it -> paging.matches(it.id())).toList())
            .stream()
            .filter(it -> trend.isEmpty() || rowOf(it, view).trend().name().equals(trend))
            .toList();
    return Csv.isWanted(request)
        ? LagCsv.of(found)
        : Answer.json(GroupRow.page(paging, found.stream().map(it -> rowOf(it, view))));
  }

  private static GroupRow rowOf(GroupLag group, AlertView view) {
    return GroupRow.of(group, view.trendOf(group.id()));
  }

  private Optional<GroupLag> read(Request request) {
    return clients
        .ask(it -> watch.tracker().read(it, request.name("group")))
        .map(it -> it.inTopics(Sight.of(request)::seesTopic));
  }

  private Answer page(Request request) {
    GroupLag group = read(request).orElse(null);
    if (group == null) {
      return Answer.json(Map.of());
    }
    Paging paging = new Paging(request);
    Map<String, String> consumers = new HashMap<>();
    group.members().forEach(it -> consumers.put(it.id(), it.client() + " " + it.host()));
    Paging.Page<?> list =
        request.text("list").equals("members")
            ? paging.page(
                group.members().stream(), it -> consumers.get(it.id()) + " " + it.id(), Map.of())
            : paging.page(
                group.partitions().stream()
                    .map(it -> new Partition(it, consumers.getOrDefault(it.member(), ""))),
                it -> it.position().topic() + "-" + it.position().partition() + " " + it.consumer(),
                COLUMNS);
    GroupRow row = rowOf(group, watch.seenBy(request.permit()));
    return Answer.json(new GroupPage(row, waitsOf(group, Sight.of(request)), list));
  }

  private List<OpenTransaction> waitsOf(GroupLag group, Sight sight) {
    List<PartitionLag> lagging =
        group.partitions().stream().filter(it -> it.lagMs() > NOTABLE_WAIT_MS).toList();
    Map<Long, OpenTransaction> open = new TreeMap<>();
    clients
        .ask(it -> waits.of(it, lagging))
        .forEach(
            (at, wait) -> {
              String id = wait.transactionalId();
              if (wait.isOpen() && open.size() < MAX_TRANSACTIONS) {
                open.putIfAbsent(
                    wait.producerId(),
                    new OpenTransaction(
                        id.isEmpty() || sight.seesTransaction(id) ? id : null,
                        Long.toString(wait.producerId()),
                        at.topic(),
                        at.partition()));
              }
            });
    return List.copyOf(open.values());
  }

  /** The group's partitions by topic. */
  private Answer topics(Request request) {
    Map<String, List<Integer>> topics = new TreeMap<>();
    read(request).stream()
        .flatMap(it -> it.partitions().stream())
        .forEach(
            it -> topics.computeIfAbsent(it.topic(), _ -> new ArrayList<>()).add(it.partition()));
    return Answer.json(topics);
  }

  private Answer history(Request request) throws IOException {
    String group = request.name("group");
    long sinceMs = request.number("since", 0);
    Sight sight = Sight.of(request);
    return Answer.json(
        request.flag("totals")
            ? watch.totalsOf(group, sinceMs, sight::seesTopic)
            : watch.historyOf(group, sinceMs, sight::seesTopic));
  }

  private static String resetInWords(Request request) {
    OffsetReset.Wish wish = request.body(OffsetReset.Wish.class);
    return inWords(
        request,
        wish.apply(),
        wish.topic() + (wish.partition() == null ? "" : "-" + wish.partition()));
  }

  private static String resetOfTopicsInWords(Request request) {
    OffsetReset.OfTopics wish = request.body(OffsetReset.OfTopics.class);
    return inWords(request, wish.apply(), String.join(", ", wish.topics()));
  }

  private static String inWords(Request request, boolean isApplied, String where) {
    return isApplied
        ? "reset the offsets of group %s in %s".formatted(request.name("group"), where)
        : "";
  }

  private Answer reset(Request request) {
    OffsetReset.Wish wish = request.body(OffsetReset.Wish.class);
    var changes = clients.ask(it -> new OffsetReset(it).of(request.name("group"), wish));
    forget();
    return Answer.json(changes);
  }

  private Answer resetTopics(Request request) {
    OffsetReset.OfTopics wish = request.body(OffsetReset.OfTopics.class);
    var changes = clients.ask(it -> new OffsetReset(it).ofTopics(request.name("group"), wish));
    forget();
    return Answer.json(
        changes.entrySet().stream()
            .map(it -> new TopicChange(it.getKey().topic(), it.getValue()))
            .toList());
  }

  private Answer change(Consumer<Cluster> change) {
    clients.run(change::accept);
    forget();
    return Answer.done();
  }
}
