package io.barnabas.log;

import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;

/**
 * Identifies a log.
 *
 * @param folder the partition's folder in a log directory
 */
public record LogIdentity(Path folder, TopicPartition topicPartition, Uuid topicId) {
  /** The log directory that the folder is in. */
  public Path directory() {
    Path parent = folder.getParent();
    return parent != null ? parent : folder.resolveSibling("");
  }
}
