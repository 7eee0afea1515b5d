package io.barnabas.console.overview;

import io.barnabas.console.alert.Alert;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.topic.TopicRow;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.status.ClusterHealth.Quorum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the first page shows. */
public record Overview(
    @Nullable String clusterId,
    int brokers,
    int topics,
    int partitions,
    int groups,
    long bytes,
    List<Trouble> troubles,
    List<Alert> alerts,
    TrafficHistory.Series traffic,
    List<TopicRow> busiest,
    List<TopicRow> largest,
    List<Behind> behind,
    Status status) {
  private static final int ROWS = 6;

  /** A group that has something left to read. */
  public record Behind(String id, long lag, long lagMs) {}

  public static Overview of(
      ClusterState cluster,
      List<GroupLag> groups,
      List<Alert> alerts,
      TrafficHistory traffic,
      Status status) {
    List<Trouble> troubles = new ArrayList<>(Trouble.of(cluster));
    if (status.quorum() == Quorum.LOST) {
      // The metadata is frozen. The alerts count the brokers that died since.
      troubles.removeIf(
          it ->
              it.kind() == Trouble.Kind.WITHOUT_LEADER
                  || it.kind() == Trouble.Kind.UNDER_REPLICATED);
    }
    // This node's own alert also names the topics that fill its disk.
    troubles.removeIf(
        it ->
            it.kind() == Trouble.Kind.DISK_FILLS
                && alerts.stream()
                    .anyMatch(alert -> isOfDisk(alert) && alert.about().equals(it.about())));
    List<TopicRow> topics =
        cluster.topics().values().stream()
            .filter(topic -> !topic.internal())
            .map(topic -> TopicRow.of(topic, traffic.messagesPerSecond(topic.name())))
            .toList();
    return new Overview(
        cluster.clusterId(),
        (int)
            cluster.brokers().stream()
                .filter(it -> !status.brokersDown().contains(it.id()))
                .count(),
        topics.size(),
        topics.stream().mapToInt(TopicRow::partitions).sum(),
        groups.size(),
        topics.stream().mapToLong(TopicRow::bytes).sum(),
        troubles,
        alerts.stream().filter(alert -> isOfDisk(alert) || !isAmong(alert, troubles)).toList(),
        traffic.series(),
        first(
            topics.stream().filter(topic -> topic.perSecond() > 0).toList(),
            Comparator.comparingDouble(TopicRow::perSecond)),
        first(
            topics.stream().filter(topic -> topic.bytes() > 0).toList(),
            Comparator.comparingLong(TopicRow::bytes)),
        first(
            groups.stream()
                .filter(group -> group.lag() > 0)
                .map(group -> new Behind(group.id(), group.lag(), group.lagMs()))
                .toList(),
            Comparator.comparingLong(Behind::lag).thenComparingLong(Behind::lagMs)),
        status);
  }

  private static boolean isOfDisk(Alert alert) {
    return alert.kind().equals(Trouble.Kind.DISK_FILLS.name());
  }

  private static boolean isAmong(Alert alert, List<Trouble> troubles) {
    return troubles.stream().anyMatch(trouble -> trouble.kind().name().equals(alert.kind()));
  }

  private static <T> List<T> first(List<T> all, Comparator<T> order) {
    return all.stream().sorted(order.reversed()).limit(ROWS).toList();
  }
}
