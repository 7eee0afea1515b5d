package io.barnabas.console.topic;

import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * One page of the topics that match a search.
 *
 * @param total the number of matches on all pages
 */
public record TopicTable(long total, List<TopicRow> rows) {
  private static final Map<String, Comparator<TopicRow>> COLUMNS =
      Map.of(
          "", Comparator.comparing(TopicRow::name),
          "name", Comparator.comparing(TopicRow::name),
          "partitions", Comparator.comparingInt(TopicRow::partitions),
          "replicationFactor", Comparator.comparingInt(TopicRow::replicationFactor),
          "messages", Comparator.comparingLong(TopicRow::messages),
          "bytes", Comparator.comparingLong(TopicRow::bytes),
          "perSecond", Comparator.comparingDouble(TopicRow::perSecond));

  /**
   * Returns the requested page.
   *
   * @param perSecond each topic's messages per second
   * @throws BadRequestException if the sort column is unknown
   */
  public static TopicTable of(
      ClusterState cluster, ToDoubleFunction<String> perSecond, Request request) {
    Paging.Page<TopicRow> page = new Paging(request).page(matching(cluster, perSecond, request));
    return new TopicTable(page.total(), page.rows());
  }

  /** Exports all matching topics, without paging. */
  public static Answer csv(
      ClusterState cluster, ToDoubleFunction<String> perSecond, Request request) {
    return Csv.of(
        "topics",
        List.of(
            "topic",
            "partitions",
            "messages",
            "bytes",
            "under-replicated partitions",
            "offline partitions",
            "replication factor"),
        matching(cluster, perSecond, request)
            .map(
                it ->
                    List.of(
                        it.name(),
                        it.partitions(),
                        it.uncounted() > 0 ? "unknown" : it.messages(),
                        it.uncounted() > 0 ? "unknown" : it.bytes(),
                        it.underReplicated(),
                        it.withoutLeader(),
                        it.replicationFactor())));
  }

  private static Stream<TopicRow> matching(
      ClusterState cluster, ToDoubleFunction<String> perSecond, Request request) {
    Paging paging = new Paging(request);
    boolean internal = request.flag("internal");
    return paging.sorted(
        cluster.topics().values().stream()
            .filter(topic -> (internal || !topic.internal()) && paging.matches(topic.name()))
            .map(topic -> TopicRow.of(topic, perSecond.applyAsDouble(topic.name()))),
        COLUMNS);
  }
}
