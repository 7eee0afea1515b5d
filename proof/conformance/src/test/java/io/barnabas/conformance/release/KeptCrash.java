package io.barnabas.conformance.release;

import static io.barnabas.conformance.release.KeptCluster.outputOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.release.KeptCluster.Mode;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * A crashed single node with records that only a compacted journal file has, and a copy of that
 * node after {@code barnabas rollback}, since 0.7.0. These are nodes of their own, because an
 * offline partition would leave a gap in the backup.
 */
final class KeptCrash {
  static final String CRASHED = "crashed";
  static final String ROLLED_BACK = "rolled-back";

  private static final TopicPartition STUCK = new TopicPartition("stuck", 0);
  private static final List<String> VALUES = List.of("only in the journal", "and so is this");
  private static final TopicPartition BUSY = new TopicPartition("busy", 0);

  /** Fills ten journal files, which is beyond the journal's bound. */
  private static final List<String> FILLER = Collections.nCopies(50, " ".repeat(200_000));

  private static final int VERSION_POSITION = 8;
  private static final short COMPACTED_VERSION = 2;

  private final Path folder;

  KeptCrash(Path folder) {
    this.folder = folder;
  }

  void write(Make release) throws Exception {
    try (KeptCluster node = node(CRASHED)) {
      node.start(release);
      node.createUser();
      node.createTopic(BUSY.topic());
      node.createTopic(STUCK.topic());
      node.send(STUCK.topic(), VALUES);
    }
    // A link to itself keeps even root from opening the log.
    Path segment = data(CRASHED).resolve(STUCK.toString(), "00000000000000000000.log");
    Files.delete(segment);
    Files.createSymbolicLink(segment, segment.getFileName());
    try (KeptCluster node = node(CRASHED)) {
      node.start(release);
      node.send(BUSY.topic(), FILLER);
      Eventually.holds(
          () ->
              !Files.exists(data(CRASHED).resolve("1.journal"))
                  && journalFiles().stream().anyMatch(KeptCrash::isCompacted),
          this::journalFiles);
    }
    // The segment was never synced, so a power cut may leave it empty.
    Files.delete(segment);
    Files.createFile(segment);
    checkCrashedFiles();

    String copy = folder.resolve(ROLLED_BACK).toString();
    outputOf(Command.run("", List.of("cp", "-a", folder.resolve(CRASHED).toString(), copy)));
    try (KeptCluster node = node(ROLLED_BACK)) {
      node.useToolsOf(release);
      rollBack(node);
    }
    checkRolledBackFiles(ROLLED_BACK);
  }

  /** A start replays the compacted file, and a clean shutdown then lifts the barriers. */
  void recoverAndCheck() throws Exception {
    checkCrashedFiles();
    writeOnAndCheck(CRASHED);
    new KeptBarriers(data(CRASHED)).assertLifted();
  }

  /** The offline recovery of {@code barnabas rollback} replays the compacted file too. */
  void rollBackAndCheck() throws IOException {
    checkCrashedFiles();
    try (KeptCluster node = node(CRASHED)) {
      rollBack(node);
    }
    checkRolledBackFiles(CRASHED);
  }

  /** A node that the release has prepared for Kafka is taken over again. */
  void takeOverAndCheck() throws Exception {
    checkRolledBackFiles(ROLLED_BACK);
    writeOnAndCheck(ROLLED_BACK);
  }

  private void writeOnAndCheck(String name) throws Exception {
    try (KeptCluster node = node(name)) {
      node.start(Make.barnabas());
      node.send(STUCK.topic(), List.of("new"));
      node.send(BUSY.topic(), List.of("new"));
      assertThat(node.read(STUCK, "read_committed", "new")).isEqualTo(andNew(VALUES));
      assertThat(node.read(BUSY, "read_committed", "new"))
          .map(String::length)
          .isEqualTo(andNew(FILLER).stream().map(String::length).toList());
      node.shutDownCleanly();
    }
  }

  private static List<String> andNew(List<String> values) {
    return Stream.concat(values.stream(), Stream.of("new")).toList();
  }

  private static void rollBack(KeptCluster node) throws IOException {
    assertThat(outputOf(node.barnabas("rollback --config " + node.propertiesFile())))
        .contains("Apache Kafka can start")
        .doesNotContain("Warning");
  }

  private void checkCrashedFiles() throws IOException {
    assertThat(filesWithTheValues(CRASHED)).singleElement().matches(KeptCrash::isCompacted);
    new KeptBarriers(data(CRASHED)).assertRaised();
  }

  private void checkRolledBackFiles(String name) throws IOException {
    assertThat(filesWithTheValues(name))
        .containsExactly(data(name).resolve(STUCK.toString(), "00000000000000000000.log"));
    assertThat(data(name).resolve("__cluster_metadata-0", "quorum-state")).exists();
    new KeptBarriers(data(name)).assertLifted();
  }

  private List<Path> journalFiles() {
    return Stream.of(data(CRASHED).toFile().listFiles((_, name) -> name.endsWith(".journal")))
        .map(File::toPath)
        .toList();
  }

  private static boolean isCompacted(Path file) {
    try (RandomAccessFile journal = new RandomAccessFile(file.toFile(), "r")) {
      journal.seek(VERSION_POSITION);
      return journal.readShort() == COMPACTED_VERSION;
    } catch (IOException deletedOrEmpty) {
      return false;
    }
  }

  private List<Path> filesWithTheValues(String name) throws IOException {
    return KeptFiles.containing(data(name), VALUES.getLast());
  }

  private KeptCluster node(String name) throws IOException {
    return new KeptCluster(
        folder.resolve(name),
        Mode.SINGLE,
        it ->
            it.with("log.journal.files", "2")
                .with("log.journal.bypass.bytes", "" + Integer.MAX_VALUE)
                .with("console.port", "-1")
                .without("schema.registry.port"));
  }

  private Path data(String name) {
    return folder.resolve(name, "node-1", "data");
  }
}
