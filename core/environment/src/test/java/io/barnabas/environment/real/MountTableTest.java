package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MountTableTest {
  private static final Path ON_SCRATCH = Path.of("/mnt/kafka");
  private static final Mount AWAITED = new Mount(Path.of("/mnt"), false);

  @TempDir private Path root;

  private String entry() throws IOException {
    return "UUID=1\t" + root.toRealPath() + "/a\\040disk/ ext4 nofail 0 2\n";
  }

  private MountTable table(String wanted, String mounted, Path... notes) throws IOException {
    return new MountTable(
        Files.writeString(root.resolve("fstab"), wanted),
        Files.writeString(root.resolve("mounts"), mounted + "/dev/a / ext4\n"),
        root.resolve("dev"),
        new UsedFolders(List.of(notes)));
  }

  private Optional<Mount> above(String wanted, String mounted, String folder) throws IOException {
    return table(wanted, mounted).above(root.resolve(folder));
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

  /** Cloud images leave an entry for {@code /mnt}, whether or not the machine has that disk. */
  @Test
  void aDiskOfItsOwnNeedsNoneAboveIt() throws IOException {
    Path point = Files.createDirectories(root.resolve("a disk/data")).toRealPath();
    String inner = " " + root.toRealPath() + "/a\\040disk/data xfs\n";
    assertThat(above(entry(), "/dev/b" + inner, "a disk/data/logs"))
        .contains(new Mount(point, true));
    assertThat(above(entry(), "/dev/a" + inner, "a disk/data/logs"))
        .as("a service's sandbox binds the bare folder")
        .contains(new Mount(root.toRealPath().resolve("a disk"), false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/dev/xvdb /mnt auto defaults,nofail,comment=cloudconfig 0 2",
        "/dev/sdb1 /mnt auto defaults,nobootwait 0 2",
        "/dev/vdb\t/mnt/\tauto\tdefaults,x-systemd.requires=cloud-init.service",
        "/dev/disk/cloud/azure_resource-part1 /mnt auto x-systemd.after=cloud-init-network.service",
        "UUID=0a1b /mnt ext4 nofail,x-systemd.device-timeout=5s 0 2",
        "LABEL=ephemeral0 /mnt auto noauto 0 0",
        "PARTUUID=0a1b-01 /mnt auto x-systemd.automount 0 0"
      })
  void aScratchDiskThatTheMachineLacksIsExpectedOnlyOnceItWasUsed(String line) throws IOException {
    Path note = root.resolve("note");
    MountTable absent = table(line, "", note);
    assertThat(absent.noteUse(ON_SCRATCH, ":9092")).isEmpty();
    assertThat(absent.above(ON_SCRATCH)).contains(new Mount(Path.of("/"), true));
    assertThat(absent.warning(ON_SCRATCH).orElseThrow()).contains("no such disk", "/mnt/kafka");

    MountTable present = table(line, "/dev/b /mnt ext4\n", root.resolve("no/note"), note);
    assertThat(present.warning(ON_SCRATCH)).isEmpty();
    assertThat(present.noteUse(ON_SCRATCH, ":9092")).isEmpty();
    assertThat(present.noteUse(ON_SCRATCH, ":9092")).isEmpty();
    assertThat(note).hasContent("/mnt/kafka\t/mnt\t:9092");

    MountTable detached = table(line, "", note);
    assertThat(detached.above(ON_SCRATCH)).contains(AWAITED);
    assertThat(detached.warning(ON_SCRATCH)).isEmpty();
    assertThat(detached.above(Path.of("/mnt/other"))).contains(new Mount(Path.of("/"), true));
  }

  @ParameterizedTest
  @CsvSource({
    "/dev/xvdb, xvdb",
    "UUID=0a1b, disk/by-uuid/0a1b",
    "LABEL=\"my\\040disk\", disk/by-label/my\\x20disk",
    "PARTLABEL=a/b, disk/by-partlabel/a\\x2fb"
  })
  void aScratchDiskThatTheMachineHasIsExpected(String device, String file) throws IOException {
    Files.createDirectories(root.resolve("dev").resolve(file));
    assertThat(above(device + " /mnt auto nofail,noauto\n", "", "/mnt/kafka")).contains(AWAITED);
  }

  @Test
  void anAbsentDiskIsExpectedIfAnOperatorMustHaveListedIt() throws IOException {
    assertThat(above("LABEL=data /mnt ext4 defaults 0 2\n", "", "/mnt/kafka")).contains(AWAITED);
    assertThat(above("nas:/kafka /mnt nfs nofail 0 0\n", "", "/mnt/kafka")).contains(AWAITED);
    assertThat(above("/dev/absent /mnt/kafka auto nofail,comment=cloudconfig\n", "", "/mnt/kafka"))
        .contains(new Mount(ON_SCRATCH, false));
  }

  @Test
  void aDiskThatNoTableListsIsExpectedUntilTheFolderIsUsedWithoutIt() throws IOException {
    Path note = root.resolve("note");
    String sandbox = "/dev/b /mnt/kafka ext4\n";
    assertThat(table("", "/dev/b /mnt ext4\n" + sandbox, note).noteUse(ON_SCRATCH, ":1")).isEmpty();

    assertThat(table("", "", note).above(ON_SCRATCH)).contains(AWAITED);
    assertThat(table("", "/dev/c /mnt xfs\n", note).above(ON_SCRATCH))
        .contains(new Mount(Path.of("/mnt"), true));

    assertThat(table("", "/dev/a /mnt/kafka ext4\n", note).noteUse(ON_SCRATCH, ":1")).isEmpty();
    assertThat(table("", "", note).above(ON_SCRATCH)).contains(new Mount(Path.of("/"), true));
  }

  @Test
  void aScratchDiskThatCannotBeNotedElsewhereIsWarnedOf() throws IOException {
    String mounted = "/dev/b /mnt ext4\n";
    assertThat(
            table("/dev/b /mnt auto nofail\n", mounted, Path.of("/mnt/absent/note"))
                .noteUse(ON_SCRATCH, ":9092")
                .orElseThrow())
        .contains("can write none");
  }

  @Test
  void aLinkToAnotherDiskNeedsNoneAboveIt() throws IOException {
    Path other = Files.createDirectory(root.resolve("other")).toRealPath();
    Files.createSymbolicLink(Files.createDirectory(root.resolve("a disk")).resolve("link"), other);
    assertThat(above(entry(), "/dev/b " + other + " xfs\n", "a disk/link/logs"))
        .contains(new Mount(other, true));
  }

  @Test
  void otherFoldersAreNot() throws IOException {
    Mount top = new Mount(Path.of("/"), true);
    String noise = "#" + entry() + "\nbroken\n/dev/a / ext4\n/dev/b none swap\n";
    assertThat(above(entry(), "", "a disk2")).contains(top);
    assertThat(above(noise, "", "a disk")).contains(top);
    Path none = root.resolve("none");
    assertThat(
            new MountTable(none, root.resolve("mounts"), none, new UsedFolders(List.of()))
                .above(root))
        .contains(top);
    assertThat(new MountTable(none, none, none, new UsedFolders(List.of())).above(root)).isEmpty();
  }
}
