package io.barnabas.console.topic;

import static java.util.Locale.ROOT;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.TopicState;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Request;
import io.barnabas.environment.Internal;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * One page of the topics that were searched for.
 *
 * @param total how many there are on all pages
 */
@Internal
public record TopicTable(long total, List<Row> rows) {
  private static final int MAX_ROWS = 200;

  /**
   * One topic.
   *
   * @param replicationFactor of the partition with the fewest replicas; -1 if it is not known
   */
  public record Row(@JsonUnwrapped TopicRow topic, int replicationFactor) {
    static Row of(TopicState topic, double perSecond) {
      return new Row(
          TopicRow.of(topic, perSecond),
          topic.partitions().stream().mapToInt(it -> it.replicas().size()).min().orElse(-1));
    }
  }

  /**
   * The page that was asked for.
   *
   * @param perSecond messages in a second, by topic
   * @throws BadRequestException if there is no such order
   */
  public static TopicTable of(
      ClusterState cluster, ToDoubleFunction<String> perSecond, Request request) {
    List<Row> found = matching(cluster, perSecond, request).toList();
    int rows = Math.clamp(request.number("rows", 50), 1, MAX_ROWS);
    long skipped = Math.max(0, request.number("page", 0)) * rows;
    return new TopicTable(found.size(), found.stream().skip(skipped).limit(rows).toList());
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
                        it.topic().name(),
                        it.topic().partitions(),
                        it.topic().uncounted() > 0 ? "unknown" : it.topic().messages(),
                        it.topic().uncounted() > 0 ? "unknown" : it.topic().bytes(),
                        it.topic().underReplicated(),
                        it.topic().withoutLeader(),
                        it.replicationFactor())));
  }

  private static Stream<Row> matching(
      ClusterState cluster, ToDoubleFunction<String> perSecond, Request request) {
    String search = request.text("search").strip().toLowerCase(ROOT);
    boolean internal = request.flag("internal");
    return cluster.topics().values().stream()
        .filter(topic -> internal || !topic.internal())
        .filter(topic -> topic.name().toLowerCase(ROOT).contains(search))
        .map(topic -> Row.of(topic, perSecond.applyAsDouble(topic.name())))
        .sorted(order(request));
  }

  private static Comparator<Row> order(Request request) {
    Comparator<Row> byName = Comparator.comparing(it -> it.topic().name());
    Comparator<Row> order =
        switch (request.text("sort")) {
          case "", "name" -> byName;
          case "partitions" -> Comparator.comparingInt(it -> it.topic().partitions());
          case "replicationFactor" -> Comparator.comparingInt(Row::replicationFactor);
          case "messages" -> Comparator.comparingLong(it -> it.topic().messages());
          case "bytes" -> Comparator.comparingLong(it -> it.topic().bytes());
          case "perSecond" -> Comparator.comparingDouble(it -> it.topic().perSecond());
          default -> throw new BadRequestException("there is no order by " + request.text("sort"));
        };
    return (request.flag("down") ? order.reversed() : order).thenComparing(byName);
  }
}
