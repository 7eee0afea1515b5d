package io.barnabas.broker.backup;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.config.BackupConfig;
import io.barnabas.metadata.config.InvalidConfigException;
import io.barnabas.replication.remote.ShardStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Reads what a restore needs beyond the partitions. The cluster may be running. One shard.
 *
 * @param notes takes lines for the operator
 */
@Internal
public record BackupVerification(
    ShardStore store, BackupConfig config, Consumer<String> notes, Consumer<String> problems) {
  /** Fails where the store does. */
  public CompletionStage<Void> run() {
    MetadataCopies copies = new MetadataCopies(store, config);
    return copies
        .list()
        .thenCompose(names -> verify(copies, names))
        .thenCompose(_ -> Deletion.keys(store))
        .thenCompose(
            keys ->
                Stages.each(store.shard(), keys, 8, key -> reported(Deletion.read(store, key))));
  }

  /** Only the latest is decrypted: the others may have an earlier key. */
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

  /** An object that is gone since the listing was deleted by the cluster. */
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
