package io.barnabas.cli.front;

import static io.barnabas.cli.OptionChecks.refuse;
import static io.barnabas.cli.OptionChecks.require;

import io.barnabas.broker.storage.ForeignDirectoryException;
import io.barnabas.broker.takeover.TakeoverPlan;
import io.barnabas.broker.takeover.TakeoverRefusedException;
import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.LogException;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.plugin.Plugins;
import io.barnabas.registry.store.MigrationCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas import-kafka --check}. */
@Command(
    name = "import-kafka",
    sortOptions = false,
    description = {
      "Say whether an Apache Kafka can be migrated, and change nothing. There is no import to be"
          + " run: a broker is started on Kafka's own settings and data.",
      "",
      "For a running KRaft cluster, give --bootstrap-server, a node's server.properties, or both.",
      "",
      "For a single KRaft node of Kafka 3.9 or 4 that is stopped, name its server.properties or its log directories.",
      "",
      "For a Kafka with ZooKeeper, 0.11 to 3.9 and of any size, name its server.properties. It may be running meanwhile.",
      "",
      "For another schema registry, give --schemas and --bootstrap-server."
    },
    footer = {
      "",
      "The exit code is 0 if nothing stands in the way, else 1.",
      "",
      "Examples:",
      "  barnabas import-kafka --check --bootstrap-server host1:9092",
      "  barnabas import-kafka --check --schemas --bootstrap-server host1:9092",
      "  barnabas import-kafka --check /var/lib/kafka/data"
    })
