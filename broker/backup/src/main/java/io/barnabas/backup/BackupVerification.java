package io.barnabas.backup;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.config.BackupConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.RefusedException;
import io.barnabas.remotelog.backup.SavedBatches;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Verifies the cluster-wide objects that a restore needs. The cluster may be running. Confined to
 * one shard.
 *
 * @param notes receives output lines for the operator
 */
public record BackupVerification(
    ShardStore store, BackupConfig config, Consumer<String> notes, Consumer<String> problems) {
  /**
   * Reports lost or corrupt objects to {@code problems}, and fails on other object store errors.
   */
  public CompletionStage<Void> run() {
    MetadataCopies copies = new MetadataCopies(store, config);
    return copies
        .list()
        .thenCompose(
            names ->
                verify(copies, names)
                    .thenCompose(_ -> RestorePoints.list(store))
                    .thenCompose(
                        all -> {
                          boolean hasOwnCopy = names.stream().anyMatch(it -> it.id() != 0);
                          if (all.names().isEmpty()
                              && hasOwnCopy
                              && config.isEnabled()
                              && names.stream().noneMatch(MetadataCopies.Name::isReleased)) {
                            problems.accept(
                                "The bucket has no restore point, so no cluster can be restored");
                          }
                          return all.names().isEmpty()
                              ? Stages.done()
                              : verify(copies, all, _ -> true).thenAccept(_ -> {});
                        }))
        .thenCompose(_ -> new TieredInventory(store).verify(Optional.empty(), problems))
        .thenCompose(_ -> Deletion.keys(store))
        .thenCompose(
            keys ->
                Stages.each(store.shard(), keys, 8, key -> reported(Deletion.read(store, key))));
  }

  /** Verifies one topic, and completes with whether it is tiered or in a restore point. */
  public CompletionStage<Boolean> run(String topic) {
    return RestorePoints.list(store)
        .thenCompose(
            all ->
                all.names().isEmpty()
                    ? completedStage(false)
                    : verify(new MetadataCopies(store, config), all, topic::equals))
        .thenCombine(
            new TieredInventory(store).verify(Optional.of(topic), problems), Boolean::logicalOr);
  }

  /**
   * Verifies the restore point that a restore would choose. The partitions' own objects are read in
   * a later pass.
   */
  private CompletionStage<Boolean> verify(
      MetadataCopies copies, RestorePoints all, Predicate<String> isWanted) {
    return all.choose(RestorePoints.Choice.NEWEST, config.maxLagMs(), problems)
        .thenCompose(
            point -> {
              notes.accept(
                  "The newest complete restore point was taken at %s, %d s ago. Reading its packs."
                      .formatted(
                          point.name().time(),
                          Math.max(0, store.shard().clock().wallMs() - point.name().timeMs())
                              / 1000));
              var logs =
                  point.logs().entrySet().stream()
                      .filter(it -> isWanted.test(it.getKey().topic()))
                      .toList();
              return needed("The metadata", copies.verifyChecksum(point.metadataName()))
                  .thenCompose(
                      _ ->
                          Stages.each(
                              store.shard(),
                              logs,
                              8,
                              it -> needed(it.getKey(), verify(it.getKey(), it.getValue()))))
                  .thenApply(_ -> !logs.isEmpty());
            })
        .exceptionallyCompose(
            recovery(
                failure ->
                    failure instanceof RefusedException
                        ? Stages.done()
                            .thenRun(
                                () ->
                                    problems.accept(
                                        "A restore would be refused: " + failure.getMessage()))
                            .thenApply(_ -> true)
                        : failedStage(failure)));
  }

  private CompletionStage<Void> verify(SavedLog.Key key, SavedLog log) {
    return SavedBatches.of(store.shard(), key.in(store), log)
        .thenCompose(
            it ->
                it.scan()
                    .requireListed(log.startOffset())
                    .thenCompose(_ -> it.tail(_ -> Stages.done())));
  }

  private CompletionStage<Void> needed(Object what, CompletionStage<Void> read) {
    return ObjectStoreException.ifLost(
        read,
        failure ->
            Stages.done()
                .thenRun(
                    () ->
                        problems.accept(
                            what + " can't be fully restored: " + failure.getMessage())));
  }

  /** Decrypts only the latest metadata copy, because older copies may use an earlier key. */
  private CompletionStage<Void> verify(MetadataCopies copies, List<MetadataCopies.Name> names) {
    Optional<MetadataCopies.Name> latest = names.stream().filter(it -> it.number() > 0).findFirst();
    if (config.isEnabled() && latest.isEmpty()) {
      problems.accept("The bucket has no backup of the metadata, so no cluster can be restored");
    } else if (!config.isEnabled() && latest.isPresent()) {
      notes.accept(
          "Without remote.backup.enable and the key, only the metadata's checksums are verified.");
    }
    return Stages.each(
        store.shard(),
        names,
        1,
        name ->
            reported(
                config.isEnabled() && latest.equals(Optional.of(name))
                    ? copies
                        .read(name)
                        .thenAccept(
                            it ->
                                notes.accept(
                                    "The metadata backup of %s is readable."
                                        .formatted(Instant.ofEpochMilli(it.timeMs()))))
                    : copies.verifyChecksum(name)));
  }

  /**
   * Reports an unreadable object as a problem. An object that has disappeared since the listing is
   * ignored, because the cluster deleted it.
   */
  private CompletionStage<?> reported(CompletionStage<?> read) {
    return read.exceptionally(
        recovery(
            failure -> {
              Throwable cause = failure;
              if (!ObjectStoreException.isLoss(cause)
                  && !(cause instanceof InvalidConfigException)) {
                throw new CompletionException(cause);
              }
              if (!(cause instanceof ObjectStoreException lost
                  && lost.reason() == ObjectStoreException.Reason.MISSING)) {
                problems.accept(String.valueOf(cause.getMessage()));
              }
              return null;
            }));
  }
}
