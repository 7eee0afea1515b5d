package io.barnabas.console.broker;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.client.admin.LogDir;
import io.barnabas.client.metadata.Node;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.observability.BuildInfo;
import io.barnabas.observability.status.BrokerFigures;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.ObservedBroker;
import io.barnabas.observability.status.ObservedCluster;
import io.barnabas.observability.status.RequestFigures;
import io.barnabas.protocol.ErrorCode;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The brokers, and what only the broker that the page comes from can tell of itself.
 *
 * @param self its id; -1 in another cluster
 */
public record BrokerPage(
    List<Row> brokers, int self, @Nullable OwnProcess process, List<Api> requests) {
  private static final double US_IN_MS = 1000;
  private static final int NOBODY = -1;

  /**
   * One broker.
   *
   * @param address empty for one that is gone
   * @param leads partitions that it leads
   * @param lags replicas that are not in sync
   * @param lastAddress the last known address, even if the broker is down; empty if unknown
   */
  public record Row(
      int id,
      String address,
      boolean isController,
      int leads,
      int replicas,
      int lags,
      List<Directory> directories,
      String lastAddress,
      @Nullable String rack) {
    Row at(@Nullable Node node) {
      return node == null
          ? this
          : new Row(
              id,
              address,
              isController,
              leads,
              replicas,
              lags,
              directories,
              node.address().toString(),
              node.rack());
    }
  }

  /** A log directory. */
  public record Directory(
      String path, boolean isWorking, long totalBytes, long usableBytes, long logBytes) {}

  /** The process of the broker. */
  public record OwnProcess(long heapBytes, long maxHeapBytes, long startedMs, int processors) {
    @JsonProperty
    String version() {
      return BuildInfo.CURRENT.versionAndCommit();
    }
  }

  /** How long the requests of an API took, lately. */
  public record Api(String name, long count, double medianMs, double p99Ms, double maxMs) {}

  public static BrokerPage of(ClusterState cluster, ObservedCluster observed) {
    return observed instanceof ObservedBroker own
        ? of(cluster, own.figures())
        : new BrokerPage(
            rows(cluster, observed.cluster().fenced(), NOBODY), NOBODY, null, List.of());
  }

  /** The same with the active controller, and with the dead brokers that nobody could fence. */
  public static BrokerPage of(
      ClusterState cluster, ObservedCluster observed, ClusterHealth health) {
    BrokerPage page = of(cluster, observed);
    List<Row> rows = rows(cluster, health.brokersDown(), health.controllerId());
    return new BrokerPage(rows, page.self(), page.process(), page.requests());
  }

  private static BrokerPage of(ClusterState cluster, BrokerFigures figures) {
    Runtime runtime = Runtime.getRuntime();
    // Clients are told of some broker as the controller; only a broker itself knows.
    int controller = figures.cluster().isController() ? figures.nodeId() : NOBODY;
    return new BrokerPage(
        rows(cluster, figures.cluster().fenced(), controller),
        figures.nodeId(),
        new OwnProcess(
            runtime.totalMemory() - runtime.freeMemory(),
            runtime.maxMemory(),
            ManagementFactory.getRuntimeMXBean().getStartTime(),
            runtime.availableProcessors()),
        figures.requests().entrySet().stream()
            .map(request -> apiOf(request.getKey(), request.getValue()))
            .sorted(Comparator.comparingLong(Api::count).reversed())
            .toList());
  }

  private static List<Row> rows(ClusterState cluster, List<Integer> gone, int controller) {
    Map<Integer, String> addresses = new TreeMap<>();
    cluster.brokers().forEach(node -> addresses.put(node.id(), node.address().toString()));
    gone.forEach(id -> addresses.put(id, ""));
    return addresses.entrySet().stream()
        .map(one -> rowOf(cluster, controller, one.getKey(), one.getValue()))
        .toList();
  }

  private static Row rowOf(ClusterState cluster, int controller, int id, String address) {
    return new Row(
        id,
        address,
        id == controller,
        (int) partitions(cluster).filter(partition -> partition.leader() == id).count(),
        (int) partitions(cluster).filter(partition -> partition.replicas().contains(id)).count(),
        (int)
            partitions(cluster)
                .filter(partition -> partition.replicas().contains(id))
                .filter(partition -> !partition.inSync().contains(id))
                .count(),
        cluster.logDirs().getOrDefault(id, List.of()).stream()
            .map(BrokerPage::directoryOf)
            .toList(),
        address,
        null);
  }

  private static Stream<PartitionState> partitions(ClusterState cluster) {
    return cluster.topics().values().stream().flatMap(topic -> topic.partitions().stream());
  }

  private static Directory directoryOf(LogDir directory) {
    return new Directory(
        directory.path(),
        directory.error() == ErrorCode.NONE,
        directory.totalBytes(),
        directory.usableBytes(),
        directory.replicas().stream().mapToLong(LogDir.Replica::sizeBytes).sum());
  }

  private static Api apiOf(String name, RequestFigures requests) {
    return new Api(
        name,
        requests.count(),
        requests.recentUs().getValueAtPercentile(50) / US_IN_MS,
        requests.recentUs().getValueAtPercentile(99) / US_IN_MS,
        requests.recentUs().getMaxValue() / US_IN_MS);
  }
}
