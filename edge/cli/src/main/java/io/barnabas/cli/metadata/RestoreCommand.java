package io.barnabas.cli.metadata;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.broker.backup.ClusterRestore;
import io.barnabas.broker.backup.TopicRestore;
import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.DiskThreads;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.ThreadShard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.directory.PartitionFolder;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.objectstore.ObjectStores;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code barnabas restore}. */
@Internal
@Command(
    name = "restore",
    sortOptions = false,
    description = {
      "Make a new cluster from the backup in a bucket, or bring back a deleted topic.",
      "For a cluster, run this with the same options on each new node, then start them. The old cluster can no longer write to the bucket. After a failure, run it again."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas restore -c server.properties --dry-run",
      "  barnabas restore -c server.properties --cluster-id ID --brokers 1,2,3",
      "  barnabas restore -c server.properties --topic t --bootstrap-server host:9092"
    })
public final class RestoreCommand implements Runnable {
  private final Console console;

  @Option(
      names = {"--config", "-c"},
      paramLabel = "FILE",
      required = true,
      description = "The node's server.properties, which names the bucket. Required.")
  private Path config = Path.of("");

  @Option(names = "--dry-run", description = "Print what would be restored, and change nothing.")
  private boolean isDryRun;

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
          "Bring this deleted topic back into a running cluster. Only this uses the next two options.")
  private @Nullable String topic;

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Spec private @Nullable CommandSpec spec;

  public RestoreCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    for (String name :
        topic == null
            ? List.of("--bootstrap-server", "--command-config")
            : List.of("--cluster-id", "--brokers", "--standalone", "--without")) {
      refuse(
          Objects.requireNonNull(spec).commandLine().getParseResult().hasMatchedOption(name),
          name + (topic == null ? " needs --topic" : " does not go with --topic"));
    }
    BrokerConfig server = ServerConfigFile.read(config);
    try (DiskThreads disks = new DiskThreads(new NioVolume(), 1);
        ThreadShard shard = new ThreadShard(0, disks);
        ObjectStore store =
            ObjectStores.open(server)
                .orElseThrow(() -> new ClientException(config + " has no remote.storage.url"))) {
      if (topic == null) {
        restoreCluster(server, shard, store);
      } else {
        restoreTopic(topic, shard, store);
      }
    } catch (IOException | UncheckedIOException e) {
      throw new ClientException("can't write the log directories: " + e, e);
    }
    if (isDryRun) {
      print("Nothing was changed.");
    }
  }

  private void restoreCluster(BrokerConfig server, Shard shard, ObjectStore store)
      throws IOException {
    if (!server.backup().isEnabled()) {
      throw new ClientException(config + " needs remote.backup.enable=true and remote.backup.key");
    }
    var target = new ClusterRestore.Target(newClusterId(), places(server), Set.copyOf(without));
    Supplier<ClusterImage> restore =
        () ->
            await(
                shard,
                () -> new ClusterRestore(shard, store, server, this::print).run(target, isDryRun));
    if (isDryRun) {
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
    ClusterImage image = restore.get();
    directories.format(
        directories.paths().stream().filter(it -> !LogDirectories.isFormatted(it)).toList(),
        target.clusterId());
    try (Closeable _ = folder.lock()) {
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
  }

  private String newClusterId() {
    if (clusterId == null && isDryRun) {
      return "";
    }
    if (clusterId == null || !clusterId.matches("[\\w-]{22}")) {
      throw new UsageException(
          "--cluster-id needs a new id, the same on all nodes; kafka-storage.sh random-uuid prints one");
    }
    return clusterId;
  }

  private List<ReplicaSpread.Place> places(BrokerConfig server) {
    if (brokers.isEmpty() && (isDryRun || server.cluster().isAlone())) {
      return List.of(new ReplicaSpread.Place(server.nodeId(), null));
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
    refuse(
        places.isEmpty()
            || places.containsKey(server.nodeId()) != server.cluster().isBroker()
            || (server.cluster().isAlone() && places.size() > 1),
        "--brokers must name exactly the brokers of the cluster of node " + server.nodeId());
    return List.copyOf(places.values());
  }

  /** Only what an earlier run of this restore has left is replaced. */
  private static void requireUnused(LogDirectories directories, MetadataFolder folder, String id)
      throws IOException {
    Volume volume = new NioVolume();
    boolean isUsed =
        volume.exists(folder.path())
            && (folder.hasSegments() || !folder.clusterId().equals(Optional.of(id)));
    for (Path path : directories.paths()) {
      volume.createDirectoriesDurably(path.toAbsolutePath());
      isUsed |=
          LogDirectories.isFormatted(path)
              && !id.equals(LogDirectories.metadata(path).get("cluster.id"));
      isUsed |=
          volume.list(path).stream()
              .map(Volume.Entry::name)
              .anyMatch(
                  it ->
                      !it.startsWith("__cluster_metadata")
                          && PartitionFolder.parse(it).isPresent());
    }
    if (isUsed) {
      throw new ClientException(
          "a restore needs empty directories, and there is data in %s or %s"
              .formatted(directories.paths(), folder.path()));
    }
  }

  private void restoreTopic(String wanted, Shard shard, ObjectStore store) {
    try (Cluster cluster = connection.clusterWithOwnLogin()) {
      DescribeClusterResponse found =
          cluster.askController(new DescribeClusterRequest(), DescribeClusterResponse.class);
      ServerErrorException.check(found.errorCode(), found.errorMessage());
      int size = found.brokers().size();
      TopicRestore look = new TopicRestore(shard, store, isDryRun ? this::print : _ -> {});
      CreatableTopic planned = await(shard, () -> look.run(found.clusterId(), wanted, size, true));
      // A controller that does not know the tagged field draws a new id each time.
      Uuid id = create(cluster, planned, true);
      if (id.equals(Uuid.ZERO) || !id.equals(create(cluster, planned, true))) {
        throw new ClientException("the active controller can't restore topics: upgrade it");
      }
      if (!isDryRun) {
        TopicRestore restore = new TopicRestore(shard, store, this::print);
        create(
            cluster,
            await(shard, () -> restore.run(found.clusterId(), id.toString(), size, false)),
            false);
        print(
            "Topic %s is back. Each partition is served when its leader has downloaded it."
                .formatted(planned.name()));
      }
    }
  }

  private static Uuid create(Cluster cluster, CreatableTopic topic, boolean validateOnly) {
    var request =
        new CreateTopicsRequest()
            .topics(List.of(topic))
            .validateOnly(validateOnly)
            .timeoutMs(cluster.config().requestTimeoutMs());
    var result = cluster.askController(request, CreateTopicsResponse.class).topics().getFirst();
    ServerErrorException.check(result.errorCode(), result.errorMessage());
    return result.topicId();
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
