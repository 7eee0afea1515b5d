package io.barnabas.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Volume;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file in which each directory of a node names all its log directories. The registration can't
 * do that: it has no paths, drops failed directories, and may be on the missing disk.
 *
 * @param paths where each directory was last seen
 * @param mounts the mount point above each
 */
record DirectoryRoster(Map<Uuid, String> paths, Map<Uuid, String> mounts, Set<Uuid> givenUp) {
  static final String FILE_NAME = "log-directories";
  private static final Pattern LINE =
      Pattern.compile("(?m)^([\\w-]{21}[AQgw]) (?:given-up|(at|on) (.+))$");

  DirectoryRoster() {
    this(new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashSet<>());
  }

  /** Skips corrupt lines, since the other directories have them too. Blocking. */
  static DirectoryRoster read(Volume volume, Path directory) throws IOException {
    DirectoryRoster roster = new DirectoryRoster();
    Path file = directory.resolve(FILE_NAME);
    Matcher line = LINE.matcher(volume.exists(file) ? UTF_8.decode(volume.readFully(file)) : "");
    while (line.find()) {
      if (line.group(2) == null) {
        roster.givenUp.add(Uuid.parse(line.group(1)));
      } else {
        (line.group(2).equals("at") ? roster.paths : roster.mounts)
            .put(Uuid.parse(line.group(1)), line.group(3));
      }
    }
    return roster;
  }

  boolean isEmpty() {
    return paths.isEmpty() && givenUp.isEmpty();
  }

  void addAll(DirectoryRoster other) {
    paths.putAll(other.paths);
    givenUp.addAll(other.givenUp);
    paths.keySet().removeAll(givenUp);
    mounts.putAll(other.mounts);
    mounts.keySet().retainAll(paths.keySet());
  }

  /** Keeps what the operator has given up since the file was read. Blocking. */
  void write(Volume volume, Path directory) throws IOException {
    DirectoryRoster stored = read(volume, directory);
    addAll(new DirectoryRoster(Map.of(), Map.of(), stored.givenUp));
    if (!equals(stored)) {
      StringBuilder text = new StringBuilder();
      paths.forEach((id, path) -> text.append(id + " at " + path + "\n"));
      mounts.forEach((id, point) -> text.append(id + " on " + point + "\n"));
      givenUp.forEach(id -> text.append(id + " given-up\n"));
      volume.replace(directory.resolve(FILE_NAME), UTF_8.encode(text.toString()));
    }
  }
}
