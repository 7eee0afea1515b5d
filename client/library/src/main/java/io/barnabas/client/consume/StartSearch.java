package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.environment.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finds out where reading begins. One shard.
 *
 * @param readCommitted whether a partition ends behind its last stable record
 */
record StartSearch(Leaders leaders, Clock clock, boolean readCommitted, int timeoutMs) {
  /**
   * Where {@code auto.offset.reset} says that reading begins.
   *
   * @param outOfRange the offset that the partitions lack, if they had one
   */
  CompletionStage<Map<TopicPartition, Long>> reset(
      Collection<TopicPartition> partitions, ResetPolicy policy, OptionalLong outOfRange) {
    if (partitions.isEmpty()) {
      return CompletableFuture.completedStage(Map.of());
    }
    return switch (policy) {
      case ResetPolicy.To(StartPosition position) -> all(partitions, position);
      case ResetPolicy.Back(Duration duration) ->
          all(partitions, new StartPosition.AtTime(clock.wallMs() - duration.toMillis()));
      case ResetPolicy.Fail() ->
          CompletableFuture.failedStage(new NoOffsetException(partitions, outOfRange));
    };
  }

  private CompletionStage<Map<TopicPartition, Long>> all(
      Collection<TopicPartition> partitions, StartPosition start) {
    Map<TopicPartition, StartPosition> starts = new HashMap<>();
    partitions.forEach(partition -> starts.put(partition, start));
    return find(starts);
  }

  /** Where nothing is as young as asked for, reading begins at the end. */
  CompletionStage<Map<TopicPartition, Long>> find(Map<TopicPartition, StartPosition> starts) {
    Map<TopicPartition, Long> known = new HashMap<>();
    Map<TopicPartition, OffsetSpec> times = new HashMap<>();
    starts.forEach(
        (partition, start) -> {
          switch (start) {
            case StartPosition.AtOffset(long offset) -> known.put(partition, offset);
            case StartPosition.Earliest() -> times.put(partition, OffsetSpec.EARLIEST);
            case StartPosition.Latest() -> times.put(partition, OffsetSpec.LATEST);
            case StartPosition.AtTime(long timestampMs) ->
                times.put(partition, OffsetSpec.ofTime(timestampMs));
          }
        });
    return search(times)
        .thenCompose(
            found -> {
              Map<TopicPartition, OffsetSpec> beyondEnd = new HashMap<>();
              found.forEach(
                  (partition, place) -> {
                    if (place >= 0) {
                      known.put(partition, place);
                    } else {
                      beyondEnd.put(partition, OffsetSpec.LATEST);
                    }
                  });
              return search(beyondEnd);
            })
        .thenApply(
            ends -> {
              known.putAll(ends);
              return known;
            });
  }

  private CompletionStage<Map<TopicPartition, Long>> search(Map<TopicPartition, OffsetSpec> times) {
    return leaders
        .ask(times.keySet(), OffsetLookup.question(times, readCommitted, timeoutMs))
        .thenApply(
            outcomes -> {
              Map<TopicPartition, Long> found = new HashMap<>();
              outcomes.forEach(
                  (partition, outcome) -> found.put(partition, outcome.orThrow().offset()));
              return found;
            });
  }
}
