package io.barnabas.cli.front;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.takeover.RollbackPlan;
import io.barnabas.cli.ToolRun;
import io.barnabas.cli.acls.AclsCommand;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.endtoend.TestBroker;
import io.barnabas.cli.producer.ConsoleProducerCommand;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.Cluster;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.directory.KafkaBarrier;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.takeover.KafkaImage;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.quorum.InitialVoters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command without a Kafka; the conformance tests start one on its result. */
class NodeRollbackTest {
  private static final Set<String> CHANGES =
      Set.of(
          "move", "replace", "delete", "deleteRecursively", "createDirectories", "syncDirectory");

  @TempDir private Path folder;
  private Path data;
  private Path file;
  private final Map<String, String> settings =
      new TreeMap<>(
          Map.of(
              "authorizer.class.name",
              "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
              "super.users",
              "User:ANONYMOUS"));

  @BeforeEach
  void writeSettings() throws IOException {
    data = folder.resolve("data");
    file = Files.writeString(folder.resolve("server.properties"), "log.dirs=" + data);
  }

  private void live(Consumer<TestBroker> more) {
    try (TestBroker broker = TestBroker.start(data, settings)) {
      assertThat(broker.run(TopicsCommand::new, "--create --topic orders").err()).isEmpty();
      assertThat(
              broker
                  .runWithInput("one\n", ConsoleProducerCommand::new, "--topic orders")
                  .exitCode())
          .isZero();
      more.accept(broker);
    }
  }

