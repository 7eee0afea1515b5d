package io.barnabas.simulator.mixed;

import io.barnabas.config.BalancerConfig;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse;
import io.barnabas.protocol.message.AlterReplicaLogDirsResponse;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.cluster.Site;
import io.barnabas.simulator.cluster.StoredLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Commands that move replicas: drains, reassignments, and moves between log directories. */
final class PlacementCommands {
  private static final int RECORD_BATCHES = 2;

  private PlacementCommands() {}

  /**
   * Imitates {@code barnabas cluster drain}, until it would print "is empty and may be stopped".
   */
  static void drain(Command.Desk desk) {
    SiteClient cluster = desk.cluster();
    int drained = 1 + desk.scene().chance().nextInt(cluster.site().brokerPorts().size());
    cluster.configure(
        ConfigResource.ALL_BROKERS, Map.of(BalancerConfig.DRAIN, Integer.toString(drained)));
    Supplier<Optional<String>> isUnassigned =
        () -> Command.Rule.expect(topicsOn(cluster.site().image(), drained), List.of());
    Supplier<Optional<String>> hasNoLog =
        () -> Command.Rule.expect(TopicCommands.directoriesOf(desk, drained, _ -> true), List.of());
    desk.scene()
        .resolve(
            () ->
                isUnassigned
                    .get()
                    .or(hasNoLog)
                    .map(it -> "The draining broker " + drained + " " + it));
    if (desk.scene().chance().chance(200)) {
      cluster.configure(ConfigResource.ALL_BROKERS, Map.of(BalancerConfig.DRAIN, ""));
      return;
    }
    String promise = "broker %d of %s is empty and may be stopped".formatted(drained, cluster);
    desk.promises().keepAlways(promise, isUnassigned);
    desk.promises().keep(promise, hasNoLog);
    ConfigCommands.configureCluster(desk);
  }

  private static List<String> topicsOn(ClusterImage image, int broker) {
    return image.topics().all().stream()
        .filter(topic -> topic.partitions().stream().anyMatch(it -> it.replicas().contains(broker)))
        .map(TopicImage::name)
        .toList();
  }

  static void reassign(Command.Desk desk) {
    SiteClient cluster = desk.cluster();
    Partition partition = TopicCommands.create(desk, "reassigned", 1, 2);
    Runnable requireRecords = fill(desk, partition);
    List<Integer> goal = new ArrayList<>();
    // A request without a response may still take effect, so change the target replicas only if
    // they are permanently invalid.
    cluster.insist(
        () -> {
          if (goal.isEmpty()
              || !Collections.disjoint(goal, Drains.of(cluster.site().image()).brokers())) {
            goal.clear();
            goal.addAll(someBrokers(desk));
          }
          return tryReassign(cluster, partition, goal);
        },
        ErrorCode.NONE::equals);
    List<Integer> ports = goal.stream().map(cluster::port).toList();
    desk.scene()
        .patience()
        .require(
            () -> cluster.replicas(partition).equals(ports),
            partition + " is never reassigned to " + goal);
    requireRecords.run();
    if (!cluster.site().mix().has(Feature.BALANCER)) {
      desk.promise(
          "reassigned",
          broker ->
              Command.Rule.expect(
                  TopicCommands.replicasOf(desk, broker, partition.topic()), List.of(goal)));
    }
  }

  private static List<Integer> someBrokers(Command.Desk desk) {
    SeededRandomness chance = desk.scene().chance();
    int brokers = desk.cluster().site().brokerPorts().size();
    return Stream.generate(() -> 1 + chance.nextInt(brokers))
        .distinct()
        .limit(chance.chance(500) ? 2 : 3)
        .toList();
  }

  private static Optional<ErrorCode> tryReassign(
      SiteClient cluster, Partition partition, List<Integer> goal) {
    var wanted =
        new AlterPartitionReassignmentsRequest.ReassignablePartition()
            .partitionIndex(partition.index())
            .replicas(goal);
    var topic =
        new AlterPartitionReassignmentsRequest.ReassignableTopic()
            .name(partition.topic())
            .partitions(List.of(wanted));
    return cluster
        .ask(
            cluster.anyBroker(),
            1,
            new AlterPartitionReassignmentsRequest().topics(List.of(topic)),
            AlterPartitionReassignmentsResponse.class)
        .filter(it -> it.errorCode() == 0)
        .map(
            it ->
                WireClient.errorOf(it.responses().getFirst().partitions().getFirst().errorCode()));
  }

  static void moveLog(Command.Desk desk) {
    SiteClient cluster = desk.cluster();
    Partition partition = TopicCommands.create(desk, "moved", 1, 3);
    Runnable requireRecords = fill(desk, partition);
    int port = desk.scene().chance().oneOf(cluster.replicas(partition));
    int mover = 1 + cluster.site().brokerPorts().indexOf(port);
    Path directory = desk.scene().chance().oneOf(cluster.site().mix().dataDirectories());
    // The move no longer applies if the balancer removes the replica, or if the log is lost and
    // recreated in any directory.
    BooleanSupplier isVoid =
        () ->
            !cluster.replicas(partition).contains(port)
                || cluster.site().hardships().mayHaveLostFiles(mover);
    var request = Site.moveLog(partition.topic(), partition.index(), directory);
    cluster.insist(
        () -> cluster.ask(port, 2, request, AlterReplicaLogDirsResponse.class),
        it ->
            it.results().getFirst().partitions().getFirst().errorCode() == 0
                || isVoid.getAsBoolean());
    Command.Rule isMoved =
        broker ->
            broker != mover || isVoid.getAsBoolean()
                ? Optional.empty()
                : Command.Rule.expect(
                    TopicCommands.directoriesOf(desk, mover, partition.topic()::equals),
                    List.of(directory.toString()));
    desk.await(isMoved);
    requireRecords.run();
    desk.promise("log moved", isMoved);
  }

  /** Writes some records. Returns the check that every replica serves them. */
  private static Runnable fill(Command.Desk desk, Partition partition) {
    SiteClient cluster = desk.cluster();
    cluster.write(partition, RECORD_BATCHES);
    StoredLog written = cluster.read(partition, 0);
    long end = written.endOffset();
    return () -> {
      for (int replica = 0; replica < cluster.replicas(partition).size(); replica++) {
        StoredLog log = cluster.read(partition, replica, 0, end, false);
        if (!log.records(end).equals(written.records(end))) {
          throw new Violation(log.name() + " has other records than before its move");
        }
      }
    };
  }
}
