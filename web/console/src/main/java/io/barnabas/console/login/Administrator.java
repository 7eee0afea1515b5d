package io.barnabas.console.login;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.environment.real.FileRules;
import io.barnabas.observability.status.Accounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * The account {@code admin} of a console whose cluster has no user of that name. Its password is
 * kept in a file, as a hash; who has forgotten it deletes the file.
 */
public final class Administrator implements Accounts {
  /** In the first log directory. */
  public static final String FILE = "console.password";

  static final String NAME = "admin";
  private static final FileAttribute<Set<PosixFilePermission>> ONLY_OWNER =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private final Path file;

  public Administrator(Path file) {
    this.file = file;
  }

  @Override
  public boolean isEmpty() {
    return Files.notExists(file);
  }

  @Override
  public boolean accepts(String user, String password) {
    if (isEmpty()) {
      return false;
    }
    try {
      // An unknown name costs as much as a wrong password, so that neither is told by the time.
      return PasswordHash.parse(Files.readString(file)).isOf(password) && user.equals(NAME);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (IllegalArgumentException e) {
      throw new BadRequestException(
          "the password's file " + file + " is corrupt; delete it, and set a new password");
    }
  }

  /** The hash, which has a new salt each time that the password is set. */
  @Override
  public Object stampOf(String user) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException none) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Sets the password.
   *
   * @throws BadRequestException if it is too short
   */
  public void set(String password) throws IOException {
    Passwords.requireLength(password);
    Path written = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(written);
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createFile(written, ONLY_OWNER);
    } else {
      Files.createFile(written); // on Windows a file inherits the ACL of its folder
    }
    Files.writeString(written, PasswordHash.of(password).text() + "\n", StandardOpenOption.WRITE);
    if (System.getProperty("user.name").equals("root")) {
      // Or a broker that runs as another user could not read it.
      Files.setOwner(written, Files.getOwner(file.toAbsolutePath().resolveSibling(".")));
    }
    FileRules.replace(written, file);
  }
}
