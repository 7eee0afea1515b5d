package io.barnabas.replication.repair;

import io.barnabas.environment.Stages;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/** A flag that survives restarts, as an empty file in a replica's folder. Confined to one shard. */
final class FolderFlag {
  private final ReplicaStorage storage;
  private final String fileName;
  private boolean isSet;
  private CompletionStage<?> lastChange = Stages.done();

  FolderFlag(ReplicaStorage storage, String fileName) {
    this.storage = storage;
    this.fileName = fileName;
  }

  CompletionStage<Void> load() {
    Path file = storage.identity().folder().resolve(fileName);
    return storage.onLane(it -> it.exists(file)).thenAccept(exists -> isSet = exists);
  }

  boolean isSet() {
    return isSet;
  }

  /** Changes the file in the background. */
  void set(boolean isWanted) {
    if (isWanted == isSet) {
      return;
    }
    isSet = isWanted;
    Path folder = storage.identity().folder();
    Path file = folder.resolve(fileName);
    lastChange =
        storage.change(
            volume -> {
              if (isWanted) {
                volume.replace(file, ByteBuffer.allocate(0));
              } else if (volume.delete(file)) {
                volume.syncDirectory(folder);
              }
            });
    Stages.watch(lastChange);
  }

  /** Completes when the file agrees with the flag. */
  CompletionStage<?> saved() {
    return lastChange;
  }
}
