package io.barnabas.cli.metadata;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.backup.ClusterRestore;
import io.barnabas.backup.RestorePoint;
import io.barnabas.backup.RestorePoints;
import io.barnabas.backup.TopicRestore;
import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.config.BackupConfig;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.DiskThreads;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.ThreadShard;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.objectstore.ObjectStores;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.remotelog.catalog.ShardStore;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code barnabas restore}. */
@Command(
    name = "restore",
    sortOptions = false,
    description = {
      "Make a new cluster from a restore point in a bucket, or bring back one topic.",
      "For a cluster, run this on each new node with the same options, except --standalone, then start them. The old cluster can no longer write to the bucket. After a failure, run it again."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas restore -c server.properties --list",
      "  barnabas restore -c server.properties --rehearse",
      "  barnabas restore -c server.properties --cluster-id ID --brokers 1,2,3",
      "  barnabas restore -c server.properties --topic t --bootstrap-server host:9092",
      "  barnabas restore -c server.properties --topic t --as t-before \\",
      "    --at 2026-05-04T09:30:00Z --bootstrap-server host:9092"
    })
public final class RestoreCommand implements Runnable {
  private static final String RETENTION =
      "Retention is suspended for retention.ms, and a day at least, unless you lower it, a partition doubles, or a disk is about to fill.";

  private final Console console;

  @Option(
      names = {"--config", "-c"},
      paramLabel = "FILE",
      required = true,
      description = "The node's server.properties, which names the bucket. Required.")
  private Path config = Path.of("");

  @Option(names = "--dry-run", description = "Print what would be restored, and change nothing.")
  private boolean isDryRun;

  @Option(names = "--list", description = "List the restore points.")
  private boolean lists;

  @Option(
      names = "--rehearse",
      description =
          "Build every log as a restore does, read all records, and report. It only reads the bucket, so the cluster may be running.")
  private boolean rehearses;

  @Option(
      names = "--at",
      paramLabel = "TIME|ID",
      description =
          "Take the restore point with this id or time from --list, or the last one up to a time such as 2026-05-04T09:30:00Z or 2026-05-04T11:30+02:00. Default: the newest.")
  private @Nullable String at;

  @Option(
      names = "--allow-gaps",
      description =
          "Accept a partial point, and save what is left of a damaged bucket. The gaps are printed.")
  private boolean allowsGaps;

  @Option(
      names = "--take-over",
      description =
          "Take the bucket even from a cluster that is running. That one can take it back.")
  private boolean takesOver;

  @Option(
      names = "--cluster-id",
      paramLabel = "ID",
      description = "A new id for the cluster, from kafka-storage.sh random-uuid.")
  private @Nullable String clusterId;

  @Option(
      names = "--brokers",
      paramLabel = "ID[:RACK]",
      split = ",",
      description = "All brokers of the new cluster. Not needed for a single node.")
  private List<String> brokers = new ArrayList<>();

  @Option(
      names = "--standalone",
      description =
          "Make this node the first voter. For one controller, where controller.quorum.voters is not set.")
  private boolean standalone;

  @Option(
      names = "--without",
      paramLabel = "TOPIC",
      split = ",",
      description = "Topics to leave out. The new cluster treats them as deleted.")
  private List<String> without = new ArrayList<>();

  @Option(
      names = "--topic",
      paramLabel = "NAME|ID",
      description =
          "Bring this topic back into a running cluster. Only this uses the next three options.")
  private @Nullable String topic;

  @Option(
      names = "--as",
      paramLabel = "NAME",
      description = "Restore it as a new topic of this name. Needed unless the topic is deleted.")
  private @Nullable String newName;

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Spec private @Nullable CommandSpec spec;

