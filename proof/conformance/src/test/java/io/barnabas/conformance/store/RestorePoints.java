package io.barnabas.conformance.store;

import io.barnabas.backup.RestorePoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;

/** Reads the names of the restore points in a bucket that is a folder. */
public final class RestorePoints {
  private RestorePoints() {}

  /**
   * Returns the time of the newest complete restore point, or {@link Instant#EPOCH} if there is
   * none.
   */
  public static Instant newestComplete(Path bucket) throws IOException {
    try (Stream<Path> files = Files.list(bucket.resolve("backup/points"))) {
      return Instant.ofEpochMilli(
          files
              .flatMap(it -> RestorePoint.Name.of(bucket.relativize(it).toString(), 0).stream())
              .filter(RestorePoint.Name::isComplete)
              .mapToLong(RestorePoint.Name::timeMs)
              .max()
              .orElse(0));
    }
  }
}
