package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.consumer.ConsoleConsumerCommand;
import io.barnabas.cli.front.BarnabasCommand;
import io.barnabas.cli.offsets.GetOffsetsCommand;
import io.barnabas.cli.producer.ConsoleProducerCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.remotelog.catalog.Catalog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tools on a broker that tiers to a folder. Each record has a segment of its own. */
@Timeout(120)
@Tag("slow")
class TieredToolsTest {
  @TempDir Path data;
  @TempDir Path bucket;

  private TestBroker start() {
    return TestBroker.start(
        data,
        Map.of(
            "remote.storage.url",
            bucket.toUri().toString(),
            "remote.log.manager.task.interval.ms",
            "20"));
  }

  private void fill(TestBroker broker) throws IOException {
    assertThat(
            broker
                .run(
                    TopicsCommand::new,
                    "--create --topic t --config remote.storage.enable=true --config local.retention.bytes=100 --config index.interval.bytes=0 --config segment.index.bytes=12")
                .err())
        .isEmpty();
    broker.runWithInput("a\nb\nc\nd\ne\n", ConsoleProducerCommand::new, "--topic t --sync");
    while (!broker.run(GetOffsetsCommand::new, "--topic t --time -4").out().contains("t:0:3")
        || !broker.run(GetOffsetsCommand::new, "--topic t --time -5").out().contains("t:0:3")) {
      assertThat(verifyBucket().out()).doesNotContain("offsets", "missing");
    }
  }

  private static ToolRun barnabas(String... arguments) {
    return ToolRun.of(BarnabasCommand::create, arguments);
  }

  private ToolRun verifyBucket() throws IOException {
    Path file =
        Files.writeString(
            bucket.resolve("server.properties"), "remote.storage.url=" + bucket.toUri());
    return barnabas("verify", "--bucket", file.toString(), "--topic", "t");
  }

