package io.barnabas.backup;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Stages;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Lists the bucket across as many requests as needed. Stages complete on the store's shard. */
record Listing(ShardStore store) {
  /** A suffix that sorts after every name that we write into a folder. */
  private static final String LAST = "/~";

  /** The names of the folders below a prefix, with at most one request for each. */
  CompletionStage<List<String>> folders(String prefix) {
    return list(
            prefix, name -> name.contains("/") ? name.substring(0, name.indexOf('/')) + LAST : name)
        .thenApply(
            names ->
                names.stream()
                    .filter(it -> it.endsWith(LAST))
                    .map(it -> it.substring(0, it.length() - LAST.length()))
                    .toList());
  }

  /** Lists the keys under a prefix, with the prefix removed. */
  CompletionStage<List<String>> names(String prefix) {
    return list(prefix, name -> name);
  }

  private CompletionStage<List<String>> list(String prefix, Function<String, String> entryOf) {
    TreeSet<String> found = new TreeSet<>();
    String[] after = {""};
    return Stages.repeat(
            store.shard(),
            () ->
                store
                    .list(prefix, after[0], ObjectStore.MAX_LISTED)
                    .thenApply(
                        listed -> {
                          for (ObjectStore.Entry object : listed) {
                            String entry = entryOf.apply(object.key().substring(prefix.length()));
                            found.add(entry);
                            after[0] = Collections.max(List.of(object.key(), prefix + entry));
                          }
                          return listed.size() == ObjectStore.MAX_LISTED;
                        }))
        .thenApply(_ -> List.copyOf(found));
  }

  /** Lists the topics that have objects. Only their names and ids are known from the keys. */
  CompletionStage<List<SavedTopic>> topics() {
    return folders(RemotePartition.TOPICS)
        .thenApply(
            names -> names.stream().flatMap(it -> SavedTopic.ofFolder(it).stream()).toList());
  }

  /** Returns the topic, extended by the partitions that were added since it was saved. */
  CompletionStage<SavedTopic> grown(SavedTopic topic) {
    return folders(topic.prefix())
        .thenApply(
            names ->
                topic.withPartitions(
                    names.stream()
                        .filter(it -> it.matches("\\d{1,6}"))
                        .mapToInt(it -> Integer.parseInt(it) + 1)
                        .reduce(topic.partitions(), Math::max)));
  }

  /** Lists the partitions in the bucket that lie beyond the given topics' partition counts. */
  CompletionStage<List<SavedLog.Key>> surplus(List<SavedTopic> topics) {
    List<SavedLog.Key> keys = new ArrayList<>();
    Function<SavedTopic, CompletionStage<?>> look =
        topic ->
            grown(topic)
                .thenAccept(
                    stored ->
                        IntStream.range(topic.partitions(), stored.partitions())
                            .forEach(
                                it -> keys.add(new SavedLog.Key(topic.name(), topic.id(), it))));
    return Stages.each(store.shard(), topics, 8, look).thenApply(_ -> keys);
  }
}
