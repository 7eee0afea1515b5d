package io.barnabas.environment.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DescriptorCacheTest {
  private final NioVolume volume = new NioVolume(4);
  private final List<VolumeFile> opened = new ArrayList<>();
  @TempDir Path folder;

  private VolumeFile create(String name) throws IOException {
    VolumeFile file = volume.open(folder.resolve(name), OpenMode.TRUNCATE);
    file.write(0, UTF_8.encode(name));
    opened.add(file);
    return file;
  }

  private static String content(VolumeFile file) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(100);
    file.read(bytes, 0);
    return UTF_8.decode(bytes.flip()).toString();
  }

  private void evictAll() throws IOException {
    for (int i = 0; i < 8; i++) {
      create("other" + opened.size());
    }
  }

  @AfterEach
  void closeAll() throws IOException {
    for (VolumeFile file : opened) {
      file.close();
    }
  }

  @Test
  void manyOpenFilesShareAFewDescriptors() throws IOException {
    List<FileChannel> channels = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      try (NioVolumeFile.Lease lease = ((NioVolumeFile) create("f" + i)).lease()) {
        channels.add(lease.channel());
      }
    }
    assertThat(channels).filteredOn(FileChannel::isOpen).hasSize(4);
    for (int i = 0; i < 50; i++) {
      opened.get(i).write(0, UTF_8.encode("g"));
      assertThat(content(opened.get(i))).isEqualTo("g" + i);
    }
  }

  @Test
  void anEvictedFileOutlivesRenameReplacementAndDeletion() throws IOException {
    volume.createDirectories(folder.resolve("dir"));
    List<String> names = List.of("dir/moved", "dir-neighbour", "replaced", "replacing", "deleted");
    for (String name : names) {
      create(name);
    }
    evictAll();
    volume.move(folder.resolve("dir"), folder.resolve("elsewhere"));
    volume.move(folder.resolve("replacing"), folder.resolve("replaced"));
    volume.delete(folder.resolve("deleted"));
    Files.writeString(folder.resolve("deleted"), "a successor");
    evictAll();
    for (int i = 0; i < names.size(); i++) {
      assertThat(content(opened.get(i))).isEqualTo(names.get(i));
    }
  }

  @Test
  void aFileThatSomebodyElseDeletedIsNotMadeAnew() throws IOException {
    VolumeFile file = create("lost");
    evictAll();
    Files.delete(file.path());
    assertThatThrownBy(() -> file.write(4, UTF_8.encode("more")))
        .isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void readersKeepTheirVersionWhileTheNameIsReplaced() throws IOException {
    NioVolume tight = new NioVolume(1);
    Path name = Files.writeString(folder.resolve("name"), "first");
    FutureTask<Void> replacing =
        new FutureTask<>(
            () -> {
              for (int i = 0; i < 500; i++) {
                tight.move(Files.writeString(folder.resolve("next"), "version " + i), name);
              }
              return null;
            });
    Thread.ofPlatform().start(replacing);
    while (!replacing.isDone()) {
      try (VolumeFile file = tight.open(name, OpenMode.READ)) {
        String before = content(file);
        tight.readFully(name);
        assertThat(content(file)).isEqualTo(before);
      }
    }
    assertThat(replacing.state()).isEqualTo(Future.State.SUCCESS);
  }

  @Test
  void slowSocketsGetHalfOfTheDescriptors() throws IOException {
    evictAll();
    assertThat(opened.stream().flatMap(file -> ((NioVolumeFile) file).longLease().stream()))
        .hasSize(2);
  }

  @Test
  void aLackOfDescriptorsIsWaitedOutButADiskErrorIsNot() {
    Iterator<String> reasons =
        List.of("Too many open files", "Too many open files in system", "Input/output error")
            .iterator();
    assertThatThrownBy(
            () ->
                new DescriptorCache(4)
                    .patiently(
                        () -> {
                          throw new FileSystemException("file", null, reasons.next());
                        }))
        .hasMessageContaining("Input/output error");
  }
}
