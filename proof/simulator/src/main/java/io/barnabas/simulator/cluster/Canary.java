package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.SeenBatch;
import io.barnabas.simulator.cluster.Accident.Scene;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A single-partition topic and its writer, created for one accident on the brokers that the
 * accident chooses. With a single replica, no peer can mask a broker's data loss.
 */
final class Canary {
  private static final int MAX_PAUSE_NS = 300_000_000;

  private final Scene scene;
  private final String topic;
  private final List<Integer> replicas;
  private final ClusterClients clients;
  private final ClusterClients.Connections connections;
  private final SimulatedPartition partition;
  private final Writer writer;
  private boolean wasReassigned;
  private int toldLeader;

  /** Returns once a record is acknowledged. */
  Canary(Scene scene, List<ClusterNode> nodes) {
    this.scene = scene;
    topic = "canary" + scene.world().nowNs();
    replicas = nodes.stream().map(ClusterNode::id).toList();
    clients = scene.site().newClients();
    connections = clients.newConnections();
    var wanted =
        new CreatableTopic()
            .name(topic)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(new CreatableReplicaAssignment().brokerIds(replicas)));
    insist(replicas.getFirst(), 7, new CreateTopicsRequest().topics(List.of(wanted)), this::exists);
    partition = SimulatedPartition.of(scene.cluster(), scene.cluster().topic(topic), 0);
    writer = new Writer(clients, partition, 0, Writer.FIRST_PRODUCER_ID, MAX_PAUSE_NS, null);
    writer.start();
    require(() -> acknowledged() > 0, "takes no first write");
  }

  private boolean exists() {
    return scene.cluster().partition(topic, 0) != null;
  }

  PartitionImage image() {
    return partition.image();
  }

  int acknowledged() {
    return clients.acknowledged();
  }

  /** Whether the balancer has moved the partition. From then on, only its records are checked. */
  boolean wasReassigned() {
    wasReassigned |= !image().replicas().equals(replicas);
    return wasReassigned;
  }

  Canary movedTo(ClusterNode node, Path directory) {
    insist(
        node.id(),
        2,
        Site.moveLog(topic, 0, directory),
        () -> wasReassigned() || node.volume().exists(directory.resolve(partition.toString())));
    requireWrites("after its move");
    return this;
  }

  void require(BooleanSupplier condition, String otherwise) {
    scene
        .patience()
        .poll(
            () -> wasReassigned() || condition.getAsBoolean(),
            () -> "%s %s: %s".formatted(partition, otherwise, image()));
  }

  void requireWhole() {
    require(
        () -> ClusterRun.isWhole(image()) && image().leader() == replicas.getFirst(),
        "lacks a replica or its preferred leader");
  }

  /** Requires that a batch sent after this call is acknowledged. */
  void requireWrites(String when) {
    int sent = acknowledged() + writer.inFlight();
    require(() -> acknowledged() > sent, "takes no writes " + when);
  }

  /** From now on the writer learns of a new leader only from the broker that it writes to. */
  void trustMetadata() {
    toldLeader = image().leader();
    writer.routeBy(() -> toldLeader);
    var request =
        new MetadataRequest()
            .allowAutoTopicCreation(false)
            .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(topic)));
    clients.repeat(
        500,
        () -> !exists(),
        () ->
            connections
                .to(toldLeader)
                .ask(12, request, MetadataResponse.class, this::onMetadata, () -> {}));
  }

  private void onMetadata(MetadataResponse response) {
    for (var told : response.topics().getFirst().partitions()) {
      if (told.leaderId() >= 0) {
        toldLeader = told.leaderId();
      }
    }
  }

  /**
   * Requires that the topic accepts writes and serves every acknowledged record, then deletes it.
   */
  void finish() {
    requireWrites("after the accident");
    clients.stop();
    scene.patience().poll(writer::isIdle, () -> partition + " never acknowledges a batch");
    List<SeenBatch> batches = new ArrayList<>();
    scene
        .patience()
        .poll(
            () -> {
              batches.addAll(fetch(endOf(batches)));
              return endOf(batches) >= partition.history().promisedEnd();
            },
            () ->
                "%s does not serve the acknowledged offset %d"
                    .formatted(partition, endOf(batches)));
    partition.history().readWhole(0, batches, endOf(batches));
    insist(
        replicas.getFirst(),
        5,
        new DeleteTopicsRequest().topicNames(List.of(topic)),
        () -> !exists());
  }

  private static long endOf(List<SeenBatch> batches) {
    return batches.isEmpty() ? 0 : batches.getLast().lastOffset() + 1;
  }

  private List<SeenBatch> fetch(long offset) {
    var wanted = new FetchRequest.FetchPartition().fetchOffset(offset).partitionMaxBytes(1 << 20);
    var request =
        new FetchRequest()
            .topics(
                List.of(new FetchRequest.FetchTopic().topic(topic).partitions(List.of(wanted))));
    return ask(image().leader(), 12, request, FetchResponse.class)
        .map(it -> it.responses().getFirst().partitions().getFirst().records())
        .map(it -> BatchFormat.decode(WireClient.bytes(it)))
        .orElse(List.of());
  }

  private void insist(int broker, int version, Message request, BooleanSupplier isDone) {
    scene
        .patience()
        .poll(
            () ->
                isDone.getAsBoolean()
                    || (ask(broker, version, request, Message.class).isPresent()
                        && scene.patience().waitFor(isDone, MAX_PAUSE_NS)),
            () -> request + " has no effect");
  }

  private <R extends Message> Optional<R> ask(
      int broker, int version, Message request, Class<R> type) {
    CompletableFuture<Optional<R>> response = new CompletableFuture<>();
    connections
        .to(broker)
        .ask(
            version,
            request,
            type,
            it -> response.complete(Optional.of(it)),
            () -> response.complete(Optional.empty()));
    scene
        .patience()
        .require(response::isDone, "Broker %d does not respond to %s".formatted(broker, request));
    return response.join();
  }
}