  public RestoreCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    forbid(topic == null, "needs --topic", "--bootstrap-server", "--command-config", "--as");
    forbid(
        topic != null,
        "does not go with --topic",
        "--cluster-id",
        "--brokers",
        "--standalone",
        "--without",
        "--take-over",
        "--rehearse");
    forbid(
        lists,
        "does not go with --list",
        "--topic",
        "--cluster-id",
        "--brokers",
        "--standalone",
        "--without",
        "--take-over",
        "--rehearse",
        "--at",
        "--allow-gaps");
    forbid(rehearses, "does not go with --rehearse", "--take-over");
    BrokerConfig server = ServerConfigFile.read(config);
    try (DiskThreads disks = new DiskThreads(new NioVolume(), 1);
        ThreadShard shard = new ThreadShard(0, disks);
        ObjectStore store =
            ObjectStores.open(server)
                .orElseThrow(() -> new ClientException(config + " has no remote.storage.url"))) {
      if (lists) {
        list(shard, store);
      } else if (topic == null) {
        restoreCluster(server, shard, store);
      } else {
        restoreTopic(topic, server.backup(), shard, store);
      }
    } catch (IOException | UncheckedIOException e) {
      throw new ClientException("can't write the log directories: " + e, e);
    }
    if (!mode().writes()) {
      print("Nothing was changed.");
    }
  }

  private void forbid(boolean isForbidden, String why, String... names) {
    for (String name : names) {
      refuse(
          isForbidden
              && Objects.requireNonNull(spec).commandLine().getParseResult().hasMatchedOption(name),
          name + " " + why);
    }
  }

  private ClusterRestore.Mode mode() {
    if (rehearses || isDryRun) {
      return rehearses ? ClusterRestore.Mode.REHEARSAL : ClusterRestore.Mode.DRY_RUN;
    }
    return takesOver ? ClusterRestore.Mode.TAKE_OVER : ClusterRestore.Mode.RESTORE;
  }

  /**
   * Parses --at. A time must include its zone, because a wrong zone could select a restore point
   * after the accident.
   */
  private RestorePoints.Choice choice(ShardStore store) {
    Optional<String> text = Optional.ofNullable(at).map(String::strip);
    if (text.filter(RestorePoint.Name::isId).isPresent()) {
      return new RestorePoints.Choice(Optional.empty(), text, allowsGaps);
    }
    try {
      Optional<Instant> time =
          text.map(it -> OffsetDateTime.parse(it.replaceFirst(" ", "T")).toInstant());
      var choice = new RestorePoints.Choice(time, allowsGaps);
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      refuse(
          time.filter(now.plusSeconds(60)::isBefore).isPresent()
              && await(store.shard(), () -> RestorePoints.list(store)).names().stream()
                  .noneMatch(choice::names),
          "--at is in the future: it is now " + now);
      return choice;
    } catch (DateTimeParseException e) {
      throw new UsageException(
          "--at needs a time with its zone, such as 2026-05-04T09:30:00Z or 2026-05-04T11:30+02:00, or an id from --list, not "
              + at);
    }
  }

  private void list(Shard shard, ObjectStore store) {
    RestorePoints points = await(shard, () -> RestorePoints.list(new ShardStore(store, shard)));
    if (points.names().isEmpty()) {
      throw new ClientException(
          "the bucket has no restore point: check remote.storage.url and remote.backup.enable. --dry-run shows a backup of 0.3.0");
    }
    print("%-26s%-10s%-12s%-12s %s".formatted("TIME", "STATE", "GENERATION", "ID", "STORED"));
    for (RestorePoint.Name it : points.names()) {
      print(
          "%-26s%-10s%-12d%-12s %s"
              .formatted(
                  it.time(),
                  it.isComplete() ? "complete" : "partial",
                  it.generation(),
                  it.id(),
                  Instant.ofEpochMilli(it.storedMs()).truncatedTo(ChronoUnit.SECONDS)));
    }
    if (!points.names().getLast().isComplete()) {
      await(shard, () -> points.names().getLast().read(points.store()))
          .gaps()
          .forEach(it -> print("The newest lacks " + it));
    }
  }

  private void restoreCluster(BrokerConfig server, Shard shard, ObjectStore store)
      throws IOException {
    if (!server.backup().isEnabled()) {
      throw new ClientException(config + " needs remote.backup.enable=true and remote.backup.key");
    }
    var target =
        new ClusterRestore.Target(
            newClusterId(),
            places(server),
            Set.copyOf(without),
            choice(new ShardStore(store, shard)));
    Supplier<ClusterImage> restore =
        () ->
            await(
                shard,
                () -> new ClusterRestore(shard, store, server, this::print).run(target, mode()));
    if (!mode().writes()) {
      print("The cluster would have %d topics.".formatted(restore.get().topics().size()));
      return;
    }
    if (server.cluster().zooKeeper().isPresent()) {
      throw new ClientException(
          "a cluster is restored without zookeeper.connect; afterwards, barnabas metadata move --to-zookeeper takes it there");
    }
    MetadataFolder folder = new MetadataFolder(server);
    boolean isOnlyVoter = folder.isOnlyVoter(standalone);
    LogDirectories directories = new LogDirectories(server);
    requireUnused(directories, folder, target.clusterId());
    UnstorableTopics.refuse(
        server.storage().logDirs(),
        () -> {
          var trial = new ClusterRestore(shard, store, server, _ -> {});
          return await(shard, () -> trial.run(target, ClusterRestore.Mode.DRY_RUN)).topics();
        });
    ClusterImage image = restore.get();
    directories.format(unformatted(server, target.clusterId()), target.clusterId());
    boolean hasFirstVoter;
    try (Closeable _ = folder.lock()) {
      // The first-voter claim is permanent, so make it only after the steps that may reject this
      // node.
      String voter = folder.logNamesVoters() ? server.nodeId() + " " + folder.directoryId() : "";
      String restoreId = target.clusterId() + "-" + BucketClaim.of(image).generation();
      hasFirstVoter =
          !folder.logNamesVoters()
              || await(
                  shard,
                  () ->
                      new FirstVoterClaim(new ShardStore(store, shard), restoreId)
                          .settle(voter, isOnlyVoter));
      Optional<Path> earlier =
          folder.replaceBy(
              folder.fetches(isOnlyVoter)
                  ? folder.prepareEmpty()
                  : folder.prepare(new MetadataCopy(image, 1), isOnlyVoter));
      if (earlier.isPresent()) {
        new NioVolume().deleteRecursively(earlier.get());
      }
    }
    print(
        "Node %d is ready%s. When all nodes are, start them: they download the %d topics."
            .formatted(
                server.nodeId(),
                folder.fetches(isOnlyVoter) ? " to join the first voter" : "",
                image.topics().size()));
    if (!hasFirstVoter) {
      print(
          "No node is the first voter yet, so the cluster can't form. Run this command with --standalone on one controller.");
    }
    print(RETENTION);
  }

  private String newClusterId() {
    if (clusterId == null && !mode().writes()) {
      return "";
    }
    if (clusterId == null || !clusterId.matches("[\\w-]{22}")) {
      throw new UsageException(
          "--cluster-id needs a new id, the same on all nodes; kafka-storage.sh random-uuid prints one");
    }
    return clusterId;
  }

  private List<ReplicaSpread.Place> places(BrokerConfig server) {
    if (brokers.isEmpty() && server.cluster().isAlone()) {
      return List.of(new ReplicaSpread.Place(server.nodeId(), null));
    }
    if (brokers.isEmpty() && !mode().writes()) {
      return List.of();
    }
    Map<Integer, ReplicaSpread.Place> places = new TreeMap<>();
    for (String broker : brokers) {
      String[] parts = broker.strip().split(":", 2);
      if (!parts[0].matches("\\d{1,9}") || places.containsKey(Integer.valueOf(parts[0]))) {
        throw new UsageException(
            "--brokers needs distinct ids, as 1,2,3 or 1:a,2:b, not " + broker);
      }
      int id = Integer.parseInt(parts[0]);
      places.put(id, new ReplicaSpread.Place(id, parts.length == 2 ? parts[1] : null));
    }
    String role = server.cluster().isBroker() ? "one of them" : "not a broker";
    refuse(
        places.isEmpty()
            || places.containsKey(server.nodeId()) != server.cluster().isBroker()
            || (server.cluster().isAlone() && places.size() > 1),
        "--brokers takes the ids of all brokers of the new cluster, such as 1,2,3. This node has node.id=%d, and is %s"
            .formatted(
                server.nodeId(),
                server.cluster().isAlone()
                    ? "configured as the only broker, so leave out --brokers"
                    : role));
    return List.copyOf(places.values());
  }

  /**
   * Throws if the directories hold data. Only leftovers of an earlier run of this restore, or of a
   * refused startup, may be overwritten.
   */
  private static void requireUnused(LogDirectories directories, MetadataFolder folder, String id)
      throws IOException {
    Volume volume = new NioVolume();
    boolean isUsed =
        volume.exists(folder.path())
            && (folder.hasSegments() || !folder.clusterId().equals(Optional.of(id)));
    boolean hasPartitions = false;
    for (Path path : directories.paths()) {
      volume.createDirectoriesDurably(path.toAbsolutePath());
      isUsed |= LogDirectories.isFormatted(path) && !isOf(path, id);
      hasPartitions |=
          volume.list(path).stream()
              .map(Volume.Entry::name)
              .anyMatch(
                  it ->
                      !it.startsWith("__cluster_metadata")
                          && PartitionFolder.parse(it).isPresent());
    }
    if (hasPartitions || (isUsed && !folder.isOfUnusedCluster())) {
      throw new ClientException(
          "a restore needs empty directories, and there is data in %s or %s"
              .formatted(directories.paths(), folder.path()));
    }
  }

  /**
   * Returns the directories to format, including any that a refused startup formatted with another
   * cluster id.
   */
  private static List<Path> unformatted(BrokerConfig server, String clusterId) {
    Path metadata = Path.of(server.storage().metadataLogDir());
    return Stream.concat(
            new LogDirectories(server).paths().stream(),
            Stream.of(metadata).filter(LogDirectories::isFormatted))
        .filter(it -> !isOf(it, clusterId))
        .distinct()
        .toList();
  }

  private static boolean isOf(Path directory, String clusterId) {
    return LogDirectories.isFormatted(directory)
        && clusterId.equals(LogDirectories.metadata(directory).get("cluster.id"));
  }

  private void restoreTopic(String wanted, BackupConfig backup, Shard shard, ObjectStore store) {
    try (Cluster cluster = connection.clusterWithOwnLogin()) {
      DescribeClusterResponse found =
          cluster.askController(new DescribeClusterRequest(), DescribeClusterResponse.class);
      ServerErrorException.check(found.errorCode(), found.errorMessage());
      int size = found.brokers().size();
      TopicRestore restore =
          new TopicRestore(shard, store, backup, choice(new ShardStore(store, shard)), this::print);
      TopicRestore.Plan plan =
          await(
              shard,
              () -> restore.plan(found.clusterId(), wanted, Optional.ofNullable(newName), size));
      var returning = new RestoredTopicCreator(cluster, plan, this::print);
      returning.validate();
      if (!isDryRun) {
        returning.create(await(shard, plan::seal));
        print(RETENTION);
      }
    }
  }

  private static <T> T await(Shard shard, Supplier<CompletionStage<T>> work) {
    try {
      return CompletableFuture.supplyAsync(work, shard).thenCompose(it -> it).join();
    } catch (CompletionException e) {
      throw new ClientException(String.valueOf(Stages.causeOf(e).getMessage()), e);
    }
  }

  private void print(String line) {
    console.out().println(line);
    console.out().flush();
  }
}
