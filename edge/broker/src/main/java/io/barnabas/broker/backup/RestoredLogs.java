package io.barnabas.broker.backup;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.coordinator.group.offset.OffsetRewind;
import io.barnabas.coordinator.runtime.RecordCodec;
import io.barnabas.coordinator.runtime.Rewind;
import io.barnabas.coordinator.share.state.ShareRewind;
import io.barnabas.environment.task.Stages;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.replication.remote.Catalog;
import io.barnabas.replication.remote.CatalogSeal;
import io.barnabas.replication.remote.RemotePartition;
import io.barnabas.replication.remote.ShardStore;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Seals the partitions of a restore, and reports and remembers where they end. One shard. */
final class RestoredLogs {
  private static final int PARALLEL = 16;

  private final ShardStore store;
  private final Consumer<String> out;
  private final Map<String, Uuid> ids = new HashMap<>();
  private final Map<Uuid, long[]> ends = new HashMap<>();
  private final Map<Uuid, Integer> epochs = new HashMap<>();
  private int finished;

  private record Part(SavedTopic topic, int number) {
    boolean hasProgress() {
      return InternalTopics.contains(topic.name());
    }
  }

  RestoredLogs(ShardStore store, Consumer<String> out) {
    this.store = store;
    this.out = out;
  }

  /** Only reads. */
  CompletionStage<Void> inspect(List<SavedTopic> topics) {
    return visit(topics, part -> objects(part).latestUnlessLost());
  }

  CompletionStage<Void> seal(
      List<SavedTopic> topics, long generation, Predicate<SavedTopic> staysMirror) {
    return visit(
        topics,
        part ->
            new CatalogSeal(
                    store.shard(),
                    objects(part),
                    generation,
                    part.topic().epoch() + CatalogSeal.EPOCH_GAP,
                    part.topic().mayHaveBeenMirror() && !staysMirror.test(part.topic()))
                .run(
                    () ->
                        rewindOf(part.topic())
                            .map(it -> new Rewinding(it, store.shard().clock().wallMs()))));
  }

  /** The highest that is known of a topic. */
  int epochOf(SavedTopic topic) {
    return Math.max(topic.epoch(), epochs.getOrDefault(topic.id(), 0));
  }

  /** Groups' progress comes last, when the ends that it is cut to are fixed. */
  private CompletionStage<Void> visit(
      List<SavedTopic> topics, Function<Part, CompletionStage<Catalog>> work) {
    List<Part> parts =
        topics.stream()
            .flatMap(
                topic -> IntStream.range(0, topic.partitions()).mapToObj(it -> new Part(topic, it)))
            .toList();
    Function<Part, CompletionStage<?>> step =
        part ->
            work.apply(part)
                .thenCompose(
                    catalog -> {
                      note(part, catalog, parts.size());
                      return catalog.endOffset() == 0 ? nameUnlisted(objects(part)) : Stages.done();
                    });
    return Stages.each(
            store.shard(), parts.stream().filter(it -> !it.hasProgress()).toList(), PARALLEL, step)
        .thenCompose(
            _ ->
                Stages.each(
                    store.shard(),
                    parts.stream().filter(Part::hasProgress).toList(),
                    PARALLEL / 4,
                    step));
  }

  /** An interrupted first upload looks the same as one whose catalog was lost. */
  private CompletionStage<Void> nameUnlisted(RemotePartition objects) {
    return store
        .list(objects.dataPrefix() + "0", "", 1)
        .thenAccept(
            found -> {
              if (!found.isEmpty()) {
                out.accept(
                    "Not restored: %s is in no catalog. Its upload did not finish, or the catalog is lost"
                        .formatted(objects.dataPrefix()));
              }
            });
  }

  private RemotePartition objects(Part part) {
    return new RemotePartition(store, part.topic().prefix() + part.number() + "/");
  }

  private void note(Part part, Catalog catalog, int total) {
    SavedTopic topic = part.topic();
    long end = CatalogSeal.recordsEnd(catalog);
    ids.put(topic.name(), topic.id());
    ends.computeIfAbsent(topic.id(), _ -> new long[topic.partitions()])[part.number()] = end;
    epochs.merge(topic.id(), catalog.author().leaderEpoch(), Math::max);
    Catalog.Summary sums = catalog.summary();
    finished++;
    out.accept(
        "[%d/%d] %s-%d: start offset %d, end offset %d, %s"
            .formatted(
                finished,
                total,
                topic.name(),
                part.number(),
                catalog.startOffset(),
                end,
                sums.sizeBytes() == 0
                    ? "no records"
                    : sums.sizeBytes()
                        + " bytes, up to "
                        + Instant.ofEpochMilli(sums.maxTimestampMs())));
  }

  private Optional<Rewind> rewindOf(SavedTopic topic) {
    return switch (topic.name()) {
      case InternalTopics.OFFSETS ->
          Optional.of(
              new OffsetRewind(
                  (name, partition) -> endOf(ids.getOrDefault(name, Uuid.ZERO), partition)));
      case InternalTopics.SHARE_STATE -> Optional.of(new ShareRewind(this::endOf));
      default -> Optional.empty();
    };
  }

  private long endOf(Uuid topic, int partition) {
    long[] all = ends.get(topic);
    return all == null || partition < 0 || partition >= all.length ? 0 : all[partition];
  }

  private record Rewinding(Rewind rewind, long nowMs) implements CatalogSeal.Amendment {
    private static final int MAX_EXPANDED_BYTES = 1 << 30;

    @Override
    public void read(RecordBatch batch) {
      if (batch.isControl()) {
        Optional.ofNullable(EndTransactionMarker.in(batch))
            .ifPresent(it -> rewind.replayTransactionEnd(batch.producerId(), it.committed()));
        return;
      }
      RecordCodec codec = new RecordCodec(rewind.types());
      for (var record : batch.records(MAX_EXPANDED_BYTES)) {
        try {
          rewind.replay(
              codec.decode(record.key(), record.value()),
              batch.isTransactional() ? batch.producerId() : -1);
        } catch (MalformedMessageException e) {
          // It is restored as it is, and its coordinator judges it.
        }
      }
    }

    @Override
    public List<ByteBuffer> batches() {
      return rewind.corrections().stream()
          .map(
              it ->
                  new RecordBatchBuilder()
                      .add(nowMs, RecordCodec.encodeKey(it.key()), RecordCodec.encodeValue(it))
                      .build())
          .toList();
    }
  }
}
