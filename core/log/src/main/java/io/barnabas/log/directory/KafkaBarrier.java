package io.barnabas.log.directory;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Volume;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An empty folder that keeps Apache Kafka from loading a log directory whose newest records may be
 * only in the journal. Kafka refuses to start beside a folder that is not a partition's, and prints
 * its name. Blocking.
 */
@Internal
public record KafkaBarrier(Path directory) {
  public static final String NAME = "run-barnabas-rollback-before-starting-kafka";

  public boolean exists(Volume volume) throws IOException {
    return volume.exists(directory.resolve(NAME));
  }

  public void raise(Volume volume) throws IOException {
    volume.createDirectories(directory.resolve(NAME));
    volume.syncDirectory(directory);
  }

  /** The caller syncs the directory. */
  public void lift(Volume volume) throws IOException {
    volume.deleteRecursively(directory.resolve(NAME));
  }
}
