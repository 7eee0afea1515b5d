package io.barnabas.environment.real;

import static io.barnabas.environment.real.PacedDeletion.STEP_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PacedDeletionTest {
  private static final long SIZE = 2 * STEP_BYTES + 100;

  private final List<Runnable> work = new ArrayList<>();
  private final List<Long> sizesBeforeSteps = new ArrayList<>();
  private final PacedDeletion deletion =
      new PacedDeletion(_ -> true, this::hasRoom, () -> work::add);
  private int stepsWithRoom = Integer.MAX_VALUE;
  @TempDir private Path root;

  @BeforeEach
  void needsLinuxWithSmallPages() {
    assumeTrue(HeldFile.pageBytes() == 4096);
  }

  @Test
  void theNameGoesAtOnceAndTheBlocksInAlignedSteps() throws IOException {
    assertThat(deletion.delete(segment())).isTrue();
    assertThat(root).isEmptyDirectory();
    assertThat(heldFiles()).isOne();

    work.forEach(Runnable::run);

    assertThat(sizesBeforeSteps).containsExactly(SIZE, 2 * STEP_BYTES, STEP_BYTES);
    assertThat(heldFiles()).isZero();
  }

  @Test
  void aReaderKeepsAllBytes() throws IOException {
    Path file = segment();
    try (FileChannel reader = FileChannel.open(file)) {
      deletion.delete(file);
      work.forEach(Runnable::run);

      assertThat(reader.size()).isEqualTo(SIZE);
    }
    assertThat(heldFiles()).isZero();
  }

  @Test
  void linkedFilesKeepAllBytes() throws IOException {
    Path file = segment();
    Path backup = Files.createLink(root.resolve("backup"), file);

    deletion.delete(file);
    deletion.delete(Files.createSymbolicLink(root.resolve("link"), backup));
    work.forEach(Runnable::run);

    assertThat(backup).hasSize(SIZE);
  }

  @Test
  void aFullDiskGetsItsSpaceAtOnce() throws IOException {
    stepsWithRoom = 0;

    assertThat(deletion.delete(segment())).isTrue();
    assertThat(heldFiles()).isZero();
  }

  @Test
  void aDiskThatFillsMeanwhileGetsTheRestAtOnce() throws IOException {
    stepsWithRoom = 1;
    deletion.delete(segment());
    deletion.delete(segment());

    work.forEach(Runnable::run);

    assertThat(sizesBeforeSteps).containsExactly(SIZE);
    assertThat(heldFiles()).isZero();
  }

  @Test
  void descriptorsAreBoundedAndGivenBack() throws IOException {
    for (int round = 0; round < 2; round++) {
      stepsWithRoom = 1;
      for (int i = 0; i <= PacedDeletion.MAX_FILES; i++) {
        deletion.delete(segment());
      }
      assertThat(heldFiles()).isEqualTo(PacedDeletion.MAX_FILES);
      stepsWithRoom = 0;
      work.forEach(Runnable::run);
      work.clear();
    }
  }

  @Test
  void discardIsReadFromTheMountOfTheDevice() throws IOException {
    Path mounts =
        Files.write(
            root.resolve("mountinfo"),
            List.of(
                "20 1 254:0 / / rw - ext4 /dev/vda rw,discard,resuid=1",
                "21 1 254:16 / /discard rw - ext4 /dev/vdb rw,nodiscard"));

    assertThat(PacedDeletion.isMountedWithDiscard(mounts, 0xfe00)).isTrue();
    assertThat(PacedDeletion.isMountedWithDiscard(mounts, 0xfe10)).isFalse();
    assertThat(PacedDeletion.isMountedWithDiscard(root.resolve("none"), 0xfe00)).isFalse();
  }

  private boolean hasRoom(Path file) {
    boolean hasRoom = sizesBeforeSteps.size() < stepsWithRoom;
    if (hasRoom && !file.startsWith(root)) {
      sizesBeforeSteps.add(file.toFile().length());
    }
    return hasRoom;
  }

  private Path segment() throws IOException {
    Path path = root.resolve("0.log.deleted");
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(SIZE);
    }
    return path;
  }

  private long heldFiles() throws IOException {
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      return descriptors.filter(this::leadsIntoRoot).count();
    }
  }

  private boolean leadsIntoRoot(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).startsWith(root.toRealPath());
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }
}
