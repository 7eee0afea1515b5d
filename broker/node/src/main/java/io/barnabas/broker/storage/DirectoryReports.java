package io.barnabas.broker.storage;

import io.barnabas.broker.partition.ReplicaFaults;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.controller.node.ReplicaDirectories;
import io.barnabas.metadata.election.EarlyVerdict;
import io.barnabas.metadata.election.Remainder;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AssignReplicasToDirsRequest;
import io.barnabas.protocol.message.AssignReplicasToDirsRequest.DirectoryData;
import io.barnabas.protocol.message.AssignReplicasToDirsRequest.PartitionData;
import io.barnabas.protocol.message.AssignReplicasToDirsRequest.TopicData;
import io.barnabas.protocol.message.AssignReplicasToDirsResponse;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.repair.Standing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the controller in which log directory each replica is, and which directories work
 * (KIP-858). A replica that steps back is reported in a directory that does not exist. It compares
 * what is with what the metadata say, so a report that got lost is made again. To be used on the
 * home shard.
 */
public final class DirectoryReports {
  private static final long LOOK_EVERY_MS = 1_000;
  private static final long SOON_MS = 10;

  /** Kafka's controllers take no more than 2,250 at a time. */
  private static final int MAX_REPLICAS = 2_000;

  private final Shard home;
  private final Tasks tasks;
  private final int nodeId;
  private final ControllerLink controller;
  private final LogDirs logDirs;
  private final LogDirWatch watch;
  private final ReplicaFaults faults;

  /** When the metadata were last found right. */
  private @Nullable Version agreedAt;

  private boolean isOn;
  private @Nullable SlowDisks slowDisks;

  /**
   * @param imageOffset counts once there was a fault: a report may take effect after its reason has
   *     passed
   */
  private record Version(long additions, long faultChanges, long imageOffset) {}

  /**
   * @param ifSpare null unless the replica only leaves because its disk is slow
   */
  private record Replica(
      Uuid directory, Uuid topicId, int partition, @Nullable Remainder ifSpare) {}

  public DirectoryReports(
      Shard home,
      BrokerConfig config,
      ControllerLink controller,
      LogDirs logDirs,
      LogDirWatch watch,
      ReplicaFaults faults) {
    this.faults = faults;
    this.home = home;
    this.tasks = new Tasks(home);
    this.nodeId = config.nodeId();
    this.controller = controller;
    this.logDirs = logDirs;
    this.watch = watch;
  }

  /** Also reports replicas as suspended whose slow disk holds their partition back. */
  public void include(SlowDisks disks) {
    slowDisks = disks;
  }

  /**
   * Begins to report.
   *
   * @param registration makes the request with which this run has registered
   */
  public void start(long brokerEpoch, Supplier<BrokerRegistrationRequest> registration) {
    isOn = true;
    Task reports =
        tasks.loop(
            "directory assignment",
            new Backoff(SOON_MS, LOOK_EVERY_MS),
            () -> report(brokerEpoch, registration).thenApply(_ -> LOOK_EVERY_MS));
    // A disk takes many partitions with it; they go into one report.
    faults.tell(() -> home.execute(() -> reports.runWithin(SOON_MS)));
    if (slowDisks != null) {
      SlowDisks disks = slowDisks;
      disks.tell(() -> reports.runWithin(0));
      // A slow replica may be needed again, or no longer lead.
      controller.addListener(
          (_, _, _) -> reports.runWithin(disks.isAnyAvoided() ? 0 : LOOK_EVERY_MS));
    }
    reports.runNow();
  }

  /** The directories that have failed, for heartbeats. The protocol can't say that all have. */
  public List<Uuid> failed() {
    return isOn && !ids(true).isEmpty() ? ids(false) : List.of();
  }

  private List<Uuid> ids(boolean usable) {
    return logDirs.owned().stream()
        .filter(it -> watch.isUsable(it.path()) == usable)
        .map(it -> logDirs.directoryId(it.path()))
        .toList();
  }

  private CompletionStage<?> report(long epoch, Supplier<BrokerRegistrationRequest> registration) {
    BrokerRegistration self = controller.image().brokers().get(nodeId);
    if (self != null && self.epoch() == epoch && !self.logDirs().containsAll(ids(true))) {
      // A directory works again. Only a registration can say so; that of the same run keeps its
      // epoch.
      return controller.submit(new Command.RegisterBroker(registration.get().logDirs(ids(true))));
    }
    if (self != null && self.isInService() && !Collections.disjoint(self.logDirs(), failed())) {
      // Only a heartbeat can say that a directory has failed, and the next may be seconds away.
      return controller.submit(
          new Command.BrokerHeartbeat(
              new BrokerHeartbeatRequest()
                  .brokerId(nodeId)
                  .brokerEpoch(epoch)
                  .currentMetadataOffset(controller.image().offset())
                  .offlineLogDirs(failed())));
    }
    ClusterImage image = controller.image();
    long changes = faults.changes() + (slowDisks == null ? 0 : slowDisks.changes());
    Version version =
        new Version(logDirs.placement().additions(), changes, changes == 0 ? 0 : image.offset());
    List<Replica> misplaced = version.equals(agreedAt) ? List.of() : misplaced();
    if (misplaced.isEmpty()) {
      agreedAt = version;
    }
    return Stages.each(
        home,
        misplaced.stream().gather(Gatherers.windowFixed(MAX_REPLICAS)).toList(),
        1,
        some ->
            controller
                .submit(new Command.AssignReplicasToDirs(request(epoch, some)))
                .thenAccept(response -> noteHandovers(image, some, response)));
  }

