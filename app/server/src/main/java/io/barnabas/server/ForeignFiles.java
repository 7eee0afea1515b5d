package io.barnabas.server;

import io.barnabas.environment.text.ShellWord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains a failed start by files that another user has left, as root does by running the broker
 * once. A file that can't be read may look absent, so the failure itself can name anything.
 */
record ForeignFiles(List<Path> directories) {
  /** The reason with the remedy, or the given one if all files are this user's. */
  String explain(Throwable failure, String reason) {
    for (Path directory : directories) {
      try {
        Optional<Path> found = unwritableIn(directory, 2);
        if (found.isPresent()) {
          String text =
              "this user may not write to %s, which belongs to %s. If that user has run the broker or a tool here, run: sudo chown -R %s %s"
                  .formatted(
                      found.get(),
                      Files.getOwner(found.get()).getName(),
                      ShellWord.of(System.getProperty("user.name")),
                      ShellWord.of(directory.toAbsolutePath()));
          return isDenial(failure) || !Files.isReadable(found.get())
              ? text + ". Otherwise set log.dirs to another folder"
              : reason + ". Also, " + text;
        }
      } catch (IOException | UncheckedIOException _) {
        // The first reason stands.
      }
    }
    return reason;
  }

  /** A read-only file system denies the owner too, and is no matter of owners. */
  private static Optional<Path> unwritableIn(Path path, int depth) throws IOException {
    if (!Files.exists(path) || path.endsWith("lost+found")) {
      return Optional.empty();
    }
    if (!Files.isWritable(path)) {
      return Files.getFileStore(path).isReadOnly() ? Optional.empty() : Optional.of(path);
    }
    if (depth > 0 && Files.isDirectory(path)) {
      try (Stream<Path> entries = Files.list(path)) {
        for (Path entry : entries.sorted().toList()) {
          Optional<Path> found = unwritableIn(entry, depth - 1);
          if (found.isPresent()) {
            return found;
          }
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isDenial(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof AccessDeniedException || isDenial(failure.getCause()));
  }
}
