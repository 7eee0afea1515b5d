package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.consume.Place.Origin;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.environment.Stages;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the fetch positions of partitions. A result or failure is discarded if a seek or
 * unassignment happened during the lookup. Confined to one shard.
 */
final class Positions {
  private final Fetcher fetcher;
  private final Topics topics;
  private final StartSearch starts;
  private final Commits commits;
  private final ResetPolicy policy;
  private final Function<TopicPartition, CompletionStage<?>> metadata;
  private final Runnable onNews;
  private final Map<TopicPartition, CommittedOffset> found = new HashMap<>();
  private final Map<TopicPartition, ClientException> failures = new TreeMap<>();

  /**
   * Groups the partitions that are looked up together. Missing topics are looked up separately, so
   * that they don't block the rest.
   */
  private record Query(Origin origin, Optional<String> missingTopic) {}

  /**
   * @param metadata completes when a partition's topic is known
   */
  Positions(
      Fetcher fetcher,
      Topics topics,
      StartSearch starts,
      Commits commits,
      ResetPolicy policy,
      Function<TopicPartition, CompletionStage<?>> metadata,
      Runnable onNews) {
    this.fetcher = fetcher;
    this.topics = topics;
    this.starts = starts;
    this.commits = commits;
    this.policy = policy;
    this.metadata = metadata;
    this.onNews = onNews;
  }

  boolean hasNews() {
    return !found.isEmpty() || !failures.isEmpty();
  }

  /** Returns and clears the positions not yet reported to the caller. */
  Map<TopicPartition, CommittedOffset> takeFound() {
    var taken = PartitionCopies.of(found);
    found.clear();
    return taken;
  }

  /**
   * Returns and clears the first unreported failure. The affected partitions are then looked up
   * again.
   */
  @Nullable ClientException takeFailure() {
    ClientException first = failures.values().stream().findFirst().orElse(null);
    failures.values().removeIf(one -> one.equals(first));
    return first;
  }

  void remove(Collection<TopicPartition> partitions) {
    fetcher.remove(partitions);
    partitions.forEach(this::dropNews);
  }

  /** Resets the position to unknown, unless the partition has been revoked in the meantime. */
  void forget(TopicPartition partition, Origin next) {
    Place place = fetcher.places().get(partition);
    if (place != null) {
      place.forget(next);
      dropNews(partition);
    }
  }

  private void dropNews(TopicPartition partition) {
    found.remove(partition);
    failures.remove(partition);
  }

  /**
   * Resolves the partitions' start positions. A failure is reported to this caller only, and not
   * again by the next poll.
   */
  CompletionStage<Map<TopicPartition, CommittedOffset>> of(Map<TopicPartition, Origin> partitions) {
    partitions.keySet().forEach(failures::remove);
    lookUpUnknown();
    Map<TopicPartition, CommittedOffset> all = new HashMap<>();
    return Stages.all(
            partitions.entrySet(), one -> of(one.getKey(), one.getValue()).thenAccept(all::putAll))
        .whenComplete((ignored, ignored2) -> partitions.keySet().forEach(failures::remove))
        .thenApply(ignored -> all);
  }

  /**
   * Also resolves a partition that the fetcher has dropped, because the application may not have
   * seen the revocation yet.
   */
  private CompletionStage<Map<TopicPartition, CommittedOffset>> of(
      TopicPartition partition, Origin origin) {
    Place place = fetcher.places().get(partition);
    if (place != null && place.isKnown()) {
      return CompletableFuture.completedStage(Map.of(partition, CommittedOffset.at(place.start())));
    }
    CompletionStage<Void> lookup = place == null ? null : place.lookup();
    if (lookup != null) {
      return lookup.thenCompose(ignored -> of(partition, origin));
    }
    Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
    return search(Set.of(partition), place == null ? origin : place.origin(), offsets)
        .thenApply(ignored -> offsets);
  }