  /** A hung leader serves until the controller has agreed, for there may be no controller. */
  private void noteHandovers(
      ClusterImage image, List<Replica> reported, AssignReplicasToDirsResponse response) {
    Map<Uuid, Set<Integer>> accepted = new HashMap<>();
    for (var directory : response.directories()) {
      for (var topic : directory.topics()) {
        Set<Integer> numbers = accepted.computeIfAbsent(topic.topicId(), _ -> new HashSet<>());
        topic.partitions().stream()
            .filter(it -> it.errorCode() == ErrorCode.NONE.code())
            .forEach(it -> numbers.add(it.partitionIndex()));
      }
    }
    for (Replica it : reported) {
      if (slowDisks != null
          && it.ifSpare() == Remainder.ONE
          && accepted.getOrDefault(it.topicId(), Set.of()).contains(it.partition())) {
        TopicImage topic = Objects.requireNonNull(image.topics().find(it.topicId()));
        slowDisks.onLeft(
            new TopicPartition(topic.name(), it.partition()),
            topic.partitions().get(it.partition()).leaderEpoch());
      }
    }
  }

  private List<Replica> misplaced() {
    List<Replica> found = new ArrayList<>();
    for (TopicImage topic : controller.image().topics().all()) {
      for (int number = 0; number < topic.partitions().size(); number++) {
        ReplicaSet replicas = topic.partitions().get(number).replicaSet();
        if (replicas.replicas().contains(nodeId)) {
          Replica actual = replicaOf(topic, number);
          // Kafka's controller lets an offline replica back into the ISR.
          boolean isBack =
              replicas.isOffline(nodeId)
                  && replicas.isr().size() > 1
                  && replicas.isr().contains(nodeId);
          if (isBack || !actual.directory().equals(replicas.directoryOf(nodeId))) {
            found.add(actual);
          }
        }
      }
    }
    return found;
  }

  private Replica replicaOf(TopicImage topic, int number) {
    TopicPartition partition = new TopicPartition(topic.name(), number);
    List<LogDirectory> places = logDirs.placement().directoriesOf(partition);
    Standing standing = places.isEmpty() ? Standing.LOST : faults.standingOf(partition);
    SlowDisks.Judgement judged =
        standing == Standing.ONLINE && slowDisks != null
            ? slowDisks.judge(places.getFirst().path(), controller.image(), topic, number)
            : SlowDisks.Judgement.STAY;
    Remainder ifSpare = judged.verdict() == EarlyVerdict.LEAVE ? judged.remainder() : null;
    Uuid directory =
        switch (ifSpare != null ? Standing.SUSPENDED : standing) {
          case ONLINE -> logDirs.directoryId(places.getFirst().path());
          case SUSPENDED -> ReplicaSet.SUSPENDED_DIRECTORY;
          case LOST -> ReplicaSet.LOST_DIRECTORY;
        };
    return new Replica(directory, topic.id(), number, ifSpare);
  }

  private AssignReplicasToDirsRequest request(long epoch, List<Replica> replicas) {
    Map<Uuid, Map<Uuid, TopicData>> byDirectory = new LinkedHashMap<>();
    for (Replica replica : replicas) {
      byDirectory
          .computeIfAbsent(replica.directory(), _ -> new LinkedHashMap<>())
          .computeIfAbsent(
              replica.topicId(), id -> new TopicData().topicId(id).partitions(new ArrayList<>()))
          .partitions()
          .add(
              new PartitionData()
                  .partitionIndex(replica.partition())
                  .unknownTaggedFields(
                      Stream.ofNullable(replica.ifSpare())
                          .map(ReplicaDirectories::ifSpare)
                          .toList()));
    }
    List<DirectoryData> directories = new ArrayList<>();
    byDirectory.forEach(
        (id, topics) ->
            directories.add(new DirectoryData().id(id).topics(List.copyOf(topics.values()))));
    return new AssignReplicasToDirsRequest()
        .brokerId(nodeId)
        .brokerEpoch(epoch)
        .directories(directories);
  }

  /** Reports no more. */
  public void close() {
    isOn = false;
    tasks.close();
  }
}
