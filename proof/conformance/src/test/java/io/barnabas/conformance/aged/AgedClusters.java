package io.barnabas.conformance.aged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.store.RestorePoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;

/**
 * Two running clusters that together hold every kind of aged log. The primary has three brokers, of
 * which node 1 is also the controller. The secondary is restored from a backup, and mirrors topics
 * of the primary.
 */
final class AgedClusters implements AutoCloseable {
  private static final String BARNABAS = "io.barnabas.cli.front.BarnabasCommand";

  private final Path folder;
  private final int controllerPort = Ports.free();
  private final List<AgedLog> logs = new ArrayList<>();
  private final List<BrokerProcess> processes = new ArrayList<>();
  private final List<Endpoint> endpoints = new ArrayList<>();

  AgedClusters(Path folder) {
    this.folder = folder;
  }

  /** Starts the clusters and ages their logs. */
  List<AgedLog> age() throws IOException {
    Endpoint primary = connect(start(primaryNode(1)));
    for (Aging aging : Aging.values()) {
      logs.add(aging.create(primary));
    }
    tier(primary);
    schedule(primary);
    mirror(primary, restore());
    truncateAndRepair(primary);
    logs.forEach(AgedLog::awaitSettled);
    return logs;
  }

  /** A tiered topic can't be compacted, but it can have been. */
  private void tier(Endpoint primary) {
    for (AgedLog log : aged(primary, "tiered", Aging.ABORTED, Aging.MANY_PRODUCERS)) {
      log.set("cleanup.policy", "delete");
      log.set("remote.storage.enable", "true");
      log.set("local.retention.bytes", "1");
      log.awaitOffset(OffsetSpec.earliestLocal(), log.roll());
      logs.add(log);
    }
  }

  /** Each record is delivered in its own transaction, which makes its offset predictable. */
  private void schedule(Endpoint primary) {
    AgedLog target = AgedLog.create(primary, "schedule-target", 1);
    primary.create("schedule", List.of(1), Map.of("schedule.target", target.topic()));
    for (int i = 0; i < 4; i++) {
      var record = new ProducerRecord<>("schedule", "key-" + i, "due-" + i);
      record.headers().add("schedule-delay", "10ms".getBytes(UTF_8));
      var acknowledgement = primary.producer().send(record);
      primary.producer().flush();
      Endpoint.get(acknowledgement);
      target.expect(2L * i, record.key(), record.value());
      target.awaitMarker();
    }
    logs.add(target);
  }

  private Endpoint restore() throws IOException {
    Path bucket = Files.createDirectories(folder.resolve("backup"));
    // The backup begins after the aging, because it keeps compacted-away records for a while.
    BrokerProcess aging = start(Endpoint.settings(folder.resolve("lost")));
    List<AgedLog> saved;
    try (Endpoint endpoint = new Endpoint(aging.broker())) {
      saved =
          aged(
              endpoint,
              "restored",
              Aging.MANY_PRODUCERS,
              Aging.ABORTED_TAIL,
              Aging.ABORTED,
              Aging.TRIMMED);
    }
    aging.stop();
    BrokerProcess lost = start(backedUpNode("lost", bucket));
    AgedLog gaps;
    try (Endpoint endpoint = new Endpoint(lost.broker())) {
      gaps = AgedLog.create(endpoint, "restored-with-gaps", 1);
      // A restore drops all that was uploaded together with a corrupt batch.
      writeFiveBatches(gaps, () -> awaitRestorePoint(bucket));
    }
    lost.stop();
    loseBatches(gaps, bucket);
    BrokerSettings settings = backedUpNode("secondary", bucket);
    Path file = Files.writeString(folder.resolve("restore.properties"), settings.properties());
    run(BARNABAS, "restore --cluster-id AAAAAAAAAAIAAAAAAAAAAg --take-over --allow-gaps -c", file);
    Endpoint secondary = connect(start(settings));
    saved.forEach(it -> logs.add(it.copiedTo(secondary)));
    logs.add(gaps.copiedTo(secondary));
    return secondary;
  }

  private static void awaitRestorePoint(Path bucket) {
    Instant now = Instant.now();
    Eventually.holds(() -> newestPoint(bucket).isAfter(now), () -> newestPoint(bucket));
  }

  private static Instant newestPoint(Path bucket) {
    try {
      return RestorePoints.newestComplete(bucket);
    } catch (IOException noPointYet) {
      return Instant.EPOCH;
    }
  }

  private void mirror(Endpoint primary, Endpoint secondary) throws IOException {
    List<AgedLog> sources =
        aged(
            primary,
            "mirrored",
            Aging.MANY_PRODUCERS,
            Aging.ABORTED_TAIL,
            Aging.ABORTED,
            Aging.EXPIRED);
    run(
        "io.barnabas.cli.mirrors.ClusterMirrorsCommand",
        "--create --mirror primary --topics mirrored-.* --config bootstrap.servers=%s --bootstrap-server"
            .formatted(primary.server()),
        secondary.server());
    sources.forEach(it -> logs.add(it.mirroredTo(secondary)));
  }

