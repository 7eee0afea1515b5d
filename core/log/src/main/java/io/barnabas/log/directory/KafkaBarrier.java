package io.barnabas.log.directory;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Volume;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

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

  /** A broker must start on a full disk too. */
  void tryToRaise(Volume volume) {
    try {
      raise(volume);
    } catch (IOException e) {
      LoggerFactory.getLogger(KafkaBarrier.class)
          .warn(
              "After a crash, nothing will keep Apache Kafka from starting on {} without the journal's records: {}",
              directory,
              e.toString());
    }
  }

  /** The caller syncs the directory. */
  public void lift(Volume volume) throws IOException {
    volume.deleteRecursively(directory.resolve(NAME));
  }
}
