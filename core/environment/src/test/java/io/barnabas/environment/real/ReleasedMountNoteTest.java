package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pins the file in which 0.6.0 notes the folders that it has used on a scratch disk. */
class ReleasedMountNoteTest {
  @Test
  void theNoteIsInTheHomeOfTheUser() {
    assertThat(MountTable.OF_MACHINE.used().files())
        .contains(
            Path.of(
                System.getenv().getOrDefault("HOME", System.getProperty("user.home")),
                ".barnabas-disks"));
  }

  @Test
  void eachLineNamesAFolderWhoseDiskIsExpected(@TempDir Path root) throws IOException {
    var table =
        new MountTable(
            Files.writeString(root.resolve("fstab"), "/dev/xvdb /mnt auto nofail 0 2\n"),
            Files.writeString(root.resolve("mounts"), "/dev/a / ext4\n"),
            root.resolve("dev"),
            new UsedFolders(
                List.of(Files.writeString(root.resolve("note"), "/mnt/a\n/mnt/b c\n"))));

    assertThat(table.above(Path.of("/mnt/b c"))).contains(new Mount(Path.of("/mnt"), false));
    assertThat(table.above(Path.of("/mnt/b"))).contains(new Mount(Path.of("/"), true));
  }
}
