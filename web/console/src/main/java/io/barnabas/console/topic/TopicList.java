package io.barnabas.console.topic;

import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Request;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * One page of the topics that were searched for.
 *
 * @param total how many there are on all pages
 * @deprecated lacks the replication factors that the console shows
 */
@Deprecated
@SuppressWarnings("InlineMeSuggester")
public record TopicList(long total, List<TopicRow> rows) {
  public static TopicList of(
      ClusterState cluster, ToDoubleFunction<String> perSecond, Request request) {
    TopicTable table = TopicTable.of(cluster, perSecond, request);
    return new TopicList(table.total(), table.rows().stream().map(TopicTable.Row::topic).toList());
  }

  public static Answer csv(
      ClusterState cluster, ToDoubleFunction<String> perSecond, Request request) {
    return TopicTable.csv(cluster, perSecond, request);
  }
}
