package io.barnabas.cli.metadata;

import io.barnabas.client.ClientException;
import io.barnabas.environment.real.FileRules;
import io.barnabas.metadata.controller.TopicNameRules;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.image.TopicsImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** Keeps a restore from bringing topics to a disk that can't have their folders. */
final class UnstorableTopics {
  private UnstorableTopics() {}

  /** Runs the dry run only if a log directory ignores case, as those on Windows do. */
  static void refuse(List<String> logDirs, Supplier<TopicsImage> dryRun) {
    if (logDirs.stream().map(Path::of).anyMatch(UnstorableTopics::ignoresCase)) {
      TopicsImage topics = dryRun.get();
      refuseCollisions(topics);
      if (FileRules.reserveDeviceNames()) {
        refuseDeviceNames(topics);
      }
    }
  }

  /** Probes the nearest existing folder, because a log directory may not be formatted yet. */
  private static boolean ignoresCase(Path directory) {
    Path parent = directory.toAbsolutePath().getParent();
    if (!Files.exists(directory) && parent != null) {
      return ignoresCase(parent);
    }
    try {
      Path probe = Files.createTempFile(directory, ".case", ".tmp");
      boolean isFound =
          Files.exists(
              probe.resolveSibling(String.valueOf(probe.getFileName()).toUpperCase(Locale.ROOT)));
      Files.delete(probe);
      return isFound;
    } catch (IOException e) {
      return false; // formatting reports a directory that can't be written
    }
  }

  static void refuseCollisions(TopicsImage topics) {
    List<String> names =
        topics.all().stream()
            .map(TopicImage::name)
            .filter(it -> topics.spellingsOf(it).count() > 1)
            .sorted()
            .toList();
    if (!names.isEmpty()) {
      throw new ClientException(
          "file names ignore case in log.dirs, so the topics %s would share folders. Use a case-sensitive disk, or leave one of each pair out with --without"
              .formatted(names));
    }
  }

  static void refuseDeviceNames(TopicsImage topics) {
    List<String> names =
        topics.all().stream()
            .map(TopicImage::name)
            .filter(TopicNameRules::isDeviceName)
            .sorted()
            .toList();
    if (!names.isEmpty()) {
      throw new ClientException(
          "Windows reserves the folder names of the topics %s. Restore on another system, or leave them out with --without"
              .formatted(names));
    }
  }
}
