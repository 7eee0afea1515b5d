package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An archive is all that a machine needs, and where something is wrong one line says what. */
class ArchiveTest {
  /** The JVM ends at once where it can't use the cache that the archive brings along. */
  private static final String NOTHING_IS_PREPARED_HERE = "KAFKA_OPTS=-XX:AOTMode=on";

  /** The status of a JVM that was told to end by SIGTERM. */
  private static final int ENDED_IN_ORDER = 143;

  private static List<Path> made = List.of();

  @TempDir Path temporary;
  private final String server = "localhost:" + Ports.free();
  private Path folder = Path.of("");

  @BeforeAll
  static void make() throws IOException, InterruptedException {
    made = Archive.made();
  }

  @BeforeEach
  void anEmptyFolderForAll() throws IOException {
    var forAll = PosixFilePermissions.fromString("rwxr-xr-x");
    Files.setPosixFilePermissions(temporary, forAll);
    folder = Files.createDirectory(temporary.resolve("an empty folder"));
  }

  @Test
  void aMessageIsSentAndReadWithWhatIsInside() throws IOException, InterruptedException {
    Archive archive = Archive.unpack(made.getFirst(), folder).with(NOTHING_IS_PREPARED_HERE);
    Process broker = startBroker(archive);
    try {
      assertThat(tool(archive, "", "kafka-topics.sh", "--create", "--topic", "greetings"))
          .isEqualTo("Created topic greetings.\n");
      tool(archive, "hello, castle\n", "kafka-console-producer.sh", "--topic", "greetings");

      Path kafkaHome = Files.createSymbolicLink(temporary.resolve("kafka"), archive.home());
      assertThat(
              tool(
                  archive.at(kafkaHome),
                  "",
                  "kafka-console-consumer.sh",
                  "--topic",
                  "greetings",
                  "--from-beginning",
                  "--max-messages",
                  "1"))
          .isEqualTo("hello, castle\n");
      assertThat(archive.home().resolve("data/greetings-0")).isDirectory();

      assertThat(archive.run("", "kafka-server-stop.sh").exitCode()).isZero();
      assertThat(broker.waitFor()).isEqualTo(ENDED_IN_ORDER);
    } finally {
      broker.destroyForcibly();
    }
  }

  private Process startBroker(Archive archive, String... overrides) throws IOException {
    Process broker = archive.start("kafka-server-start.sh", withListener(overrides));
    String firstLine = String.valueOf(broker.inputReader().readLine());
    if (!firstLine.startsWith("Barnabas is ready at ")) {
      broker.destroyForcibly();
      throw new AssertionError("The broker did not start: " + firstLine);
    }
    return broker;
  }

  private String[] withListener(String... overrides) {
    String[] all = Arrays.copyOf(overrides, overrides.length + 2);
    all[overrides.length] = "--override";
    all[overrides.length + 1] = "listeners=PLAINTEXT://" + server;
    return all;
  }

  private String tool(Archive archive, String input, String script, String... arguments)
      throws IOException {
    String[] all = Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--bootstrap-server";
    all[arguments.length + 1] = server;
    Command result = archive.run(input, script, all);
    assertThat(result.exitCode()).as(result.errors()).isZero();
    return result.output();
  }

  @Test
  void whoMayNotWriteToTheProgramsFolderPutsDataElsewhere()
      throws IOException, InterruptedException {
    Archive archive = Archive.unpack(made.getFirst(), folder).asNobody();
    Command.run("", List.of("chmod", "-R", "a-w", archive.home().toString()));

    assertRefused(archive.run("", "kafka-server-start.sh"), "may not write to", "set log.dirs");
    assertRefused(archive.run("", "kafka-server-start.sh", "-daemon"), "Set LOG_DIR");

    Path data = Files.createDirectory(temporary.resolve("data"));
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxrwx"));
    Process broker = startBroker(archive, "--override", "log.dirs=" + data);
    broker.destroy();
    assertThat(broker.waitFor()).isEqualTo(ENDED_IN_ORDER);
    assertThat(archive.home().resolve("data")).doesNotExist();
    assertThat(archive.home().resolve("logs")).doesNotExist();
  }