  private static Path find(Path root, String part) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(it -> it.toString().contains(part)).sorted().findFirst().orElseThrow();
    }
  }

  private static void flipLastByte(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 1] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void verifyNamesEachKindOfDamageInABucket() throws IOException {
    assertThat(verifyBucket().out()).contains("has no owner", "no data for the topic t");
    try (TestBroker broker = start()) {
      fill(broker);
      assertThat(verifyBucket().out())
          .contains("276 bytes in 1 logs. Problems left: 0")
          .doesNotContain("orphan");
    }
    Path key = find(bucket, "/catalog/");
    Catalog whole = Catalog.decode("", ByteBuffer.wrap(Files.readAllBytes(key)));
    Files.write(
        key,
        new Catalog(whole.author(), 0, 4, 0, whole.epochs(), whole.extents().subList(0, 3))
            .encode()
            .array());
    flipLastByte(find(bucket, "0.log"));
    Files.delete(find(bucket, "1.log"));
    flipLastByte(find(bucket, "2.manifest"));
    ToolRun run = verifyBucket();
    assertThat(run.exitCode()).isOne();
    assertThat(run.out())
        .contains(
            "0.log has a wrong checksum",
            "offsets 1 to 1 are not all readable",
            "2.manifest has a wrong checksum",
            "offsets 3 to 3 are in no segment",
            "3.log: orphan",
            "Problems left: 4");
    Files.delete(key);
    assertThat(verifyBucket().out())
        .contains("the latest catalog is missing")
        .doesNotContain("orphan");
  }

  @Test
  void verifyTellsAnAbsentTopicFromOneWithoutUploads() throws IOException {
    try (TestBroker broker = start()) {
      fill(broker);
      broker.run(TopicsCommand::new, "--create --topic new --config remote.storage.enable=true");
      String file = bucket.resolve("server.properties").toString();
      while (barnabas("verify", "--bucket", file, "--topic", "new").exitCode() != 0) {
        assertThat(barnabas("verify", "--bucket", file).exitCode()).isZero();
      }
    }
    new NioVolume().deleteRecursively(find(bucket, "/topics/t-"));
    ToolRun run = barnabas("verify", "--bucket", bucket.resolve("server.properties").toString());
    assertThat(run.exitCode()).isOne();
    assertThat(run.out()).contains("t-0 is missing from the bucket", "Problems left: 1");
    assertThat(verifyBucket().out()).contains("t-0 is missing from the bucket");
  }

  @Test
  void salvageKeepsTheRemotePart() throws IOException {
    try (TestBroker broker = start()) {
      fill(broker);
    }
    assertThat(barnabas("verify", data.toString()).out())
        .contains("t-0: tiered below offset 4", "Problems left: 0");
    flipLastByte(find(data, "t-0/00000000000000000003.log"));
    assertThat(barnabas("verify", "--salvage", data.toString()).out()).contains("t-0: salvaged");
    assertThat(data.resolve("t-0/remote-log-checkpoint")).exists();
    try (TestBroker broker = start()) {
      assertThat(
              broker
                  .run(
                      ConsoleConsumerCommand::new,
                      "--topic t --partition 0 --offset earliest --max-messages 3")
                  .out()
                  .lines())
          .containsExactly("a", "b", "c");
      assertThat(
              barnabas("verify", "--bootstrap-server", broker.server(), "--topic", "t").exitCode())
          .isZero();
    }
  }

  @Test
  void theDoctorSaysWhyABucketIsRefused() throws IOException {
    Files.writeString(Files.createDirectory(bucket.resolve("owner")).resolve("1"), "id other");
    try (TestBroker broker = start()) {
      ToolRun run;
      do {
        run = barnabas("doctor", "--bootstrap-server", broker.server());
      } while (run.exitCode() == 0);
      assertThat(run.out())
          .contains("Remote storage fails on broker 1: the bucket belongs to another cluster");
    }
  }

  private String verifyBackup(String keyLetter) throws IOException {
    Path file =
        Files.writeString(
            bucket.resolve("server.properties"),
            "remote.storage.url=%s%nremote.backup.enable=%b%nremote.backup.key=%s"
                .formatted(bucket.toUri(), !keyLetter.isEmpty(), keyLetter.repeat(43)));
    return barnabas("verify", "--bucket", file.toString()).out();
  }

  /** Runs a restore with the settings file of the last verification. */
  private ToolRun restore(String options) {
    return barnabas(
        ("restore -c " + bucket.resolve("server.properties") + " " + options).split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --as u | --as needs --topic
          --topic t --rehearse | --rehearse does not go with --topic
          --topic t --take-over | --take-over does not go with --topic
          --list --at 2020-05-04T09:30:00Z | --at does not go with --list
          --list --allow-gaps | --allow-gaps does not go with --list
          --rehearse --take-over | --take-over does not go with --rehearse
          --rehearse --at yesterday | --at needs a time with its zone
          --rehearse --at 2020-05-04T09:30:00 | --at needs a time with its zone
          --rehearse --at 2999-05-04T09:30:00Z | --at is in the future
          --take-over | --cluster-id needs a new id
          --list | the bucket has no restore point
          --rehearse --at 2020-05-04T11:30+02:00 | the bucket has no backup
          """)
  void aRefusedRestoreSaysWhyAndWritesNothing(String options, String why) throws IOException {
    verifyBackup("A");
    ToolRun run = restore(options);
    assertThat(run.exitCode()).isNotZero();
    assertThat(run.err()).contains(why).doesNotContain("Exception");
    assertThat(bucket.toFile().list()).containsExactly("server.properties");
  }

  @Test
  void verifyReadsTheMetadataAndTheDeletedTopics() throws IOException {
    assertThat(verifyBackup("A")).contains("no backup of the metadata");
    try (TestBroker broker =
        TestBroker.start(
            data,
            Map.of(
                "remote.storage.url",
                bucket.toUri().toString(),
                "remote.log.manager.task.interval.ms",
                "20",
                "remote.backup.enable",
                "true",
                "remote.backup.max.lag.ms",
                "1000",
                "remote.backup.key",
                "A".repeat(43)))) {
      broker.runWithInput("a\n", ConsoleProducerCommand::new, "--topic t --sync");
      while (!restore("--rehearse").out().contains("Read 1 records")) {
        Thread.onSpinWait();
      }
    }
    assertThat(verifyBackup("A"))
        .contains("is readable", "newest complete restore point", "Problems left: 0");
    Path pack = find(bucket, "/packs/0");
    flipLastByte(pack);
    assertThat(verifyBackup("A")).contains("t-0 can't be fully restored", "Problems left: 1");
    flipLastByte(pack);
    assertThat(verifyBackup("Q")).contains("remote.backup.key is not the key", "Problems left: 1");
    List<Path> copies;
    try (Stream<Path> files = Files.list(bucket.resolve("metadata"))) {
      copies = files.filter(it -> it.toString().contains("/metadata/0")).toList();
    }
    for (Path copy : copies) {
      flipLastByte(copy);
    }
    Files.write(
        Files.createDirectories(bucket.resolve("deleted/" + "A".repeat(22))).resolve("1"),
        new byte[3]);
    for (String key : List.of("A", "")) {
      assertThat(verifyBackup(key))
          .contains(
              "metadata/0",
              "The metadata can't be fully restored",
              "deleted/A",
              "Problems left: " + (copies.size() + 2));
    }
  }
}