  /**
   * Leaves node 2 as the leader of a truncated, a repaired and a salvaged log, and of a log whose
   * last records compaction has removed because they have no keys.
   */
  private void truncateAndRepair(Endpoint primary) throws IOException {
    BrokerSettings two = primaryNode(2);
    BrokerSettings three = primaryNode(3);
    BrokerProcess leader = start(two);
    BrokerProcess follower = start(three);
    AgedLog repaired = Aging.MANY_PRODUCERS.apply(AgedLog.create(primary, "repaired", 2, 1));
    AgedLog salvaged = AgedLog.create(primary, "salvaged", 2);
    writeFiveBatches(salvaged, () -> {});
    AgedLog truncated = AgedLog.create(primary, "truncated", 2, 3);
    truncated.write(0, 50);
    AgedLog tail = AgedLog.create(primary, "removed-tail", 2, 3);
    tail.write(0, 20);
    tail.write(primary.producer(), Collections.nCopies(50, null), 50);
    awaitPreferredLeader(truncated);
    awaitPreferredLeader(tail);
    follower.stop();
    // Truncating this record leaves an empty active segment, so compaction reaches the log end.
    tail.endsAt(tail.roll());
    truncated.write(50, 100);
    awaitPreferredLeader(repaired);
    leader.stop();

    start(three);
    tail.set("unclean.leader.election.enable", "true");
    truncated.set("unclean.leader.election.enable", "true");
    truncated.endsAt(50);
    truncated.write(100, 130);
    loseBatches(salvaged, two.dataFolder());
    run(BARNABAS, "verify --salvage --last-copy --topic salvaged", two.dataFolder());
    repaired.corrupt(two.dataFolder(), 15);
    start(two);
    awaitPreferredLeader(tail);
    tail.compact();
    for (AgedLog log : List.of(tail, truncated, repaired, salvaged)) {
      awaitPreferredLeader(log);
      // Reading finds the corrupt batch, and the replica gives up its leadership for the repair.
      log.awaitSettled();
      awaitPreferredLeader(log);
      logs.add(log);
    }
  }

  /** Waits until all replicas are in sync, and the first one leads. */
  private static void awaitPreferredLeader(AgedLog log) {
    Admin admin = log.endpoint().admin();
    Eventually.holds(
        () -> {
          Endpoint.get(
              admin.electLeaders(ElectionType.PREFERRED, Set.of(log.partition())).partitions());
          return Endpoint.get(admin.describeTopics(List.of(log.topic())).allTopicNames())
              .values()
              .stream()
              .map(it -> it.partitions().getFirst())
              .allMatch(
                  it ->
                      it.isr().size() == it.replicas().size()
                          && it.replicas().getFirst().equals(it.leader()));
        },
        log::topic);
  }

  private static List<AgedLog> aged(Endpoint endpoint, String prefix, Aging... agings) {
    return Stream.of(agings)
        .map(it -> it.apply(AgedLog.create(endpoint, prefix + "-" + it.topic(), 1)))
        .toList();
  }

  private static void writeFiveBatches(AgedLog log, Runnable afterEach) {
    for (int from = 0; from < 50; from += 10) {
      log.write(from, from + 10);
      afterEach.run();
    }
  }

  /** Corrupts the first, the middle and the last of five batches. */
  private static void loseBatches(AgedLog log, Path files) throws IOException {
    for (int batch : List.of(0, 2, 4)) {
      log.corrupt(files, 10L * batch);
      log.forget(it -> it.offset() / 10 == batch);
    }
  }

  private BrokerSettings primaryNode(int id) throws IOException {
    Path bucket = Files.createDirectories(folder.resolve("tier"));
    BrokerSettings node =
        Endpoint.settings(folder.resolve("node-" + id))
            .with("node.id", "" + id)
            .with("process.roles", id == 1 ? "broker,controller" : "broker")
            .with("controller.listener.names", "CONTROLLER")
            .with("controller.quorum.voters", "1@127.0.0.1:" + controllerPort)
            // Hundreds of consumers start at once, which must not move the leaders.
            .with("broker.session.timeout.ms", "30000")
            .with("remote.storage.url", bucket.toUri().toString())
            .with("remote.log.manager.task.interval.ms", "200");
    Files.writeString(
        Files.createDirectories(node.dataFolder()).resolve("meta.properties"),
        "version=1\ncluster.id=4L6g3nShT-eMCtK--X86sw\nnode.id=" + id + "\n");
    String controller = id == 1 ? ",CONTROLLER://127.0.0.1:" + controllerPort : "";
    return node.with("listeners", node.configs().get("listeners") + controller);
  }

  private BrokerSettings backedUpNode(String name, Path bucket) {
    return Endpoint.settings(folder.resolve(name))
        .with("remote.storage.url", bucket.toUri().toString())
        .with("remote.backup.enable", "true")
        .with("remote.backup.key", "A".repeat(43))
        .with("remote.backup.max.lag.ms", "3000");
  }

  private BrokerProcess start(BrokerSettings settings) throws IOException {
    BrokerProcess process = BrokerProcess.start(settings);
    processes.add(process);
    process.awaitReady();
    return process;
  }

  private Endpoint connect(BrokerProcess process) {
    endpoints.add(new Endpoint(process.broker()));
    return endpoints.getLast();
  }

  private static void run(String tool, String options, Object lastArgument) throws IOException {
    Command command =
        Tools.ofBarnabas(
            tool,
            Stream.concat(Stream.of(options.split(" ")), Stream.of(lastArgument.toString()))
                .toList());
    assertThat(command.exitCode()).as("%s", command).isZero();
  }

  @Override
  public void close() throws IOException {
    endpoints.forEach(Endpoint::close);
    for (BrokerProcess process : processes) {
      process.kill();
    }
  }
}
