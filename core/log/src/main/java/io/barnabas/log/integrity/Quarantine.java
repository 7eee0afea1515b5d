package io.barnabas.log.integrity;

import io.barnabas.environment.Volume;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Keeps the folder of a log that is fetched again. Its name ends as a stray log's, so neither this
 * broker nor Kafka takes it for the partition's. Blocking.
 */
public record Quarantine(LogIdentity log, Reason reason, long timeMs) implements FileChange {
  private static final int MAX_TOPIC_CHARS = 200;

  /** Why a log is replaced. */
  public enum Reason {
    /** Other replicas have its records. */
    CORRUPT,
    /** It has committed records that the leader lacks. Only the operator deletes it. */
    DIVERGED
  }

  public Path folder() {
    return log.folder().resolveSibling(prefix() + timeMs + "-stray");
  }

  private String prefix() {
    String topic = log.topicPartition().topic();
    String name =
        topic.length() > MAX_TOPIC_CHARS
            ? topic.substring(0, MAX_TOPIC_CHARS) + Integer.toHexString(topic.hashCode())
            : topic;
    return name
        + "-"
        + log.topicPartition().partition()
        + "."
        + reason.name().toLowerCase(Locale.ROOT);
  }

  /** Renames the log's folder, durably; may be repeated after a failure. */
  @Override
  public void make(Volume volume) throws IOException {
    if (volume.exists(log.folder())) {
      volume.move(log.folder(), folder());
    }
    volume.syncDirectory(log.directory());
  }

  /** Deletes the partition's earlier corrupt folders; for a replica that is complete again. */
  public void deleteEarlier(Volume volume) throws IOException {
    Pattern same = Pattern.compile(Pattern.quote(prefix()) + "\\d+-stray");
    for (Volume.Entry entry : volume.list(log.directory())) {
      Path path = log.directory().resolve(entry.name());
      if (reason == Reason.CORRUPT
          && same.matcher(entry.name()).matches()
          && !path.equals(folder())) {
        volume.deleteRecursively(path);
      }
    }
  }
}
