package io.barnabas.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Disk;
import io.barnabas.environment.DiskMeter;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CappedVolumeTest {
  private static final Path DATA = Path.of("/data");
  private static final int MB = 1 << 20;
  private static final Offset<Double> ALLOWANCE = Offset.offset(0.15);

  private final SimulatedWorld world = new SimulatedWorld(1, new Delays(0, 0, 0, 0, 0));
  private final SimulatedVolume volume = world.newVolume(DATA);
  private final Disk disk = world.start(volume, 1).shards().getFirst().disk();

  private interface Use {
    void of(VolumeFile file) throws IOException;
  }

  @BeforeEach
  void cap() {
    volume.cap(new DiskCaps(MB, 100, 1_000_000));
  }

  private double secondsOf(String name, Use use) {
    long startNs = world.nowNs();
    var done =
        disk.lane(name.hashCode())
            .submit(
                it -> {
                  try (VolumeFile file = it.open(DATA.resolve(name), Volume.OpenMode.WRITE)) {
                    use.of(file);
                    return true;
                  }
                })
            .toCompletableFuture();
    world.runUntil(done::isDone, 60_000_000_000L);
    assertThat(done).isCompleted();
    return (world.nowNs() - startNs) / 1e9;
  }

  private static Use syncs(int count, int sizeBytes) {
    return file -> {
      for (long i = 0; i < count; i++) {
        file.write(i * sizeBytes, ByteBuffer.allocate(sizeBytes));
        file.sync();
      }
    };
  }

  @Test
  void largeWritesMeetTheCapOnBytesWhichMayChange() {
    assertThat(secondsOf("a", syncs(4, MB))).isCloseTo(4, ALLOWANCE);
    volume.cap(new DiskCaps(2 * MB, 100, 1_000_000));
    assertThat(secondsOf("b", syncs(4, MB))).isCloseTo(2, ALLOWANCE);
  }

  @Test
  void aSmallAppendTakesTwoRequestsAndAnOverwriteOne() {
    assertThat(secondsOf("a", syncs(100, 10))).isCloseTo(2, ALLOWANCE);
    assertThat(secondsOf("a", syncs(100, 10))).isCloseTo(1, ALLOWANCE);
  }

  @Test
  void anAppendThatStartsWithinABlockAndLeavesItTakesOneMoreRequest() {
    secondsOf("a", syncs(10, Volume.BLOCK_BYTES));
    assertThat(volume.device().requests()).isEqualTo(20);

    secondsOf("b", syncs(10, Volume.BLOCK_BYTES + 1));
    assertThat(volume.device().requests()).isEqualTo(20 + 29);
  }

  @Test
  void oneCommitOfTheFileSystemCoversAllFilesThatWereWrittenBack() {
    for (String name : List.of("a", "b", "c")) {
      secondsOf(
          name,
          file -> {
            file.write(0, ByteBuffer.allocate(10));
            file.cache().writeBack(0, 10, DiskMeter.NONE);
          });
    }
    List.of("a", "b", "c").forEach(name -> secondsOf(name, VolumeFile::sync));

    assertThat(volume.device().requests()).isEqualTo(3 + 1);
  }

  @Test
  void aStallDelaysRequests() {
    volume.device().stall(2_000_000_000);

    assertThat(secondsOf("a", syncs(1, 10))).isCloseTo(2, ALLOWANCE);
  }

  @Test
  void readsDoNotCountAsWrittenBytes() {
    secondsOf("a", syncs(1, MB));
    volume.evictPages(true);
    secondsOf("a", file -> file.load(0, MB));

    assertThat(volume.device().writtenBytes()).isEqualTo(MB + Volume.BLOCK_BYTES);
    assertThat(volume.device().requests()).isEqualTo(4 + 1 + 4);
  }

  @Test
  void writeBackDelaysTheSyncOfAnotherFile() {
    assertThat(secondsOf("a", file -> file.write(0, ByteBuffer.allocate(3 * MB)))).isZero();
    assertThat(secondsOf("a", file -> file.cache().startWriteBack(0, 3 * MB))).isZero();
    assertThat(secondsOf("b", syncs(1, 10))).isCloseTo(3, ALLOWANCE);
    assertThat(secondsOf("a", VolumeFile::sync)).isCloseTo(0, ALLOWANCE);
  }

  @Test
  void onlyEvictedPagesAreReadFromTheDevice() {
    secondsOf("a", syncs(2, MB));
    volume.evictPages(true);
    secondsOf("a", file -> assertThat(file.isInMemory(0, 1)).isFalse());
    assertThat(secondsOf("a", file -> file.load(0, 2 * MB))).isCloseTo(2, ALLOWANCE);
    assertThat(secondsOf("a", file -> file.load(0, 2 * MB))).isZero();
  }
}