  void lookUpUnknown() {
    Map<Place, CompletableFuture<Void>> lookups = new LinkedHashMap<>();
    for (Place place : fetcher.places().values()) {
      if (!place.isKnown() && place.lookup() == null && !failures.containsKey(place.partition())) {
        place.lookup(lookups.computeIfAbsent(place, ignored -> new CompletableFuture<>()));
      }
    }
    if (!lookups.isEmpty()) {
      Stages.runAfter(
          topics.watch(lookups.keySet().stream().map(place -> place.partition().topic()).toList()),
          () ->
              lookups.keySet().stream()
                  .collect(
                      Collectors.groupingBy(
                          this::queryFor, LinkedHashMap::new, Collectors.toList()))
                  .forEach((query, places) -> lookUp(query.origin(), places, lookups)));
    }
  }

  private Query queryFor(Place place) {
    return new Query(
        place.origin(),
        Optional.of(place.partition())
            .filter(one -> topics.partition(one) == null)
            .map(TopicPartition::topic));
  }

  private void lookUp(
      Origin origin, List<Place> places, Map<Place, CompletableFuture<Void>> lookups) {
    Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
    Stages.whenDone(
        search(places.stream().map(Place::partition).collect(Collectors.toSet()), origin, offsets),
        (ignored, failure) -> {
          places.forEach(
              place ->
                  settle(
                      place,
                      Objects.requireNonNull(lookups.get(place)),
                      offsets.get(place.partition()),
                      failure));
          fetcher.fetch();
          onNews.run();
        });
  }

  @SuppressWarnings("ReferenceEquality")
  private void settle(
      Place place,
      CompletableFuture<Void> lookup,
      @Nullable CommittedOffset offset,
      @Nullable Throwable failure) {
    if (fetcher.places().get(place.partition()) == place && place.lookup() == lookup) {
      place.lookup(null);
      if (offset != null) {
        place.jump(offset.offset(), offset.leaderEpoch());
        found.put(place.partition(), offset);
      } else if (failure != null) {
        failures.put(place.partition(), ClientException.of(failure));
        lookup.completeExceptionally(failure);
      }
    }
    lookup.complete(null);
  }

  private CompletionStage<Void> search(
      Set<TopicPartition> partitions, Origin origin, Map<TopicPartition, CommittedOffset> into) {
    return awaitMetadata(partitions)
        .thenCompose(
            ignored ->
                switch (origin) {
                  case Origin.Sought(StartPosition position) ->
                      starts.reset(partitions, new ResetPolicy.To(position), OptionalLong.empty());
                  case Origin.OutOfRange(long offset) ->
                      starts.reset(partitions, policy, OptionalLong.of(offset));
                  case Origin.Committed() -> resume(partitions, policy, into);
                  case Origin.Replaced(long offset, boolean isOtherCluster) ->
                      isOtherCluster
                          ? resume(partitions, withoutSkipping(), into)
                          : starts.reset(partitions, withoutSkipping(), OptionalLong.of(offset));
                })
        .thenAccept(
            offsets ->
                offsets.forEach(
                    (partition, offset) -> into.put(partition, CommittedOffset.at(offset))));
  }

  /** Adds the committed offsets to {@code into}, and completes with those of the rest. */
  private CompletionStage<Map<TopicPartition, Long>> resume(
      Set<TopicPartition> partitions,
      ResetPolicy otherwise,
      Map<TopicPartition, CommittedOffset> into) {
    return commits
        .fetch(partitions)
        .thenCompose(
            committed -> {
              into.putAll(committed);
              return starts.reset(
                  partitions.stream().filter(one -> !committed.containsKey(one)).toList(),
                  otherwise,
                  OptionalLong.empty());
            });
  }

  /** A consumer that started at the end still wants the records of a topic that came later. */
  private ResetPolicy withoutSkipping() {
    return policy instanceof ResetPolicy.To
        ? new ResetPolicy.To(new StartPosition.Earliest())
        : policy;
  }

  /** Resolves start positions to offsets, without seeking. */
  CompletionStage<Map<TopicPartition, Long>> find(Map<TopicPartition, StartPosition> places) {
    return awaitMetadata(places.keySet()).thenCompose(ignored -> starts.find(places));
  }

  private CompletionStage<Void> awaitMetadata(Set<TopicPartition> partitions) {
    return Stages.all(partitions, metadata);
  }
}
