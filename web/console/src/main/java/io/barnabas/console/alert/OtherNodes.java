package io.barnabas.console.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.Timely;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.observability.status.ObservedCluster;
import io.barnabas.observability.status.ObservedNode;
import io.barnabas.observability.status.Permit;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what only other nodes can see, so that every console gives the same verdict. */
public final class OtherNodes {
  private static final int MAX_SHARED = 50;

  /** Every node finds these by itself. */
  private static final Set<String> OF_CLUSTER =
      Stream.of(
              Finding.Kind.CLUSTER_UNREACHABLE,
              Finding.Kind.QUORUM_LOST,
              Finding.Kind.WITHOUT_LEADER,
              Finding.Kind.UNDER_MIN_ISR,
              Finding.Kind.UNDER_REPLICATED,
              Finding.Kind.BROKER_GONE,
              Finding.Kind.CONTROLLER_DOWN)
          .map(Enum::name)
          .collect(Collectors.toUnmodifiableSet());

  private final Timely<Told> told;

  /**
   * The alerts of the other nodes.
   *
   * @param isComplete false if a running broker did not respond
   */
  public record Told(List<Alert> alerts, boolean isComplete) {}

  public OtherNodes(ObservedCluster observed, Clients clients) {
    this.told =
        new Timely<>(
            () ->
                observed instanceof ObservedNode node
                        && node.isBroker()
                        && !node.otherNodes().isEmpty()
                    ? clients.ask(it -> read(it, node))
                    : new Told(List.of(), true));
  }

  static void publish(ObservedNode node, List<Alert> problems) {
    List<Alert> own =
        problems.stream().filter(it -> !OF_CLUSTER.contains(it.kind())).limit(MAX_SHARED).toList();
    node.alerts().publish(new String(Json.bytes(own), UTF_8));
  }

  public CompletableFuture<Told> within(long timeoutMs) {
    return told.within(timeoutMs).thenApply(it -> it.orElse(new Told(List.of(), false)));
  }

  /**
   * The alerts that this node lacks. One about a group may reveal its topics, which are unknown
   * here, so it is for administrators.
   */
  public static List<Alert> besides(List<Alert> own, Told told, Permit permit) {
    Set<String> lagging =
        own.stream()
            .filter(OtherNodes::isOfLag)
            .map(Alert::name)
            .collect(Collectors.toCollection(TreeSet::new));
    return told.alerts().stream()
        .filter(it -> permit.isOfAdministrator() || !AlertView.isOfGroup(it.kind()))
        .filter(it -> !isOfLag(it) || lagging.add(it.name()))
        .toList();
  }

  private static boolean isOfLag(Alert alert) {
    return alert.kind().equals(Finding.Kind.GROUP_BEHIND.name())
        || alert.kind().equals(Finding.Kind.MORE_GROUPS_BEHIND.name());
  }

  private static Told read(Cluster cluster, ObservedNode node) {
    cluster.refresh();
    List<Alert> alerts = new ArrayList<>();
    boolean isComplete = true;
    for (int id : node.otherNodes()) {
      boolean isBroker = cluster.view().nodes().containsKey(id);
      try {
        var response =
            cluster.ask(
                isBroker ? id : node.nodeId(),
                NodeAlerts.request(id),
                DescribeClusterResponse.class);
        ServerErrorException.check(response.errorCode(), response.errorMessage());
        for (Alert it :
            Json.read(NodeAlerts.in(response).orElse("[]").getBytes(UTF_8), Alert[].class)) {
          alerts.add(it.ofNode(id));
        }
      } catch (ClientException | BadRequestException _) {
        // A controller that is down has its own alert, and a removed one stays registered.
        isComplete &= !isBroker;
      }
    }
    return new Told(alerts, isComplete);
  }
}
