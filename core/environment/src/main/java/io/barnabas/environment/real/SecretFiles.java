package io.barnabas.environment.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Removes the permissions for other users from files with secrets. Group permissions stay. */
public final class SecretFiles {
  /**
   * The metadata log's folder, which holds credentials, tokens and passwords. The names of its
   * copies and drafts have this prefix too.
   */
  private static final String METADATA = "__cluster_metadata-0";

  private static final Set<PosixFilePermission> OTHERS =
      PosixFilePermissions.fromString("------rwx");

  private SecretFiles() {}

  /**
   * Restricts the path if it is a metadata log folder (with its files) or a file in such a folder.
   */
  static void restrictIfMetadata(Path path) throws IOException {
    if (isMetadataFolder(path.getParent())) {
      restrict(path);
      // Kafka or an earlier release may have made the folder.
      Path folder = Objects.requireNonNull(path.getParent());
      if (isOpenToOthers(folder)) {
        restrictFolder(folder);
      }
    } else if (isMetadataFolder(path) && Files.isDirectory(path)) {
      restrictFolder(path);
    }
  }

  private static void restrictFolder(Path folder) throws IOException {
    restrict(folder);
    restrict(folder.resolveSibling("bootstrap.checkpoint"));
    try (Stream<Path> files = Files.list(folder)) {
      files.forEach(SecretFiles::restrict);
    }
  }

  private static boolean isOpenToOthers(Path path) throws IOException {
    try {
      return !Collections.disjoint(Files.getPosixFilePermissions(path), OTHERS);
    } catch (UnsupportedOperationException noPermissions) {
      return false;
    }
  }

  private static boolean isMetadataFolder(@Nullable Path path) {
    return path != null && String.valueOf(path.getFileName()).startsWith(METADATA);
  }

  /**
   * Removes the permissions for other users. A failure only logs a warning, because the data must
   * still open on mounts that do not support permissions.
   */
  public static void restrict(Path path) {
    if (!FileRules.ARE_POSIX) {
      return; // on Windows a file inherits the ACL of its folder
    }
    try {
      Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
      if (permissions.removeAll(OTHERS)) {
        Files.setPosixFilePermissions(path, permissions);
      }
    } catch (NoSuchFileException gone) {
      // Nothing to protect.
    } catch (IOException | UnsupportedOperationException e) {
      LoggerFactory.getLogger(SecretFiles.class)
          .warn("{} holds secrets and stays readable for all users: {}", path, e.toString());
    }
  }
}
