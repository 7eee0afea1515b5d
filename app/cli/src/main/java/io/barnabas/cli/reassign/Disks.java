package io.barnabas.cli.reassign;

import static io.barnabas.cli.Patience.patiently;

import io.barnabas.broker.storage.DiskReserve;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.LogDir;
import io.barnabas.client.admin.LogDirAdmin;
import io.barnabas.log.directory.DiskSpace;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tells how large partitions are, and how much room the brokers in service have for more.
 *
 * @param sizeBytes of each partition's largest replica
 * @param roomBytes of each broker that tells it
 */
public record Disks(Map<TopicPartition, Long> sizeBytes, Map<Integer, Long> roomBytes) {
  private static final double MB = 1e6;

  /** Asks all brokers. */
  public static Disks of(Cluster cluster) {
    return patiently(
        cluster,
        () -> {
          Disks disks = new Disks(new HashMap<>(), new HashMap<>());
          for (int broker : cluster.view().nodes().keySet()) {
            new LogDirAdmin(cluster)
                .describe(broker)
                .forEach(directory -> disks.add(broker, directory));
          }
          return disks;
        });
  }

  /** Refuses a user from whom the metadata hides topics that these brokers hold. */
  public static void requireAllVisible(Cluster cluster, Collection<Integer> brokers) {
    Set<String> hidden = new HashSet<>();
    Set<String> before = cluster.describeAllTopics().topics().keySet();
    for (int broker : brokers) {
      new LogDirAdmin(cluster)
          .describe(broker)
          .forEach(all -> all.replicas().forEach(it -> hidden.add(it.partition().topic())));
    }
    hidden.removeAll(before);
    if (!hidden.isEmpty() && !cluster.describeAllTopics().topics().keySet().containsAll(hidden)) {
      throw new ClientException(
          "some topics are hidden from this user, who needs DESCRIBE and DESCRIBE_CONFIGS on all");
    }
  }

  private void add(int broker, LogDir directory) {
    directory.replicas().forEach(it -> sizeBytes.merge(it.partition(), it.sizeBytes(), Math::max));
    if (directory.usableBytes() >= 0) {
      long room =
          DiskReserve.DEFAULT.allowed(
              new DiskSpace(directory.totalBytes(), directory.usableBytes()));
      roomBytes.merge(broker, room, DiskReserve::sum);
    }
  }

  /**
   * What a broker gives away does not count: it goes only after the copy is whole.
   *
   * @throws ClientException if a broker is to get more than it has room for
   */
  void requireRoom(
      Map<TopicPartition, List<Integer>> current, Map<TopicPartition, List<Integer>> wanted) {
    Map<Integer, Long> needed = new TreeMap<>();
    wanted.forEach(
        (partition, brokers) ->
            brokers.stream()
                .filter(broker -> !current.getOrDefault(partition, List.of()).contains(broker))
                .forEach(
                    broker ->
                        needed.merge(broker, sizeBytes.getOrDefault(partition, 0L), Long::sum)));
    needed.forEach(
        (broker, bytes) -> {
          long room = roomBytes.getOrDefault(broker, Long.MAX_VALUE);
          if (bytes > room) {
            throw new ClientException(
                String.format(
                    Locale.ROOT,
                    "Broker %d is to get %.1f MB and has room for %.1f MB. Make room, or move less at a time.",
                    broker,
                    bytes / MB,
                    room / MB));
          }
        });
  }
}