  private ToolRun rollBack(String... options) {
    return ToolRun.of(
        BarnabasCommand::create,
        Stream.concat(Stream.of("rollback", "--config", file.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private Map<Path, FileTime> files() throws IOException {
    Map<Path, FileTime> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(data)) {
      for (Path path : paths.toList()) {
        files.put(path, Files.getLastModifiedTime(path));
      }
    }
    return files;
  }

  private void assertRefused(String words, String... options) throws IOException {
    Map<Path, FileTime> before = files();
    ToolRun run = rollBack(options);
    assertThat(run.out() + run.err()).contains(words);
    assertThat(run.exitCode()).isOne();
    assertThat(files()).isEqualTo(before);
  }

  private ClusterImage image() throws IOException {
    return MetadataCopy.read(new NioVolume(), data, "c").image();
  }

  @Test
  void aDryRunNamesWhatKafkaCannotServeAndChangesNothing() throws IOException {
    live(
        it -> {
          assertThat(
                  it.run(
                          TopicsCommand::new,
                          "--create --topic later --config schedule.target=orders")
                      .err())
              .isEmpty();
          assertThat(
                  it.run(ConfigsCommand::new, "--alter --topic orders --add-config read.only=true")
                      .err())
              .isEmpty();
          assertThat(
                  it.run(AclsCommand::new, "--add --allow-principal Group:staff --topic orders")
                      .err())
              .isEmpty();
        });
    Map<Path, FileTime> before = files();
    ToolRun run = rollBack("--dry-run", "--release-version", "3.9");
    assertThat(run.out())
        .contains(
            "schedule topics later",
            "read.only of orders",
            "Group:staff from *",
            "share groups",
            "Release 3.9 or later",
            "Nothing was changed");
    assertThat(run.exitCode()).isZero();
    assertThat(files()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"Group:interns, *", "User:bob, 10.0.0.0/8"})
  void aDenyAclThatKafkaWouldIgnoreIsRefused(String principal, String host) throws IOException {
    live(
        it ->
            it.run(
                AclsCommand::new,
                "--add --topic orders --deny-principal %s --deny-host %s"
                    .formatted(principal, host)));
    assertRefused("DENY ACLs for " + principal + " from " + host, "--release-version", "4.3");
  }

  @ParameterizedTest
  @CsvSource({
    "--add-config retention.ms=1000000, User:bob, false",
    "--add-config retention.ms=1000000, Group:interns, true",
    "--add-config remote.storage.enable=true, User:bob, true"
  })
  void aCleanShutdownLetsKafkaInOnlyIfTheRollbackWould(
      String change, String denied, boolean keepsKafkaOut) throws IOException {
    settings.put(
        "remote.storage.url", Files.createDirectory(folder.resolve("bucket")).toUri().toString());
    live(
        it -> {
          assertThat(it.run(ConfigsCommand::new, "--alter --topic orders " + change).err())
              .isEmpty();
          it.run(AclsCommand::new, "--add --topic orders --deny-principal " + denied);
        });
    assertThat(data.resolve(".kafka_cleanshutdown")).exists();
    assertThat(Files.exists(data.resolve(KafkaBarrier.NAME))).isEqualTo(keepsKafkaOut);
    assertThat(Files.exists(data.resolve("__cluster_metadata-0/" + KafkaBarrier.NAME + ".cleaned")))
        .isEqualTo(keepsKafkaOut);
    assertThat(rollBack("--dry-run").exitCode()).isEqualTo(keepsKafkaOut ? 1 : 0);
  }

  @Test
  void aCleanShutdownKeepsKafkaOutUntilTieringHasEnded() throws IOException {
    live(_ -> {});
    try (TestBroker _ = TestBroker.start(data, settings)) {
      Files.createFile(data.resolve("orders-0").resolve(LocalTier.CHECKPOINT_FILE));
    }
    assertThat(data.resolve(KafkaBarrier.NAME)).exists();
  }

  @ParameterizedTest
  @CsvSource({
    "remote-log-checkpoint, Tiering has not ended for the topics orders",
    "missing-segments, orders-0 are being repaired",
    "pending-cut-1-1-LOST, orders-0 are being repaired"
  })
  void aLogThatOnlyBarnabasCanCompleteIsRefused(String marker, String words) throws IOException {
    live(_ -> {});
    Files.createFile(data.resolve("orders-0").resolve(marker));
    assertRefused(words);
  }

  @Test
  void slipsAreRefusedWithTheirCause() throws IOException {
    live(_ -> assertThat(rollBack().err()).contains("in use by a broker: stop it first"));
    assertRefused("from 3.7 to", "--release-version", "3.6");
    assertRefused(
        "is not a readable log directory", "--override", "log.dirs=" + folder.resolve("typo"));
    assertRefused("is not a readable log directory", "--override", "node.id=7");
    assertRefused("metadata.log.dir", "--override", "metadata.log.dir=" + folder);
    Files.createDirectory(data.resolve("unknown-0"));
    assertRefused("does not know the partitions unknown-0");
    Files.move(data.resolve("orders-0"), folder.resolve("orders-0"));
    assertRefused("orders-0 have no folder");
  }

  /** A copy of a running broker's directory is what a crash leaves. */
  @Test
  void journalRecordsThatNoFolderClaimsAreKept() throws IOException {
    Path crashed = folder.resolve("crashed");
    live(_ -> copy(data, crashed));
    Path id = crashed.resolve("orders-0/partition.metadata");
    Path saved = Files.move(id, folder.resolve("saved"));
    assertThat(rollBack("--override", "log.dirs=" + crashed).err())
        .contains("records of orders-0", "Start and stop");
    assertThat(crashed.resolve(KafkaBarrier.NAME)).exists();

    Files.move(saved, id);
    assertThat(rollBack("--override", "log.dirs=" + crashed).out())
        .contains("Write the journal", "can start");
    assertThat(crashed.resolve("orders-0/00000000000000000000.log"))
        .content(ISO_8859_1)
        .contains("one");
    assertThat(crashed.resolve("1.journal")).doesNotExist();
  }

  private static void copy(Path from, Path to) {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.filter(it -> !it.endsWith(".lock")).toList()) {
        Files.copy(
            path, to.resolve(from.relativize(path).toString()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @CsvSource({"3.9, true", "4.4, false"})
  void theCheckOfAFolderAdvisesOnlyTheDefaultsOfItsRelease(String release, boolean isAdvised) {
    live(_ -> {});
    rollBack("--release-version", release);
    String report =
        ToolRun.of(BarnabasCommand::create, "import-kafka", "--check", data.toString()).out();
    assertThat(report).contains("To take it over");
    assertThat(report.contains("group.coordinator.rebalance.protocols")).isEqualTo(isAdvised);
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders", "missing"})
  void afterAShareGroupKafka40IsRefused(String subscribed) throws IOException {
    var join =
        new ShareGroupHeartbeatRequest()
            .groupId("jobs")
            .memberId("m")
            .subscribedTopicNames(List.of(subscribed));
    live(
        it -> {
          try (Cluster cluster = new Cluster(ClientConfig.of(it.server(), "test"))) {
            var coordinator = cluster.coordinator(Coordinator.Kind.GROUP, "jobs");
            cluster.repeat(
                () ->
                    coordinator.askChecked(
                        join,
                        ShareGroupHeartbeatResponse.class,
                        ShareGroupHeartbeatResponse::errorCode));
          }
        });

    assertRefused("--release-version 4.1", "--release-version", "4.0");
    assertThat(rollBack("--dry-run", "--release-version", "3.9").out())
        .contains("Skip that release", "Steps:");
    assertThat(rollBack("--release-version", "4.1").out())
        .contains("can start")
        .doesNotContain("4.0");
  }

  @Test
  void aNodeFromAKafkaBefore37NeedsANewerOne() throws IOException {
    live(_ -> {});
    var old = KafkaImage.rolledBack(image(), 1, Map.of("metadata.version", (short) 14));
    new InitialVoters("CONTROLLER", List.of())
        .writeAgreed(new NioVolume(), data.resolve("__cluster_metadata-0.kafka"), old, 1);
    Files.deleteIfExists(data.resolve("__cluster_metadata-0.kafka/log-end-checkpoint"));
    assertRefused("Kafka before 3.7");
    assertThat(rollBack("--release-version", "3.9").exitCode()).isZero();
  }

  /** Each run is cut off one change later than the one before, on a new copy of the directory. */
  @Test
  void anInterruptedRollbackCanBeRepeatedAndKeepsKafkaOutMeanwhile() throws IOException {
    live(_ -> {});
    assertThat(rollBack("--release-version", "3.9").exitCode()).isZero();
    TestBroker.start(data).close();
    Path original = Files.move(data, folder.resolve("original"));
    int changes = 0;
    for (boolean isComplete = false; !isComplete; changes++) {
      new NioVolume().deleteRecursively(data);
      copy(original, data);
      isComplete = runCutOffAfter(changes);
      assertThat(
              Files.exists(data.resolve("__cluster_metadata-0"))
                  || Files.exists(data.resolve(KafkaBarrier.NAME)))
          .isTrue();

      assertThat(rollBack().out())
          .as("after %d changes", changes)
          .contains("Release 3.9", "can start");
      assertThat(image().topics().find("orders")).isNotNull();
      assertThat(image().features()).containsOnly(Map.entry("metadata.version", (short) 21));
      try (Stream<Path> paths = Files.list(data)) {
        assertThat(paths.filter(Files::isDirectory))
            .allMatch(it -> PartitionFolder.parse(it.getFileName().toString()).isPresent());
      }
    }
    assertThat(changes).isGreaterThan(10);
  }

  private boolean runCutOffAfter(int changes) throws IOException {
    Volume real = new NioVolume();
    int[] left = {changes};
    Volume failing =
        (Volume)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Volume.class},
                (_, method, arguments) -> {
                  if (CHANGES.contains(method.getName()) && left[0]-- <= 0) {
                    throw new IOException("cut off");
                  }
                  try {
                    return method.invoke(real, arguments);
                  } catch (InvocationTargetException e) {
                    throw e.getCause();
                  }
                });
    BrokerConfig config = ServerConfigFile.read(file);
    try {
      new NodeRollback(failing, config, System.out)
          .run(RollbackPlan.make(real, config, Optional.empty()));
      return true;
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }
}
