package io.barnabas.cli.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.real.DiskThreads;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.ThreadShard;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ScramUsers;
import io.barnabas.metadata.store.LocalMetadataStore;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageTest {
  @TempDir private Path folder;
  private Path config;
  private Path first;
  private Path second;

  @BeforeEach
  void writeConfig() throws IOException {
    first = folder.resolve("first");
    second = folder.resolve("second");
    config = folder.resolve("server.properties");
    Files.writeString(config, "node.id=4\nlog.dirs=" + first + "," + second + "\n");
  }

  private ToolRun storage(String... arguments) {
    return ToolRun.of(StorageCommand::create, arguments);
  }

  private ToolRun format(String clusterId, String... more) {
    String[] arguments = {"format", "-c", config.toString(), "-t", clusterId};
    return storage(Stream.of(arguments, more).flatMap(Arrays::stream).toArray(String[]::new));
  }

  @Test
  void directories_are_given_to_the_cluster() {
    ToolRun run = format("c1");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out().lines())
        .containsExactly(
            "Formatting log directory " + first + ".", "Formatting log directory " + second + ".");
    assertThat(second.resolve("meta.properties"))
        .content()
        .contains("version=1", "cluster.id=c1", "node.id=4", "directory.id=");
  }

  @Test
  void a_missing_directory_is_formatted_only_after_it_is_given_up() throws IOException {
    format("c1");
    Files.createDirectory(first.resolve("__cluster_metadata-0"));
    String id = LogDirectories.metadata(second).get("directory.id");
    NioVolume volume = new NioVolume();
    DirectorySurvey.read(volume, 4, List.of(first, second), Optional.of(first))
        .record(volume, Map.of(Uuid.parse(id), second.toString()), List.of());
    String[] giveUp = {"give-up", "-c", config.toString(), "--log-dir", second + "/"};
    assertThat(storage(giveUp).exitCode()).isEqualTo(1);
    Files.move(second, folder.resolve("away"));

    ToolRun atBoot = format("c1", "-g");
    assertThat(atBoot.exitCode()).isZero();
    assertThat(atBoot.err()).contains("give-up");
    assertThat(second).doesNotExist();

    assertThat(storage(giveUp).exitCode()).isZero();
    assertThat(format("c2", "-g").err()).contains("belong to cluster c1");
    assertThat(format("c1", "-g").out()).contains("Formatting log directory " + second);
  }

  @Test
  void a_lost_metadata_directory_is_formatted_only_to_rejoin_others() throws IOException {
    String settings =
        """
        node.id=4
        log.dirs=%s
        metadata.log.dir=%s
        process.roles=broker,controller
        listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093
        controller.listener.names=CONTROLLER
        controller.quorum.bootstrap.servers=127.0.0.1:9093"""
            .formatted(first, second);
    Files.writeString(config, settings);
    format("c1", "--standalone");
    Files.createDirectory(first.resolve("orders-0"));
    Files.delete(second.resolve("meta.properties")); // as 0.3.0 leaves it
    assertThat(format("c1", "-g", "--standalone").out()).contains("already formatted");
    Files.move(second, folder.resolve("away"));

    assertThat(format("c1", "-g", "--standalone").err()).contains("no metadata log");
    assertThat(second).doesNotExist();

    Files.writeString(config, settings + ",127.0.0.1:9094");
    format("c1", "-g", "--standalone");
    assertThat(second.resolve("meta.properties")).exists();
    assertThat(second.resolve("__cluster_metadata-0")).doesNotExist();
  }

  @Test
  void what_belongs_to_a_cluster_is_formatted_only_around() throws IOException {
    format("c1");
    Files.delete(second.resolve("meta.properties"));
    ToolRun refused = format("c2");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err())
        .startsWith("kafka-storage.sh format: Log directory " + first + " is already formatted.");
    assertThat(format("c1", "--ignore-formatted").out())
        .isEqualTo("Formatting log directory " + second + "." + System.lineSeparator());
    assertThat(format("c1", "--ignore-formatted").out())
        .startsWith("All of the log directories are already formatted.");
  }

  @Test
  void a_cluster_can_begin_with_users() {
    ToolRun run = format("c1", "--add-scram", "SCRAM-SHA-256=[name=alice,password=\"secret\"]");
    assertThat(run.exitCode()).as(run.err()).isZero();
    ScramUsers users = read(first).users();
    assertThat(users.find("alice", ScramMechanism.SCRAM_SHA_256))
        .satisfies(known -> assertThat(known.matches("secret")).isTrue());
  }

  @Test
  void a_user_without_a_password_is_refused() {
    for (String wrong : new String[] {"alice", "SCRAM-SHA-256=[name=a]", "X=[name=a,password=b]"}) {
      assertThat(format("c1", "--add-scram", wrong).exitCode()).isNotZero();
      assertThat(first).doesNotExist();
    }
  }

  private static ClusterImage read(Path folder) {
    BrokerConfig config =
        BrokerConfig.parse(
            Map.of("node.id", "4", "log.dirs", folder.toString()), new HostDefaults(1, "unused"));
    try (DiskThreads disks = new DiskThreads(new NioVolume(), 1);
        ThreadShard shard = new ThreadShard(0, disks)) {
      return CompletableFuture.supplyAsync(
              () -> {
                Controller controller =
                    new Controller(shard, new LocalMetadataStore(shard, folder, 4), config, "c1");
                return controller
                    .open()
                    .thenCompose(image -> controller.close().thenApply(_ -> image));
              },
              shard)
          .thenCompose(done -> done)
          .join();
    }
  }

  @Test
  void info_tells_whose_the_directories_are_and_leaves_them_as_they_are() throws IOException {
    format("c1");
    Path mark = Files.createFile(first.resolve(".kafka_cleanshutdown"));
    ToolRun run = storage("info", "-c", config.toString());
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .startsWith("Found log directories:\n  " + first + "\n  " + second + "\n\n")
        .contains("Found metadata: {cluster.id=c1, directory.id=", "node.id=4, version=1}");
    assertThat(mark).exists();
  }

  @Test
  void info_fails_where_something_is_missing() throws IOException {
    Files.createDirectory(first);
    ToolRun run = storage("info", "-c", config.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .isEqualTo(
            "Found log directory:\n  %s\n\nFound problems:\n  %s is not formatted.\n  %s is not a directory.\n\n"
                .formatted(first, first, second));
  }

  @Test
  void bad_input_is_refused() {
    assertThat(format("a cluster").err()).contains("'a cluster' is not a cluster id");
    assertThat(storage("info", "-c", folder.resolve("none").toString()).err())
        .contains("can't use the configuration");
    assertThat(storage().err()).contains("say what to do: format, give-up, info or random-uuid");
  }

  @Test
  void random_ids_can_be_given_to_an_option() {
    assertThat(storage("random-uuid").out().strip()).matches("[A-Za-z0-9_][A-Za-z0-9_-]{21}");
  }
}
