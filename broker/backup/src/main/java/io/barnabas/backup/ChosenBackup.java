package io.barnabas.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.SavedLog;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The backup that a restore uses.
 *
 * @param point empty for a backup written by 0.3.0, which consists of the latest catalog of each
 *     partition
 */
record ChosenBackup(Optional<RestorePoint> point, MetadataCopies.Copy metadata) {
  /**
   * Chooses the backup. A 0.3.0 metadata copy that is newer than all restore points was written
   * after a rollback, and counts as the newest backup.
   */
  static CompletionStage<ChosenBackup> find(
      MetadataCopies copies,
      RestorePoints points,
      RestorePoints.Choice choice,
      Consumer<String> out) {
    return copies
        .list()
        .thenCompose(
            names -> {
              Optional<MetadataCopies.Name> released =
                  names.stream().filter(MetadataCopies.Name::isReleased).findFirst();
              if (released.isEmpty() && points.names().isEmpty()) {
                throw ClusterRestore.refusal("the bucket has no backup: check remote.storage.url");
              }
              Supplier<CompletionStage<ChosenBackup>> ofPoint =
                  () ->
                      points
                          .choose(choice, copies.config().maxLagMs(), out)
                          .thenCompose(
                              point ->
                                  copies
                                      .of(point, choice.allowsGaps(), out)
                                      .thenApply(
                                          copy -> new ChosenBackup(Optional.of(point), copy)));
              return released.isEmpty() || !choice.isNewest()
                  ? ofPoint.get()
                  : copies
                      .read(released.get())
                      .thenCompose(
                          copy ->
                              points.last(it -> it.timeMs() > copy.timeMs()).isPresent()
                                  ? ofPoint.get()
                                  : completedStage(new ChosenBackup(Optional.empty(), copy)));
            });
  }

  long timeMs() {
    return point.map(it -> it.name().timeMs()).orElse(metadata.timeMs());
  }

  void describe(long nowMs, Consumer<String> out) {
    out.accept(
        "Backup of cluster %s, %s of %s, %s ago%s"
            .formatted(
                metadata.image().clusterId(),
                point.isPresent() ? "at the restore point" : "with the metadata",
                Instant.ofEpochMilli(timeMs()),
                Duration.ofSeconds(Math.max(0, nowMs - timeMs()) / 1000)
                    .toString()
                    .substring(2)
                    .toLowerCase(Locale.ROOT),
                point.map(it -> " (id " + it.name().id() + ")").orElse("")));
    point.ifPresent(it -> it.gaps().forEach(gap -> out.accept("Gap: the point lacks " + gap)));
  }

  /**
   * Returns the topics to restore. Includes topics that only the restore point lists, because the
   * point's own metadata copy may be lost.
   */
  Map<Uuid, SavedTopic> topics() {
    ClusterImage image = metadata.image();
    Map<Uuid, SavedTopic> topics = new LinkedHashMap<>();
    image.topics().all().stream()
        .filter(it -> Backup.covers(it.name()))
        .forEach(it -> topics.put(it.id(), SavedTopic.of(image, it)));
    for (SavedLog.Key key : point.map(it -> it.logs().keySet()).orElse(Set.of())) {
      if (!topics.containsKey(key.topicId())) {
        topics.values().removeIf(it -> it.name().equals(key.topic()));
      }
      SavedTopic topic =
          topics.computeIfAbsent(key.topicId(), id -> SavedTopic.unknown(key.topic(), id));
      topics.put(
          topic.id(), topic.withPartitions(Math.max(topic.partitions(), key.partition() + 1)));
    }
    return topics;
  }
}
