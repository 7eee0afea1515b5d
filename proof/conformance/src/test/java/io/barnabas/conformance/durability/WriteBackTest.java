package io.barnabas.conformance.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.environment.DiskMeter;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compaction and flushes rely on write-back, so that their last sync has little left to write. */
class WriteBackTest {
  private static final int SIZE_BYTES = 1 << 20;

  @TempDir Path folder;

  /** On overlayfs, as on ZFS, {@code sync_file_range} succeeds and does nothing. */
  @Test
  void writeBackReachesTheDeviceOnXfsAndOnOverlayfs() throws IOException {
    PowerCuts.assumePossible(folder.resolve("probe"));
    try (XfsDisk disk = XfsDisk.mountedUnder(folder)) {
      assertWrittenBack(disk.folder(), disk.folder());

      Path lower = Files.createDirectory(disk.folder().resolve("lower"));
      Path upper = Files.createDirectory(disk.folder().resolve("upper"));
      Path work = Files.createDirectory(disk.folder().resolve("work"));
      Path merged = Files.createDirectory(folder.resolve("merged"));
      String layers = "lowerdir=%s,upperdir=%s,workdir=%s".formatted(lower, upper, work);
      run("mount", "-t", "overlay", "-o", layers, "overlay", merged.toString());
      try {
        assertWrittenBack(merged, upper);
      } finally {
        XfsDisk.unmount(merged);
      }
    }
  }

  /** XFS shows a range as "delalloc" until its write-back starts. */
  private static void assertWrittenBack(Path writtenIn, Path storedIn) throws IOException {
    String stored = storedIn.resolve("segment").toString();
    try (VolumeFile file = new NioVolume().open(writtenIn.resolve("segment"), OpenMode.WRITE)) {
      file.write(0, ByteBuffer.allocate(SIZE_BYTES));
      assertThat(run("filefrag", "-v", stored)).contains("delalloc");

      file.cache().writeBack(0, SIZE_BYTES, DiskMeter.NONE);

      assertThat(run("filefrag", "-v", stored)).doesNotContain("delalloc");
    }
  }

  private static String run(String... command) throws IOException {
    Command ended = Command.run("", List.of(command));
    assertThat(ended.exitCode()).as(ended.errors()).isZero();
    return ended.output();
  }
}
