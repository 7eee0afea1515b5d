package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MountTableTest {
  @TempDir private Path root;

  private String entry() throws IOException {
    return "UUID=1\t" + root.toRealPath() + "/a\\040disk/ ext4 nofail 0 2\n";
  }

  private void start(String wanted, String mounted, String folder) throws IOException {
    new MountTable(
            Files.writeString(root.resolve("fstab"), wanted),
            Files.writeString(root.resolve("mounts"), mounted))
        .requireDisks(List.of(root.resolve(folder)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a disk", "a disk/kafka/logs", "link/logs"})
  void anEmptyNodeWaitsForItsDisk(String folder) throws IOException {
    Files.createSymbolicLink(root.resolve("link"), Files.createDirectory(root.resolve("a disk")));
    assertThatThrownBy(() -> start(entry(), "", folder)).hasMessageContaining("not mounted");
    start(entry(), entry(), folder);
  }

  @Test
  void otherNodesStart() throws IOException {
    start(entry(), "", "a disk2");
    start("#" + entry() + "\nbroken\n/dev/a / ext4\n/dev/b none swap\n", "", "a disk");
    new MountTable(root.resolve("none"), root.resolve("none")).requireDisks(List.of(root));
    Files.createFile(Files.createDirectory(root.resolve("a disk")).resolve("meta.properties"));
    start(entry(), "", "a disk");
  }
}
