package io.barnabas.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that a log directory was copied over an earlier copy. A directory has one empty marker
 * file, which each start renames, so such a copy has several markers. {@link #FILE_NAME} lists the
 * marker's names since a log was last deleted or truncated. Neither file is synced, because they
 * matter only in copies. Blocking.
 */
final class Generations {
  private static final Logger LOG = LoggerFactory.getLogger(Generations.class);
  static final String FILE_NAME = "generations";
  private static final String MARKER_PREFIX = "generation-";
  private static final int MAX_NAMES = 100;

  private final Path directory;
  private List<String> names;
  private List<String> markers;
  private @Nullable UUID runId;
  private long count;

  Generations(Volume volume, Path directory, List<Volume.Entry> entries) throws IOException {
    this.directory = directory;
    List<String> files =
        entries.stream().filter(it -> !it.isFolder()).map(it -> it.name()).toList();
    markers = files.stream().filter(it -> it.startsWith(MARKER_PREFIX)).toList();
    names = read(volume, directory);
  }

  private static List<String> read(Volume volume, Path directory) throws IOException {
    Path file = directory.resolve(FILE_NAME);
    String text = volume.exists(file) ? UTF_8.decode(volume.readFully(file)).toString() : "";
    return text.lines().filter(it -> it.matches(MARKER_PREFIX + "[\\w-]+")).toList();
  }

  /** The latest name in the file; empty if there is none. */
  static String current(Volume volume, Path directory) throws IOException {
    List<String> names = read(volume, directory);
    return names.isEmpty() ? "" : names.getLast();
  }

  /** Whether a broker of a release that keeps generations has run on the directory. */
  boolean haveBegun() {
    return !markers.isEmpty();
  }

  boolean areMixed() {
    return markers.size() > 1;
  }

  /** Whether a log was deleted or truncated between copy passes, or a broker ran on the copy. */
  boolean haveDiverged() {
    return areMixed() && !names.isEmpty() && !names.containsAll(markers);
  }

  /** Durably deletes all markers but one. */
  void unmix(Volume volume) throws IOException {
    if (areMixed()) {
      for (String marker : markers.subList(1, markers.size())) {
        volume.delete(directory.resolve(marker));
      }
      volume.syncDirectory(directory);
      markers = markers.subList(0, 1);
    }
  }

  /** Begins a run's first generation. */
  void begin(Volume volume, UUID id) {
    runId = id;
    advance(volume, Math.min(names.size(), MAX_NAMES - 1));
  }

  /**
   * Starts a generation and forgets the earlier ones, whose files could now be mistaken for current
   * records.
   */
  void diverge(Volume volume) {
    if (runId != null) {
      advance(volume, 0);
    }
  }

  private void advance(Volume volume, int kept) {
    try {
      rename(volume, MARKER_PREFIX + runId + "-" + count++, kept);
    } catch (IOException e) {
      LOG.warn("Can't update the generation marker in {}: {}", directory, e.toString());
    }
  }

  private void rename(Volume volume, String name, int kept) throws IOException {
    names = new ArrayList<>(names.subList(names.size() - kept, names.size()));
    names.add(name);
    try (VolumeFile file = volume.open(directory.resolve(FILE_NAME), OpenMode.TRUNCATE)) {
      file.write(0, UTF_8.encode(String.join("\n", names) + "\n"));
    }

    if (markers.isEmpty()) {
      markers = List.of(name); // set first, so that a failure cannot lead to two markers
      volume.open(directory.resolve(name), OpenMode.WRITE).close();
    } else {
      volume.move(directory.resolve(markers.getFirst()), directory.resolve(name));
      markers = List.of(name);
    }
  }
}
