package io.barnabas.backup;

import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The objects under {@code tiered/}, which say which partitions the bucket must have. Without them,
 * a partition that has lost all its objects would look like one that has uploaded nothing yet.
 * Confined to one shard.
 */
record TieredInventory(ShardStore store) {
  private static final int PARALLEL = 8;

  private record Entry(String key, SavedLog.Key log, boolean hasCatalog) {
    static Optional<Entry> of(String name) {
      String[] parts = name.split("/", 2);
      String number = parts[parts.length - 1].replace(RemotePartition.NEW, "");
      return SavedTopic.ofFolder(parts[0])
          .filter(_ -> number.matches("\\d{1,9}"))
          .map(it -> new SavedLog.Key(it.name(), it.id(), Integer.parseInt(number)))
          .map(
              it ->
                  new Entry(
                      RemotePartition.TIERED + name, it, !name.endsWith(RemotePartition.NEW)));
    }
  }

  private CompletionStage<List<Entry>> entries() {
    return new Listing(store)
        .names(RemotePartition.TIERED)
        .thenApply(names -> names.stream().flatMap(it -> Entry.of(it).stream()).toList());
  }

  /** Removes the entries of deleted topics. */
  CompletionStage<Void> prune(CurrentImage current) {
    return entries().thenCompose(all -> prune(all, current));
  }

  private CompletionStage<Void> prune(List<Entry> all, CurrentImage current) {
    return deleted(all, current.controller().image()).isEmpty()
        ? Stages.done()
        : current
            .get()
            .thenCompose(
                image ->
                    Stages.each(
                        store.shard(),
                        deleted(all, image),
                        PARALLEL,
                        it -> store.delete(it.key())));
  }

  private static List<Entry> deleted(List<Entry> all, ClusterImage image) {
    return all.stream().filter(it -> image.topics().find(it.log().topicId()) == null).toList();
  }

  /**
   * Adds the entries that leaders have not written, because they crashed or ran an earlier release.
   */
  CompletionStage<Void> complete(ClusterImage image) {
    return entries().thenCompose(all -> complete(all, image));
  }

  private CompletionStage<Void> complete(List<Entry> all, ClusterImage image) {
    Set<RemotePartition> known =
        all.stream()
            .filter(Entry::hasCatalog)
            .map(it -> it.log().in(store))
            .collect(Collectors.toSet());
    List<RemotePartition> unknown = new ArrayList<>();
    for (TopicImage topic : image.topics().all()) {
      if (Tiering.isEnabled(image.configs(ConfigResource.ofTopic(topic.name())))) {
        for (int i = 0; i < topic.partitions().size(); i++) {
          unknown.add(new SavedLog.Key(topic.name(), topic.id(), i).in(store));
        }
      }
    }
    unknown.removeAll(known);
    return Stages.each(
        store.shard(),
        unknown,
        PARALLEL,
        it ->
            it.latestNumber()
                .thenCompose(number -> number > 0 ? it.register(true) : Stages.done()));
  }

  /** Reports the partitions without a catalog, and completes with whether the topic is listed. */
  CompletionStage<Boolean> verify(Optional<String> topic, Consumer<String> problems) {
    // Compare prefixes, because they shorten long names.
    Predicate<Entry> isWanted =
        entry ->
            topic.stream()
                .allMatch(
                    it ->
                        entry
                            .log()
                            .in(store)
                            .prefix()
                            .startsWith(RemotePartition.prefixOf(it, entry.log().topicId())));
    return entries()
        .thenApply(all -> all.stream().filter(isWanted).toList())
        .thenCompose(
            wanted ->
                Stages.each(
                        store.shard(),
                        wanted,
                        PARALLEL,
                        it -> it.hasCatalog() ? verify(it, problems) : Stages.done())
                    .thenApply(_ -> !wanted.isEmpty()));
  }

  /** Lists the entry again, because its topic may have been deleted and purged meanwhile. */
  private CompletionStage<Void> verify(Entry entry, Consumer<String> problems) {
    RemotePartition objects = entry.log().in(store);
    String problem =
        "%s is missing from the bucket: it has uploaded segments, but %s has no catalog. Put its objects back, or delete the topic"
            .formatted(entry.log(), objects.prefix());
    return objects
        .latestNumber()
        .thenCompose(
            number ->
                number > 0
                    ? Stages.done()
                    : store
                        .list(entry.key(), "", 1)
                        .thenAccept(found -> found.forEach(_ -> problems.accept(problem))));
  }
}
