package io.barnabas.cli.storage;

import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.real.DiskThreads;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.ThreadShard;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.InitialVoters;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The log directories of one broker, as they are on the disk. */
public final class LogDirectories {
  private final int nodeId;
  private final List<Path> paths;
  private final Path metadataDir;

  public LogDirectories(BrokerConfig config) {
    this.nodeId = config.nodeId();
    this.paths = config.storage().logDirs().stream().map(Path::of).toList();
    this.metadataDir = Path.of(config.storage().metadataLogDir());
  }

  static DirectorySurvey survey(BrokerConfig config) {
    LogDirectories all = new LogDirectories(config);
    // Without node.id in its settings, a broker is the node that its directories name.
    return DirectorySurvey.read(
        new NioVolume(),
        config.namesNode() ? all.nodeId : DirectorySurvey.ANY_NODE,
        all.paths,
        Optional.of(all.metadataDir).filter(_ -> config.cluster().zooKeeper().isEmpty()));
  }

  /** Refuses a node without data whose data may be on an unmounted disk, or in a subfolder. */
  public static void requireDisks(BrokerConfig config) {
    Optional<String> objection = survey(config).objectionToBeginning();
    if (objection.isPresent()) {
      throw new ClientException(objection.get());
    }
  }

  public List<Path> paths() {
    return paths;
  }

  /**
   * With a separate {@code metadata.log.dir}, unless that has a log and no id: the quorum knows
   * such a voter by its first log directory.
   */
  List<Path> withMetadataDir() {
    List<Path> all = new ArrayList<>(paths);
    if (!all.contains(metadataDir)
        && (isFormatted(metadataDir)
            || !Files.exists(metadataDir.resolve(DirectorySurvey.METADATA_FOLDER)))) {
      all.add(metadataDir);
    }
    return all;
  }

  public static boolean hasLostMetadataLog(BrokerConfig config) {
    try {
      return survey(config).hasLostMetadataLog(new NioVolume());
    } catch (IOException e) {
      throw new ClientException("can't read the log directories: " + e, e);
    }
  }

  /**
   * An unused name for a metadata log. Kafka does not start beside a folder whose name it does not
   * know, but it leaves strays alone.
   */
  public static Path strayMetadataLogIn(Path directory) {
    return directory.resolve(
        DirectorySurvey.METADATA_FOLDER
            + "."
            + UUID.randomUUID().toString().replace("-", "")
            + "-stray");
  }

  public static boolean isFormatted(Path path) {
    return Files.exists(path.resolve(MetaProperties.FILE_NAME));
  }

  /**
   * What a directory says of itself, sorted by name. Read without opening the directory, which
   * would take its mark of a clean shutdown away.
   */
  public static SortedMap<String, String> metadata(Path path) {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(path.resolve(MetaProperties.FILE_NAME))) {
      properties.load(reader);
    } catch (IOException e) {
      throw new ClientException(
          "can't read " + path.resolve(MetaProperties.FILE_NAME) + ": " + e, e);
    }
    SortedMap<String, String> sorted = new TreeMap<>();
    properties.forEach((name, value) -> sorted.put(name.toString(), value.toString()));
    return sorted;
  }

  /**
   * Gives directories to this broker in a cluster; makes those that are not there.
   *
   * @throws ClientException if one can't be written, or a broker is running on it
   */
  public void format(List<Path> unformatted, String clusterId) {
    format(unformatted, clusterId, _ -> RandomUuid.next());
  }

  /** The same with ids for the directories. */
  void format(List<Path> unformatted, String clusterId, Function<Path, Uuid> ids) {
    for (Path path : unformatted) {
      MetaProperties owner =
          new MetaProperties(Optional.of(clusterId), nodeId, Optional.of(ids.apply(path)));
      run(shard -> format(shard, path, owner));
    }
  }

  /** Writes the first voters into the metadata log, with what their first leader is to append. */
  void nameVoters(InitialVoters voters, List<Message> records) {
    try {
      voters.write(new NioVolume(), metadataDir.resolve(DirectorySurvey.METADATA_FOLDER), records);
    } catch (IOException e) {
      throw new ClientException("can't write the metadata log in " + metadataDir + ": " + e, e);
    }
  }

  /**
   * Has the metadata of a new cluster begin with records.
   *
   * @throws ClientException if they can't be written
   */
  void begin(List<Message> records) {
    run(shard -> FirstRecords.write(shard, metadataDir, nodeId, records));
  }

  /** Runs work on a shard of its own, and waits for it. */
  public static <T> T run(Function<ThreadShard, CompletionStage<T>> work) {
    try (DiskThreads disks = new DiskThreads(new NioVolume(), 1);
        ThreadShard shard = new ThreadShard(0, disks)) {
      return CompletableFuture.supplyAsync(() -> work.apply(shard), shard)
          .thenCompose(done -> done)
          .join();
    } catch (CompletionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new ClientException(String.valueOf(cause.getMessage()), e);
    }
  }

  private static CompletionStage<Void> format(ThreadShard shard, Path path, MetaProperties owner) {
    return LogDirectory.open(shard, path)
        .thenCompose(directory -> directory.write(owner).thenCompose(_ -> directory.close()));
  }
}
