package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MountTableTest {
  @TempDir private Path root;

  private String entry() throws IOException {
    return "UUID=1\t" + root.toRealPath() + "/a\\040disk/ ext4 nofail 0 2\n";
  }

  private Optional<Mount> above(String wanted, String mounted, String folder) throws IOException {
    return new MountTable(
            Files.writeString(root.resolve("fstab"), wanted),
            Files.writeString(root.resolve("mounts"), mounted + "/dev/a / ext4\n"))
        .above(root.resolve(folder));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a disk", "a disk/kafka/logs", "link/logs"})
  void aFolderIsUnderItsMountPointWhetherMountedOrNot(String folder) throws IOException {
    Path point = Files.createDirectory(root.resolve("a disk")).toRealPath();
    Files.createSymbolicLink(root.resolve("link"), point);
    assertThat(above(entry(), "", folder)).contains(new Mount(point, false));
    assertThat(above(entry(), entry(), folder)).contains(new Mount(point, true));
    assertThat(above("", entry(), folder)).contains(new Mount(point, true));
  }

  @Test
  void otherFoldersAreNot() throws IOException {
    Mount top = new Mount(Path.of("/"), true);
    String noise = "#" + entry() + "\nbroken\n/dev/a / ext4\n/dev/b none swap\n";
    assertThat(above(entry(), "", "a disk2")).contains(top);
    assertThat(above(noise, "", "a disk")).contains(top);
    assertThat(new MountTable(root.resolve("none"), root.resolve("mounts")).above(root))
        .contains(top);
    assertThat(new MountTable(root.resolve("none"), root.resolve("none")).above(root)).isEmpty();
  }
}
