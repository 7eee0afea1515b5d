package io.barnabas.cli.cluster.balance;

import static io.barnabas.cli.Patience.patiently;

import io.barnabas.cli.reassign.Disks;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.PartitionMove;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.cluster.Racks;
import io.barnabas.metadata.placement.Layout;
import io.barnabas.metadata.placement.PartitionLoad;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Measures what partitions cost their brokers: their size, and how much is written to them. */
record ClusterLoads(Cluster cluster) {
  /**
   * What a plan begins with. Brokers that the controller drains are leaving too.
   *
   * @param watch the time in which what is written is counted
   */
  Layout layout(Set<Integer> leaving, Duration watch) throws InterruptedException {
    List<PartitionLoad> partitions = measure(watch);
    Map<Integer, Long> room = roomBytes();
    Set<Integer> allLeaving = new TreeSet<>(leaving);
    allLeaving.addAll(patiently(cluster, () -> new Racks(cluster).draining()));
    cluster.refresh();
    Set<Integer> inService = cluster.view().nodes().keySet();
    List<Place> brokers = patiently(cluster, new Racks(cluster)::brokers);
    Set<Integer> down =
        brokers.stream()
            .map(Place::broker)
            .filter(id -> !inService.contains(id))
            .collect(Collectors.toSet());
    return new Layout(brokers, down, allLeaving, partitions, room);
  }

  /** What more each broker can take; less than an empty partition where it is cordoned. */
  private Map<Integer, Long> roomBytes() {
    Map<Integer, Long> room = new HashMap<>(Disks.of(cluster).roomBytes());
    patiently(
            cluster,
            () -> cluster.view().nodes().keySet().stream().filter(this::isCordoned).toList())
        .forEach(broker -> room.put(broker, -1L));
    return room;
  }

  private boolean isCordoned(int broker) {
    return cluster
        .ask(broker, new DescribeLogDirsRequest().topics(List.of()), DescribeLogDirsResponse.class)
        .results()
        .stream()
        .filter(it -> it.errorCode() == ErrorCode.NONE.code())
        .map(it -> it.isCordoned())
        .reduce(Boolean::logicalAnd)
        .orElse(false);
  }

  /**
   * Looks twice at all partitions. One that is being moved counts where it is going.
   *
   * @param between the time between the two looks, in which what is written is counted
   */
  private List<PartitionLoad> measure(Duration between) throws InterruptedException {
    Map<TopicPartition, Long> before = Disks.of(cluster).sizeBytes();
    Thread.sleep(between);
    Map<TopicPartition, Long> after = Disks.of(cluster).sizeBytes();
    Map<TopicPartition, PartitionMove> ongoing =
        patiently(cluster, new ReassignmentAdmin(cluster)::ongoing);
    List<PartitionLoad> loads = new ArrayList<>();
    for (TopicView topic : cluster.describeAllTopics().allTopics()) {
      for (PartitionView one : topic.partitions()) {
        TopicPartition name = new TopicPartition(topic.name(), one.index());
        PartitionMove move = ongoing.get(name);
        long bytes = after.getOrDefault(name, 0L);
        long written = Math.max(0, bytes - before.getOrDefault(name, bytes));
        loads.add(
            new PartitionLoad(
                topic.name(),
                one.index(),
                move == null ? one.replicas() : move.goal(),
                bytes,
                written * 1_000 / Math.max(1, between.toMillis())));
      }
    }
    return loads;
  }
}
