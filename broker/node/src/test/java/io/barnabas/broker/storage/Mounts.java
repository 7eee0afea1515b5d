package io.barnabas.broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.environment.Volume;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Simulates an operator's actions on a machine's disks. */
record Mounts(Volume volume) {
  static final Path A = SimulatedBroker.LOG_DIR;
  static final Path B = SimulatedBroker.ROOT.resolve("b");
  static final Path C = SimulatedBroker.ROOT.resolve("c");
  static final String BOTH = A + "," + B;

  void unmount(Path path) throws IOException {
    volume.move(path, Path.of(path + ".away"));
    volume.createDirectoriesDurably(path);
  }

  void mount(Path path) throws IOException {
    volume.deleteRecursively(path);
    volume.move(Path.of(path + ".away"), path);
    volume.syncDirectory(SimulatedBroker.ROOT);
  }

  /** Formats a directory like Kafka's storage tool, which accepts any empty folder. */
  void format(Path path, Path like) throws IOException {
    MetaProperties other = MetaProperties.read(volume, like).orElseThrow();
    volume.replace(
        path.resolve(MetaProperties.FILE_NAME),
        new MetaProperties(other.clusterId(), other.nodeId(), Optional.of(new Uuid(7, 7)))
            .encode());
  }

  /** Copies like {@code cp -r from/* to}: without hidden files, and with new modification times. */
  void copy(Path from, Path to) throws IOException {
    volume.createDirectoriesDurably(to);
    for (Volume.Entry entry : volume.list(from)) {
      if (entry.isFolder()) {
        copy(from.resolve(entry.name()), to.resolve(entry.name()));
      } else if (!entry.name().startsWith(".")) {
        volume.replace(to.resolve(entry.name()), volume.readFully(from.resolve(entry.name())));
      }
    }
  }

  /** Deletes like {@code rm -r path/*}, which leaves hidden files. */
  void empty(Path path) throws IOException {
    for (Volume.Entry entry : volume.list(path)) {
      if (entry.isFolder()) {
        volume.deleteRecursively(path.resolve(entry.name()));
      } else if (!entry.name().startsWith(".")) {
        volume.delete(path.resolve(entry.name()));
      }
    }
    volume.syncDirectory(path);
  }

  /** Deletes the {@code log-directories} files, which Kafka and 0.3.0 do not write. */
  void dropRosters() throws IOException {
    for (Path path : List.of(A, B, C)) {
      volume.delete(path.resolve("log-directories"));
    }
  }

  String roster(Path path) throws IOException {
    return UTF_8.decode(volume.readFully(path.resolve("log-directories"))).toString();
  }

  void editRoster(Path path, UnaryOperator<String> edit) throws IOException {
    volume.replace(path.resolve("log-directories"), UTF_8.encode(edit.apply(roster(path))));
  }

  void giveUp(Path path, Path metadataDir, Path... logDirs) throws IOException {
    DirectorySurvey survey =
        DirectorySurvey.read(
            volume, DirectorySurvey.ANY_NODE, List.of(logDirs), Optional.of(metadataDir));
    assertThat(survey.giveUp(volume, path)).isTrue();
  }
}
