package io.barnabas.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.console.access.Sight;
import io.barnabas.console.alert.Alert;
import io.barnabas.console.alert.AlertView;
import io.barnabas.console.alert.FoldedAlerts;
import io.barnabas.console.alert.OtherNodes;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.Timely;
import io.barnabas.console.overview.Overview;
import io.barnabas.console.overview.Status;
import io.barnabas.console.overview.TrafficHistory;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.metadata.placement.RackGoal;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.status.ClusterHealth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the overview page within a timeout, even during an outage, and reports what could not be
 * read.
 */
final class OverviewRoute implements Routes.Handler {
  private static final long TIMEOUT_MS = 3_000;

  /** The first read gets more time, because it loads classes and has no earlier result to show. */
  private static final long FIRST_TIMEOUT_MS = 10_000;

  private static final ClusterState NOTHING =
      new ClusterState(null, -1, List.of(), new TreeMap<>(), Map.of());

  private final Timely<ClusterState> cluster;
  private final Timely<List<GroupLag>> groups;
  private final Timely<RackGoal> racks;
  private final Watch watch;
  private final OtherNodes otherNodes;
  private final TrafficHistory traffic;

  /** The number of partitions that span too few racks, and the topic of one of them. */
  record Misplaced(int count, String about) {}

  /**
   * @param inTooFewRacks null if brokers have racks but the rack goal could not be read
   */
  record Page(
      @JsonUnwrapped Overview overview,
      @Nullable Misplaced inTooFewRacks,
      List<FoldedAlerts.Fold> folded) {}

  OverviewRoute(
      Supplier<ClusterState> cluster,
      Supplier<List<GroupLag>> groups,
      Supplier<RackGoal> racks,
      Watch watch,
      OtherNodes otherNodes,
      TrafficHistory traffic) {
    this.otherNodes = otherNodes;
    this.cluster = new Timely<>(cluster);
    this.groups = new Timely<>(groups);
    this.racks = new Timely<>(racks);
    this.watch = watch;
    this.traffic = traffic;
  }

  @Override
  public Answer answer(Request request) {
    boolean isFirst = cluster.isUnread() && watch.problems().isEmpty();
    long timeoutMs = isFirst ? FIRST_TIMEOUT_MS : TIMEOUT_MS;
    CompletableFuture<Optional<List<GroupLag>>> reading = groups.within(timeoutMs);
    CompletableFuture<Optional<RackGoal>> goal = racks.within(timeoutMs);
    CompletableFuture<OtherNodes.Told> told = otherNodes.within(timeoutMs);
    Sight sight = Sight.of(request);
    Optional<ClusterState> state = cluster.within(timeoutMs).join().map(sight::cluster);
    Optional<List<GroupLag>> lags = reading.join().map(sight::groups);
    Optional<ClusterHealth> health = watch.health();
    AlertView view = watch.seenBy(request.permit());
    List<Alert> problems = sight.alerts(view.problems());
    FoldedAlerts alerts =
        request.flag("fold")
            ? FoldedAlerts.of(problems, view::trendOf)
            : new FoldedAlerts(problems, List.of());
    List<Alert> elsewhere =
        sight.alerts(OtherNodes.besides(problems, told.join(), request.permit()));
    Overview overview =
        Overview.of(
            state.orElse(NOTHING),
            lags.orElse(List.of()),
            Stream.concat(alerts.single().stream(), elsewhere.stream()).toList(),
            traffic,
            Status.of(health, state, lags, told.join().isComplete()));
    return Answer.json(
        new Page(overview, misplaced(state.orElse(NOTHING), goal.join()), alerts.folded()));
  }

  static @Nullable Misplaced misplaced(ClusterState cluster, Optional<RackGoal> goal) {
    boolean hasRacks = cluster.brokers().stream().anyMatch(it -> it.rack() != null);
    return goal.map(it -> inTooFewRacks(cluster, it))
        .orElse(hasRacks ? null : new Misplaced(0, ""));
  }

  private static Misplaced inTooFewRacks(ClusterState cluster, RackGoal goal) {
    List<String> topics =
        cluster.topics().values().stream()
            .flatMap(
                topic ->
                    topic.partitions().stream()
                        .filter(it -> goal.lacking(it.replicas()) > 0)
                        .map(_ -> topic.name()))
            .toList();
    return new Misplaced(topics.size(), topics.isEmpty() ? "" : topics.getFirst());
  }
}
