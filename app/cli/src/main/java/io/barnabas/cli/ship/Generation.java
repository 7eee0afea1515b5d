package io.barnabas.cli.ship;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** One file of a log at one moment: the one that is written, or one that was rotated away. */
record Generation(Path path, String inode, long sizeBytes, long modifiedMs) {
  /**
   * What rotation adds to a name: a number, a date, or "old". Editors' backups are not among them.
   */
  private static final String MARK = "[._-](\\d[\\dT._:-]*|old)";

  private static final String PACKED = Archive.SUFFIX;

  /** A date, a Unix time or "old": no other log is named so. */
  private static final Pattern DATED =
      Pattern.compile(
          "old|(20\\d\\d[._-]?[01]\\d|\\d\\d[._-]\\d\\d[._-](20)?\\d\\d(?!\\.\\d)|\\d{10}).*");

  /** False on Windows, where only its content identifies a file. */
  boolean hasInode() {
    return !inode.equals("null");
  }

  /** Empty if there is no such file. */
  static Optional<Generation> at(Path path) throws IOException {
    try {
      BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
      return Optional.of(
              new Generation(
                  path,
                  String.valueOf(file.fileKey()),
                  file.size(),
                  file.lastModifiedTime().toMillis()))
          .filter(_ -> file.isRegularFile());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /**
   * The files that are named like a log's rotated ones, the oldest first.
   *
   * @param otherLogs are left out, whatever they are called
   */
  static List<Generation> rotatedFrom(Path log, Set<Path> folders, Set<Path> otherLogs)
      throws IOException {
    List<Generation> found = new ArrayList<>();
    Predicate<Path> isOwn = rotatedNames(log);
    for (Path other : otherLogs.stream().filter(isOwn).toList()) {
      isOwn = isOwn.and(rotatedNames(other).or(other::equals).negate());
    }
    for (Path folder : folders) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, isOwn::test)) {
        for (Path file : files) {
          at(file).filter(one -> !one.isBeingPacked()).ifPresent(found::add);
        }
      }
    }
    found.sort(
        Comparator.comparingLong(Generation::modifiedMs)
            .thenComparing(Generation::path, Comparator.reverseOrder()));
    return found;
  }

  /** The file beside a log that has an inode, whatever it is called. */
  static Optional<Generation> withInode(Path log, String inode) throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(log.resolveSibling(""), Files::isReadable)) {
      for (Path file : files) {
        Optional<Generation> found =
            at(file).filter(it -> it.hasInode() && it.inode().equals(inode));
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private static Predicate<Path> rotatedNames(Path log) {
    String name = log.getFileName().toString();
    int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
    String ending = Pattern.quote(name.substring(dot));
    Pattern names =
        Pattern.compile(
            "%s(%s|%s)%s"
                .formatted(
                    Pattern.quote(name.substring(0, dot)),
                    ending + MARK + "(\\.[a-zA-Z]+)?",
                    MARK + ending,
                    "(" + PACKED + ")?"));
    return file -> names.matcher(file.getFileName().toString()).matches();
  }

  /** Whether it is named like {@code worker-2.log}, which may as well be another program's log. */
  boolean isAmbiguous(Path log) {
    if (hasAddedExtension(log)) {
      return true;
    }
    String own = plainName();
    String name = log.getFileName().toString();
    int dot = name.lastIndexOf('.');
    if (!rotatedNames(log).test(path)
        || own.length() <= name.length()
        || own.startsWith(dot < 0 ? name + "." : name)) {
      return false;
    }
    int stem = dot < 0 ? name.length() : dot;
    return !DATED.matcher(own.substring(stem + 1, stem + own.length() - name.length())).matches();
  }

  /** Whether it is named like {@code app.log.1.old}, as by logrotate's {@code addextension}. */
  boolean hasAddedExtension(Path log) {
    return plainName().matches(Pattern.quote(log.getFileName().toString()) + MARK + "\\.[a-zA-Z]+");
  }

  /** What the names of a log's rotated files have in common. */
  String scheme() {
    return plainName().replaceAll("\\d+", "#");
  }

  private String plainName() {
    return path.getFileName().toString().replaceFirst(PACKED + "$", "");
  }

  boolean isPacked() {
    return path.toString().matches("(?s).*" + PACKED);
  }

  private boolean isBeingPacked() {
    return isPacked() && Files.exists(Path.of(path.toString().replaceFirst(PACKED + "$", "")));
  }
}
