package io.barnabas.log.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.segment.FileCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListedFolderTest {
  private final Volume disk = new NioVolume();
  private final Random random = new Random(1);

  @Test
  void itShowsWhatTheDiskHasAfterAnyChange(@TempDir Path folder) throws IOException {
    List<Path> files =
        List.of(folder.resolve("0.log"), folder.resolve("1.log"), folder.resolve("1.index"));
    for (int opening = 0; opening < 100; opening++) {
      try (ListedFolder listed = new ListedFolder(disk, folder)) {
        if (random.nextBoolean()) {
          listed.expectWrite();
        }
        for (int step = 0; step < 5; step++) {
          change(listed, files.get(random.nextInt(3)), files.get(random.nextInt(3)));
          assertThat(listed.list(folder)).isEqualTo(disk.list(folder));
          for (Path file : files) {
            assertThat(listed.exists(file)).isEqualTo(disk.exists(file));
            if (disk.exists(file)) {
              assertThat(listed.readFully(file)).isEqualTo(disk.readFully(file));
            }
          }
        }
      }
    }
  }

  private void change(Volume volume, Path file, Path other) throws IOException {
    int kind = random.nextInt(12);
    if (kind == 0) {
      volume.delete(file);
    } else if (kind == 1 && disk.exists(file)) {
      volume.move(file, other);
    } else {
      byte[] bytes = new byte[random.nextInt(3_000)];
      random.nextBytes(bytes);
      try (VolumeFile opened = volume.open(file, kind == 2 ? OpenMode.TRUNCATE : OpenMode.WRITE)) {
        long position = random.nextLong(opened.size() + 1);
        if (kind < 6) {
          opened.truncate(position);
        } else if (kind == 6) {
          FileCopy.copy(opened, 0, opened.size(), opened, 0);
        } else {
          opened.write(position, ByteBuffer.wrap(bytes));
        }
      }
    }
  }
}
