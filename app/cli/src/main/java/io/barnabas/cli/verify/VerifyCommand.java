package io.barnabas.cli.verify;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigFile;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.LogException;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.directory.MetaPropertiesBackup;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.objectstore.ObjectStores;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas verify}. */
@Command(
    name = "verify",
    description = {
      "Checks records for corruption: all replicas of a topic in a running cluster, the data folder of a stopped broker, or a bucket.",
      "Exits with 1 if a problem is left."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas verify --bootstrap-server localhost:9092 --topic orders",
      "  barnabas verify /var/lib/barnabas",
      "  barnabas verify --bucket config/server.properties",
      "  barnabas verify --salvage --topic orders /var/lib/barnabas"
    })
public final class VerifyCommand implements Callable<Integer> {
  private final Console console;

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "FOLDER",
      description = "One of log.dirs, in place of --bootstrap-server.")
  private @Nullable Path folder;

  @Option(
      names = "--topic",
      paramLabel = "NAME",
      description = "The topic. In a folder or bucket: all, if left out.")
  private @Nullable String topic;

  @Option(
      names = "--salvage",
      description =
          "Rewrites corrupt logs of the folder with their readable batches, and keeps the old files.")
  private boolean salvages;

  @Option(
      names = "--last-copy",
      description = "Allows --salvage on a cluster's node: no other replica has the records.")
  private boolean isLastCopy;

  @Option(
      names = "--bucket",
      paramLabel = "FILE",
      description =
          "A broker's properties file: reads all partitions below its remote.storage.url. The cluster may be running.")
  private @Nullable Path bucketConfig;

  public VerifyCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    Report report = new Report(console);
    if (bucketConfig != null) {
      verifyBucket(bucketConfig, report);
    } else if (folder != null) {
      verifyFolder(folder.toAbsolutePath(), report);
    } else if (salvages) {
      throw new UsageException("--salvage needs the data folder of a stopped broker");
    } else if (topic == null) {
      throw new UsageException("name a data folder, or --bootstrap-server and --topic");
    } else {
      try (Cluster cluster = connection.cluster()) {
        new TopicVerification(cluster, topic, report).run();
      }
    }
    return report.finish();
  }

  private void verifyBucket(Path file, Report report) {
    refuse(folder != null || salvages, "--bucket goes with neither a data folder nor --salvage");
    try {
      BrokerConfig config = new ConfigFile(file, List.of()).read(new HostDefaults(1, "data"));
      try (ObjectStore store =
          ObjectStores.open(config)
              .orElseThrow(() -> new UsageException(file + " has no remote.storage.url"))) {
        new BucketVerification(store, config.backup(), report).run(topic);
      }
    } catch (InvalidConfigException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private void verifyFolder(Path path, Report report) throws IOException {
    Volume volume = new NioVolume();
    DirectorySummary directory = read(volume, path);
    refuse(
        salvages && !isLastCopy && isOfCluster(volume, directory),
        path
            + " belongs to a cluster: start the node, and it repairs itself from the other replicas. If there are none, add --last-copy");
    try (Closeable _ = salvages ? volume.lock(path.resolve(".lock")) : () -> {}) {
      new FolderVerification(volume, directory, report).run(topic, salvages);
    }
  }

  private static DirectorySummary read(Volume volume, Path path) throws IOException {
    if (!Files.isRegularFile(path.resolve(MetaProperties.FILE_NAME))) {
      throw new UsageException(
          path + " is not a data folder: it has no " + MetaProperties.FILE_NAME);
    }
    try {
      return DirectorySummary.read(volume, path);
    } catch (LogException.StorageFailure inUse) {
      throw new UsageException(inUse.getMessage() + ", or use --bootstrap-server and --topic");
    }
  }

  private static boolean isOfCluster(Volume volume, DirectorySummary directory) throws IOException {
    return new MetaPropertiesBackup(volume, directory.path()).exists()
        || volume.exists(directory.path().resolve("__cluster_metadata-0/quorum-state"));
  }
}
