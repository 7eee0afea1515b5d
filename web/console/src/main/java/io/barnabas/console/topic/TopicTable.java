package io.barnabas.console.topic;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.console.cluster.TopicState;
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
public record TopicTable(long total, List<Row> rows) {
  private static final Map<String, Comparator<Row>> COLUMNS =
      Map.of(
          "", Comparator.comparing(it -> it.topic().name()),
          "name", Comparator.comparing(it -> it.topic().name()),
          "partitions", Comparator.comparingInt(it -> it.topic().partitions()),
          "replicationFactor", Comparator.comparingInt(Row::replicationFactor),
          "messages", Comparator.comparingLong(it -> it.topic().messages()),
          "bytes", Comparator.comparingLong(it -> it.topic().bytes()),
          "perSecond", Comparator.comparingDouble(it -> it.topic().perSecond()));

  /**
   * One topic.
   *
   * @param replicationFactor the lowest replica count among its partitions; -1 if unknown
   */
  public record Row(@JsonUnwrapped TopicRow topic, int replicationFactor) {
    static Row of(TopicState topic, double perSecond) {
      return of(TopicRow.of(topic, perSecond), topic.partitions());
    }

    public static Row of(TopicRow topic, List<PartitionState> partitions) {
      return new Row(
          topic, partitions.stream().mapToInt(it -> it.replicas().size()).min().orElse(-1));
    }
  }

  /**
   * Returns the requested page.
   *
   * @param perSecond each topic's messages per second
   * @throws BadRequestException if the sort column is unknown
   */
  public static TopicTable of(
      ClusterState cluster, ToDoubleFunction<String> perSecond, Request request) {
    Paging.Page<Row> page = new Paging(request).page(matching(cluster, perSecond, request));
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
    Paging paging = new Paging(request);
    boolean internal = request.flag("internal");
    return paging.sorted(
        cluster.topics().values().stream()
            .filter(topic -> (internal || !topic.internal()) && paging.matches(topic.name()))
            .map(topic -> Row.of(topic, perSecond.applyAsDouble(topic.name()))),
        COLUMNS);
  }
}
