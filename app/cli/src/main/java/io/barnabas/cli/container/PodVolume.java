package io.barnabas.cli.container;

import io.barnabas.backup.ClusterRestore;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.LogDirAdmin;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Stages;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.objectstore.ObjectStores;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;

/** Checks what a pod of the Helm chart may do with its volume. */
record PodVolume(BrokerConfig config) {
  private static final short SSL = 1;
  private static final short SASL_PLAINTEXT = 2;
  private static final short SASL_SSL = 3;

  private Path directory() {
    return Path.of(config.storage().logDirs().getFirst());
  }

  /**
   * Checks that the broker's replicas fit on the volume. A replaced claim gets the size in the
   * StatefulSet's template, even if the other claims were expanded.
   */
  void requireRoom(Cluster cluster, BrokerAddress anyBroker) {
    long needed = bytesOf(cluster, anyBroker, config.nodeId());
    long free = directory().toFile().getUsableSpace();
    if (needed > free) {
      throw new ClientException(
          "the replicas of broker %d take %d MB, and its volume has %d MB free. Grow the claim"
              .formatted(config.nodeId(), needed / 1_000_000, free / 1_000_000));
    }
  }

  /**
   * Returns the total size of a broker's partitions as the other replicas report it, or 0 if no
   * broker is running.
   */
  private static long bytesOf(Cluster cluster, BrokerAddress anyBroker, int broker) {
    try (BrokerConnection first = cluster.newConnection(anyBroker)) {
      // Try only once, so that a new cluster's brokers do not wait for each other.
      first.ask(new DescribeClusterRequest(), DescribeClusterResponse.class);
    } catch (ClientException _) {
      return 0;
    }
    ClusterView view = cluster.describeAllTopics();
    List<TopicPartition> own =
        view.partitions().entrySet().stream()
            .filter(it -> it.getValue().replicas().contains(broker))
            .map(Map.Entry::getKey)
            .toList();
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (int other : view.nodes().keySet()) {
      if (other != broker && !own.isEmpty()) {
        new LogDirAdmin(cluster)
            .describe(other).stream()
                .flatMap(it -> it.replicas().stream())
                .forEach(it -> sizes.merge(it.partition(), it.sizeBytes(), Math::max));
      }
    }
    return own.stream().mapToLong(it -> sizes.getOrDefault(it, 0L)).sum();
  }

  /** Refuses to create a new cluster if the bucket has a backup that could be restored instead. */
  void requireNoBackup() {
    if (!config.backup().isEnabled()) {
      return;
    }
    try (ObjectStore store = ObjectStores.open(config).orElseThrow()) {
      if (ClusterRestore.hasBackup(store).toCompletableFuture().join()) {
        throw new ClientException(
            "the volumes are empty, and the bucket has a backup. Uninstall, and install with restore.id or another tieredStorage.url");
      }
    } catch (CompletionException e) {
      throw new ClientException(
          "refusing to create a new cluster, because the bucket can't be checked for a backup: "
              + Stages.causeOf(e).getMessage(),
          e);
    }
  }

  /**
   * Returns the security features of the brokers' last registered listeners, by the chart's names
   * for them: "tls" and "logins".
   */
  Set<String> protection() throws IOException {
    String clusterId = LogDirectories.metadata(directory()).getOrDefault("cluster.id", "");
    Set<String> words = new TreeSet<>();
    for (var broker :
        MetadataCopy.read(new NioVolume(), directory(), clusterId).image().brokers().values()) {
      for (var it : broker.endpoints()) {
        if (it.securityProtocol() == SSL || it.securityProtocol() == SASL_SSL) {
          words.add("tls");
        }
        if (it.securityProtocol() == SASL_PLAINTEXT || it.securityProtocol() == SASL_SSL) {
          words.add("logins");
        }
      }
    }
    return words;
  }
}
