package io.barnabas.cli.secure;

import io.barnabas.client.ClientException;
import io.barnabas.log.folder.MetaProperties;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The owners of the generated files. The broker must be able to read the files even if this tool
 * runs as root.
 *
 * @param operator the owner of the settings file, who gets the CA key and the client files
 * @param service the user that runs the broker
 * @param group the group of the settings file
 */
record Ownership(UserPrincipal operator, UserPrincipal service, GroupPrincipal group) {
  private static final String ROOT = "root";
  private static final String IMAGE_USER = "1000";

  /**
   * @param named the broker's user; if null, the owner of the log directories, or else of the
   *     settings file
   */
  static Ownership of(Path settings, List<Path> logDirs, @Nullable String named)
      throws IOException {
    if (!settings.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      throw new ClientException(
          "this command protects its keys with POSIX permissions, which Windows lacks: configure TLS and SASL in the settings file");
    }
    PosixFileAttributes file = Files.readAttributes(settings, PosixFileAttributes.class);
    UserPrincipal service = named == null ? ownerOf(logDirs).orElse(file.owner()) : user(named);
    return new Ownership(file.owner(), service, file.group());
  }

  /**
   * All files of a container belong to the user as whom the entry point runs the broker: the
   * container's own user, unless that is root.
   */
  static Ownership inContainer(Path folder, List<Path> logDirs, @Nullable String named)
      throws IOException {
    Path probe = Files.createTempFile(folder, "owner", ".new");
    PosixFileAttributes own = Files.readAttributes(probe, PosixFileAttributes.class);
    Files.delete(probe);
    UserPrincipal service = named == null ? own.owner() : user(named);
    if (named == null && service.getName().equals(ROOT)) {
      Optional<UserPrincipal> ofData =
          ownerOf(logDirs.stream().map(it -> it.resolve(MetaProperties.FILE_NAME)).toList());
      service = ofData.isPresent() ? ofData.get() : user(IMAGE_USER);
    }
    return new Ownership(service, service, own.group());
  }

  private static UserPrincipal user(String name) throws IOException {
    try {
      return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(name);
    } catch (UserPrincipalNotFoundException e) {
      throw new ClientException("there is no user " + name, e);
    }
  }

  /**
   * For a log directory that does not exist yet, uses the owner of its nearest existing ancestor.
   */
  private static Optional<UserPrincipal> ownerOf(List<Path> logDirs) throws IOException {
    for (Path logDir : logDirs) {
      Path existing = logDir.toAbsolutePath();
      while (!Files.exists(existing) && existing.getParent() != null) {
        existing = existing.getParent();
      }
      if (!Files.getOwner(existing).getName().equals(ROOT)) {
        return Optional.of(Files.getOwner(existing));
      }
    }
    return Optional.empty();
  }

  /** If root owns all files, the broker reads the key through the group of the settings file. */
  String keyPermissions() {
    return service.getName().equals(ROOT) && !group.getName().equals(ROOT)
        ? "rw-r-----"
        : "rw-------";
  }

  /** Writes atomically, because a broker may be reading the file. */
  void write(Path file, byte[] content, UserPrincipal owner, String permissions)
      throws IOException {
    Path whole =
        Files.createTempFile(
            file.toAbsolutePath().getParent(), file.getFileName().toString(), ".new");
    try {
      Files.write(
          whole,
          content,
          StandardOpenOption.WRITE,
          StandardOpenOption.SYNC,
          LinkOption.NOFOLLOW_LINKS);
      give(whole, owner, permissions);
      Files.move(whole, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(whole);
    }
  }

  void give(Path path, UserPrincipal owner, String permissions) throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    view.setPermissions(PosixFilePermissions.fromString(permissions));
    try {
      view.setOwner(owner);
      view.setGroup(group);
    } catch (FileSystemException notRoot) {
      if (!view.getOwner().equals(service)) {
        throw new ClientException(
            "the broker's user %s could not read the files: run this as that user or as root, or name another with --user"
                .formatted(service.getName()),
            notRoot);
      }
    }
  }
}
