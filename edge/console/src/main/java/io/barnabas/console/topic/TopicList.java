package io.barnabas.console.topic;

import static java.util.Locale.ROOT;

import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Request;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * One page of the topics that were searched for.
 *
 * @param total how many there are on all pages
 */
public record TopicList(long total, List<TopicRow> rows) {
  private static final int MAX_ROWS = 200;

  /**
   * The page that was asked for.
   *
   * @param perSecond messages in a second, by topic
   * @throws BadRequestException if there is no such order
   */
  public static TopicList of(
      ClusterState cluster, ToDoubleFunction<String> perSecond, Request request) {
    List<TopicRow> found = matching(cluster, perSecond, request).toList();
    int rows = Math.clamp(request.number("rows", 50), 1, MAX_ROWS);
    long skipped = Math.max(0, request.number("page", 0)) * rows;
    return new TopicList(found.size(), found.stream().skip(skipped).limit(rows).toList());
  }

  /** The topics of all pages. */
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
    String search = request.text("search").strip().toLowerCase(ROOT);
    boolean internal = request.flag("internal");
    return cluster.topics().values().stream()
        .filter(topic -> internal || !topic.internal())
        .filter(topic -> topic.name().toLowerCase(ROOT).contains(search))
        .map(topic -> TopicRow.of(topic, perSecond.applyAsDouble(topic.name())))
        .sorted(order(request));
  }

  private static Comparator<TopicRow> order(Request request) {
    Comparator<TopicRow> byName = Comparator.comparing(TopicRow::name);
    Comparator<TopicRow> order =
        switch (request.text("sort")) {
          case "", "name" -> byName;
          case "partitions" -> Comparator.comparingInt(TopicRow::partitions);
          case "replicationFactor" -> Comparator.comparingInt(TopicRow::replicationFactor);
          case "messages" -> Comparator.comparingLong(TopicRow::messages);
          case "bytes" -> Comparator.comparingLong(TopicRow::bytes);
          case "perSecond" -> Comparator.comparingDouble(TopicRow::perSecond);
          default -> throw new BadRequestException("there is no order by " + request.text("sort"));
        };
    return (request.flag("down") ? order.reversed() : order).thenComparing(byName);
  }
}