final class ImportKafkaCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..*",
      description = "All of Kafka's log.dirs, in its order; or its server.properties.")
  private List<Path> logDirs = List.of();

  @Option(
      names = "--check",
      description = "Only look. Required, for the broker does the rest at its start.")
  private boolean check;

  @Option(
      names = "--metadata-log-dir",
      paramLabel = "DIR",
      description = "Kafka's metadata.log.dir, where it is not the first of log.dirs.")
  private @Nullable Path metadataDir;

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description = "A broker of a running cluster. By default, the one of server.properties.")
  private @Nullable String bootstrapServer;

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "A properties file with settings for the client.")
  private @Nullable Path commandConfig;

  @Option(
      names = "--schemas",
      description = "Read the topic _schemas, and name each subject that would behave differently.")
  private boolean schemas;

  ImportKafkaCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    require(
        check,
        "say --check; to take the directories over, give Kafka's server.properties to kafka-server-start.sh");
    return isPossible() ? 0 : 1;
  }

  private boolean isPossible() {
    if (schemas) {
      return checkSchemas();
    }
    if (logDirs.size() == 1 && Files.isRegularFile(logDirs.getFirst())) {
      return checkFile(logDirs.getFirst());
    }
    refuse(
        logDirs.isEmpty() == (bootstrapServer == null),
        "name Kafka's server.properties, or its log directories, or give --bootstrap-server");
    return bootstrapServer == null ? checkNamedDirectories() : checkRunning(bootstrapServer, null);
  }

  private boolean checkNamedDirectories() {
    refuse(commandConfig != null, "--command-config is for a running KRaft cluster");
    return checkDirectories(logDirs, logDirs.getFirst(), null);
  }

  private boolean checkDirectories(
      List<Path> dirs, Path defaultMetadataDir, @Nullable BrokerConfig file) {
    List<Path> paths = dirs.stream().map(ImportKafkaCommand::existing).toList();
    Path metadata = existing(metadataDir == null ? defaultMetadataDir : metadataDir);
    try {
      TakeoverPlan plan = TakeoverPlan.check(new NioVolume(), paths, metadata);
      if (plan.hasOtherNodes()) {
        return new KraftCheck(console.out()).run(plan, file);
      }
      new PlanReport(console.out()).print(plan, paths, file);
      return plan.isPossible();
    } catch (TakeoverRefusedException | IOException e) {
      String hint =
          e.getCause() instanceof LogException.StorageFailure
              ? ". To check a KRaft cluster while it runs, give --bootstrap-server instead"
              : "";
      throw new ClientException(e.getMessage() + hint, e);
    }
  }

  private boolean checkFile(Path file) {
    try {
      BrokerConfig config = ServerConfigFile.read(file, Plugins::checkClasses);
      if (config.cluster().zooKeeper().isEmpty()) {
        BrokerConfig.checkStart(config);
        return bootstrapServer == null ? checkNode(config) : checkRunning(bootstrapServer, config);
      }
      refuse(
          bootstrapServer != null || commandConfig != null,
          file + " has zookeeper.connect: leave out --bootstrap-server and --command-config");
      return new ZooKeeperCheck(console.out(), file, config).run();
    } catch (InvalidConfigException | MetadataStoreException | ForeignDirectoryException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Checks a KRaft node's directories if it is stopped, and otherwise its cluster. */
  private boolean checkNode(BrokerConfig file) {
    Path metadata = Path.of(file.storage().metadataLogDir());
    List<Path> dirs =
        file.cluster().isBroker()
            ? file.storage().logDirs().stream().map(Path::of).toList()
            : List.of(metadata);
    boolean namesDirs =
        file.sets("log.dirs")
            || file.sets("log.dir")
            || (!file.cluster().isBroker() && file.sets("metadata.log.dir"));
    if (namesDirs && isStopped(dirs, metadata)) {
      return checkDirectories(dirs, metadata, file);
    }
    try {
      return checkRunning(addressIn(file), file);
    } catch (ConnectionException e) {
      String remedy =
          namesDirs
              ? "run this on its machine, as the owner of " + metadata
              : "add its log.dirs to the file; Kafka's default is /tmp/kafka-logs";
      throw e.isAuthenticationFailure()
          ? e
          : new ClientException("%s%nIf Kafka is stopped, %s".formatted(e.getMessage(), remedy), e);
    }
  }

  /** False also if the directories are on another machine, or this user may not test the locks. */
  private static boolean isStopped(List<Path> dirs, Path metadata) {
    try {
      boolean isFormatted = false;
      for (Path dir : Stream.concat(dirs.stream(), Stream.of(metadata)).toList()) {
        isFormatted |=
            Files.isDirectory(dir)
                && DirectorySummary.read(new NioVolume(), dir).metaProperties().isPresent();
      }
      return isFormatted;
    } catch (IOException | LogException _) {
      return false;
    }
  }

  private boolean checkRunning(String servers, @Nullable BrokerConfig file) {
    try (Cluster cluster = ClientSettings.cluster(servers, commandConfig)) {
      return new KraftCheck(console.out()).run(cluster, file);
    }
  }

  private boolean checkSchemas() {
    if (bootstrapServer == null || !logDirs.isEmpty() || metadataDir != null) {
      throw new UsageException("--schemas needs --bootstrap-server, and takes no directory");
    }
    try (Cluster cluster = ClientSettings.cluster(bootstrapServer, commandConfig)) {
      MigrationCheck result = MigrationCheck.of(cluster);
      new PlanReport(console.out()).print(result);
      return result.differences().isEmpty();
    }
  }

  /** Where the other brokers reach this one. */
  private static String addressIn(BrokerConfig config) {
    return config.listeners().advertised().stream()
        .filter(it -> config.cluster().isBroker() && it.name().equals(config.interBrokerListener()))
        .map(it -> new BrokerAddress(it.host().isEmpty() ? "localhost" : it.host(), it.port()))
        .findFirst()
        .orElseThrow(
            () -> new UsageException("the file names no broker's address: add --bootstrap-server"))
        .toString();
  }

  private static Path existing(Path path) {
    if (!Files.isDirectory(path)) {
      throw new ClientException("there is no directory " + path);
    }
    return path.toAbsolutePath().normalize();
  }
}