  @Test
  void aDataFolderIsNotSharedWithAnotherInstallationOrUser()
      throws IOException, InterruptedException {
    Archive archive = Archive.unpack(made.getFirst(), folder);
    Path data = temporary.resolve("data");
    String[] onSameData = {"--override", "log.dirs=" + data, "--override", "port=" + Ports.free()};
    Process first = startBroker(Archive.checkout(), "--override", "log.dirs=" + data);
    try {
      assertRefused(
          archive.run("", "kafka-server-start.sh", onSameData), data.toString(), "log.dirs");
    } finally {
      first.destroyForcibly().waitFor();
    }

    Command.run("", List.of("chmod", "-R", "a-w", data.toString()));
    assertRefused(
        archive.asNobody().run("", "kafka-server-start.sh", onSameData),
        "may not write to",
        "chown -R");
  }

  @Test
  void anArchiveThatWasCutShortSaysSo() throws IOException {
    byte[] whole = Files.readAllBytes(made.getFirst());
    Path part = temporary.resolve("part.tgz");
    Files.write(part, Arrays.copyOf(whole, whole.length - 100));
    assertRefused(Archive.unpack(part, folder).run("", "kafka-server-start.sh"), "Unpack it again");
  }

  /** Its classes are in the cache too, and today's JVM would take them from there. */
  @Test
  void aJarThatSomebodyHasReplacedCounts() throws IOException {
    Archive archive = Archive.unpack(made.getFirst(), folder);
    Path jar = archive.home().resolve("libs/re2j-1.9.jar");
    Files.setLastModifiedTime(jar, FileTime.from(Instant.now()));

    Command result = archive.run("", "kafka-topics.sh", "--version");
    assertThat(result.errors()).isEmpty();
    assertThat(result.output()).startsWith("Barnabas ");
    assertThat(
            archive.with(NOTHING_IS_PREPARED_HERE).run("", "kafka-topics.sh", "--version").output())
        .contains("Unable to use AOT cache");
  }

  /** JDK 25 would run it on any processor, and crash on one that lacks an instruction. */
  @Test
  void theCacheHoldsNoMachineCode() throws IOException {
    Archive prepared =
        Archive.checkout().with("KAFKA_OPTS=-XX:AOTMode=on -Xlog:aot+codecache*=debug");
    assertThat(prepared.run("", "kafka-topics.sh", "--version").output())
        .contains("Barnabas")
        .doesNotContain("Adapters:");
  }

  @Test
  void theDebianPackageHoldsTheSame() throws IOException {
    assumeTrue(made.size() > 1, "no dpkg");
    Command.run("", List.of("dpkg-deb", "-x", made.getLast().toString(), folder.toString()));
    assertThat(folder.resolve("usr/share/barnabas/server.properties"))
        .content()
        .contains("\nlog.dirs=/var/lib/barnabas\n");
    assertThat(folder.resolve("usr/share/doc/barnabas/README.md"))
        .content()
        .contains("systemctl stop barnabas")
        .doesNotContain("bin/", "kafka-server-start.sh");
    Archive installed = Archive.in(folder.resolve("usr"), folder).with(NOTHING_IS_PREPARED_HERE);
    assertThat(installed.run("", "kafka-topics.sh", "--version").output()).startsWith("Barnabas ");
  }

  /** The archive's build has prepared it. */
  @Test
  void aCheckoutHasNothingLeftToBuild() throws IOException {
    Command result = Archive.checkout().run("", "kafka-topics.sh", "--version");
    assertThat(result.errors()).isEmpty();
    assertThat(result.output()).startsWith("Barnabas ");
  }

  private static void assertRefused(Command result, String... parts) {
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.output()).isEmpty();
    assertThat(result.errors().lines()).singleElement().asString().contains(parts);
  }
}
