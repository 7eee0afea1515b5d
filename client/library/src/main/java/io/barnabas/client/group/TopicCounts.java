package io.barnabas.client.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.MetadataReading;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Resolves a subscription to the topics it means at the moment, with their partitions. */
record TopicCounts(Brokers brokers, Subscription subscription, boolean autoCreate) {
  /** The names, whether the topics are there or not. */
  CompletionStage<Set<String>> names() {
    return switch (subscription) {
      case Subscription.Topics(Set<String> names) -> CompletableFuture.completedStage(names);
      case Subscription.Matching(String regex) ->
          CompletableFuture.completedStage(regex)
              .thenApply(TopicCounts::pattern)
              .thenCompose(this::matching);
    };
  }

  private static Pattern pattern(String regex) {
    try {
      return Pattern.compile(regex);
    } catch (PatternSyntaxException e) {
      throw new ClientException(
          "'" + regex + "' is not a regular expression: " + e.getDescription(), e);
    }
  }

  private CompletionStage<Set<String>> matching(Pattern pattern) {
    return ask(MetadataReading.ofAllTopics())
        .thenApply(
            counts ->
                Set.copyOf(
                    counts.keySet().stream()
                        .filter(topic -> pattern.matcher(topic).matches())
                        .toList()));
  }

  /** The partition counts of topics, those that are there. */
  CompletionStage<Map<String, Integer>> of(Collection<String> topics) {
    return topics.isEmpty()
        ? CompletableFuture.completedStage(Map.of())
        : ask(MetadataReading.of(topics, autoCreate));
  }

  private CompletionStage<Map<String, Integer>> ask(MetadataRequest request) {
    boolean ofAll = request.topics() == null;
    return brokers
        .askAny(request, MetadataResponse.class)
        .thenApply(response -> countsIn(MetadataReading.clusterOf(response), !ofAll));
  }

  /** The partition counts of the topics that exist. */
  static Map<String, Integer> countsIn(ClusterView view, boolean withInternal) {
    Map<String, Integer> counts = new TreeMap<>();
    for (TopicView topic : view.allTopics()) {
      if (topic.error() == ErrorCode.NONE && (withInternal || !topic.internal())) {
        counts.put(topic.name(), topic.partitions().size());
      }
    }
    return counts;
  }

  CompletionStage<ClusterView> describe(Collection<String> topics) {
    return brokers.describe(MetadataReading.of(topics, autoCreate));
  }
}
