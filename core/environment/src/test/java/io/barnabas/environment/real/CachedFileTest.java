package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which bytes count as verified, using the real page cache. */
class CachedFileTest {
  private static final int BYTES = 100_000;
  private static final int LAST_PAGE = BYTES & -Volume.BLOCK_BYTES;

  private final Volume volume = new NioVolume();
  @TempDir Path folder;
  private VolumeFile file;

  @BeforeEach
  void write() throws IOException {
    file = volume.open(folder.resolve("segment"), OpenMode.WRITE);
    file.writeVerified(0, ByteBuffer.allocate(BYTES));
    file.sync();
    Assumptions.assumeTrue(file.cache().isVerified(0, BYTES), "no page cache in " + folder);
  }

  @AfterEach
  void close() throws IOException {
    file.close();
  }

  /** Evicts the file from the page cache: GNU dd calls posix_fadvise(2) with these options. */
  private void evict() throws Exception {
    Process dd = new ProcessBuilder("dd", "if=" + file.path(), "iflag=nocache", "count=0").start();
    try (VolumeFile other = volume.open(file.path(), OpenMode.READ)) {
      Assumptions.assumeTrue(
          dd.waitFor() == 0 && !other.isInMemory(LAST_PAGE, 1), "files stay in memory");
    }
  }

  @Test
  void pagesThatAnotherReaderBringsBackAreNotVerified() throws Exception {
    evict();
    try (VolumeFile other = volume.open(file.path(), OpenMode.READ)) {
      other.read(ByteBuffer.allocate(BYTES), 0);
    }
    assertThat(file.cache().isVerified(0, BYTES)).isFalse();
  }

  @Test
  void pagesThatTheScrubBringsBackAreNotVerified() throws Exception {
    evict();
    try (VolumeFile other = volume.open(file.path(), OpenMode.READ)) {
      other.peek(0, 50_000);
    }
    assertThat(file.cache().isVerified(0, 50_000)).isFalse();
  }

  @Test
  void pagesThatAreLoadedForASocketAreNotVerified() throws Exception {
    evict();
    file.load(0, BYTES);
    assertThat(file.cache().isVerified(0, BYTES)).isFalse();
  }

  @Test
  void thePageThatAnAppendBringsBackIsNotVerified() throws Exception {
    evict();
    file.writeVerified(BYTES, ByteBuffer.allocate(BYTES));
    assertThat(file.cache().isVerified(LAST_PAGE, 2 * BYTES)).isFalse();
  }

  @Test
  void aChangeIsNoticedThoughItsModificationTimeIsSetBack() throws Exception {
    FileTime modified = Files.getLastModifiedTime(file.path());
    Object changed = Files.getAttribute(file.path(), "unix:ctime");
    // The clock of file times may tick only every few milliseconds.
    while (changed.equals(Files.getAttribute(file.path(), "unix:ctime"))) {
      Files.write(file.path(), new byte[] {1}, StandardOpenOption.WRITE);
      Files.setLastModifiedTime(file.path(), modified);
    }

    assertThat(file.cache().isVerified(0, BYTES)).isFalse();
  }

  @Test
  void anotherReaderOfCachedPagesLeavesThemVerified() throws IOException {
    try (VolumeFile other = volume.open(file.path(), OpenMode.READ)) {
      other.read(ByteBuffer.allocate(BYTES), 0);
    }
    assertThat(file.cache().isVerified(0, BYTES)).isTrue();
  }

  @Test
  void aReaderThatMissedATruncationDoesNotExtendTheFile() throws IOException {
    file.truncate(1000);
    file.cache().willRead(0, BYTES);
    file.cache().willRead(5000, BYTES);
    assertThat(Files.size(file.path())).isEqualTo(1000);
    assertThat(((NioVolumeFile) file).isInMemoryNow(0, BYTES)).isFalse();
    assertThat(Files.size(file.path())).isEqualTo(1000);
  }

  @Test
  void aSmallAppendLeavesTheRestVerified() throws IOException {
    try (VolumeFile other = volume.open(file.path(), OpenMode.WRITE)) {
      other.writeVerified(BYTES, ByteBuffer.allocate(10));
    }

    assertThat(file.cache().isVerified(0, BYTES + 10)).isTrue();
  }
}
