package io.barnabas.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Volume;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The list of all log directories of a node, stored as a file in each of them. The broker
 * registration is no substitute: it has no paths, omits failed directories, and may be on the
 * missing disk.
 *
 * @param paths the last known path of each directory
 * @param mounts the mount point of each directory
 * @param closed the directories that were shut down cleanly, and have not been opened since
 */
record DirectoryRoster(
    Map<Uuid, String> paths, Map<Uuid, String> mounts, Set<Uuid> givenUp, Set<Uuid> closed) {
  static final String FILE_NAME = "log-directories";
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryRoster.class);
  private static final String CHECKSUM = "#crc32c=";
  private static final Pattern LINE =
      Pattern.compile("(?m)^([\\w-]{21}[AQgw]) (given-up|closed|(at|on) (.+))$");

  /** 0.5.0 to 0.7.0 stored this line with the {@link #closed} lines. It names no directory. */
  private static final String DUMMY_MOUNT = new Uuid(-1, -1) + " on shutdown\n";

  DirectoryRoster() {
    this(
        new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
  }

  /**
   * Returns an empty roster if the file is absent or corrupt. A partial roster is unsafe: an
   * unmounted disk that it omits would be mistaken for a new disk. Blocking.
   */
  static DirectoryRoster read(Volume volume, Path directory) throws IOException {
    return readUnlessCorrupt(volume, directory.resolve(FILE_NAME)).orElseGet(DirectoryRoster::new);
  }

  private static Optional<DirectoryRoster> readUnlessCorrupt(Volume volume, Path file)
      throws IOException {
    if (!volume.exists(file)) {
      return Optional.of(new DirectoryRoster());
    }
    String text = UTF_8.decode(volume.readFully(file)).toString();
    String lines = text.substring(0, Math.max(0, text.lastIndexOf(CHECKSUM)));
    return withChecksum(lines).equals(text) ? Optional.of(parse(lines)) : Optional.empty();
  }

  private static String withChecksum(String lines) {
    CRC32C crc = new CRC32C();
    crc.update(lines.getBytes(UTF_8));
    return lines + CHECKSUM + crc.getValue() + "\n";
  }

  private static DirectoryRoster parse(String lines) {
    DirectoryRoster roster = new DirectoryRoster();
    Matcher line = LINE.matcher(lines.replace(DUMMY_MOUNT, ""));
    while (line.find()) {
      Uuid id = Uuid.parse(line.group(1));
      if (line.group(3) == null) {
        (line.group(2).equals("closed") ? roster.closed : roster.givenUp).add(id);
      } else {
        (line.group(3).equals("at") ? roster.paths : roster.mounts).put(id, line.group(4));
      }
    }
    return roster;
  }

  boolean isEmpty() {
    return paths.isEmpty() && givenUp.isEmpty();
  }

  /** Merges another roster, except for its {@link #closed} set, which may be outdated. */
  void addAll(DirectoryRoster other) {
    paths.putAll(other.paths);
    givenUp.addAll(other.givenUp);
    paths.keySet().removeAll(givenUp);
    mounts.putAll(other.mounts);
    mounts.keySet().retainAll(paths.keySet());
  }

  /** Writes the roster, preserving any give-up that the operator has recorded since. Blocking. */
  void write(Volume volume, Path directory) throws IOException {
    Path file = directory.resolve(FILE_NAME);
    Optional<DirectoryRoster> stored = readUnlessCorrupt(volume, file);
    Set<Uuid> givenUpThere = stored.map(DirectoryRoster::givenUp).orElse(Set.of());
    addAll(new DirectoryRoster(Map.of(), Map.of(), givenUpThere, Set.of()));
    if (!stored.equals(Optional.of(this))) {
      StringBuilder text = new StringBuilder();
      paths.forEach((id, path) -> text.append(id + " at " + path + "\n"));
      mounts.forEach((id, point) -> text.append(id + " on " + point + "\n"));
      givenUp.forEach(id -> text.append(id + " given-up\n"));
      closed.forEach(id -> text.append(id + " closed\n"));
      volume.replace(file, UTF_8.encode(withChecksum(text.toString())));
    }
    if (stored.isEmpty()) {
      LOG.error("{} was corrupt, and has been written again", file);
    }
  }
}
