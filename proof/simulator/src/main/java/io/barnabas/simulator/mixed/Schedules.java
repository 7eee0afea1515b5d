package io.barnabas.simulator.mixed;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.simulator.cluster.ScheduleLedger;
import io.barnabas.simulator.cluster.ScheduleWorkload;
import io.barnabas.simulator.cluster.StoredLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Adds a schedule topic to a simulation run. If the run has a second cluster, cuts or fails the
 * topic over to that cluster.
 */
final class Schedules {
  private static final List<String> TOPICS = List.of(ScheduleLedger.SOURCE, ScheduleLedger.TARGET);
  private final Scene scene;
  private final ScheduleLedger ledger;
  private final int maxDelayMs;
  private SiteClient home;
  private ScheduleWorkload workload;

  Schedules(Scene scene, List<SiteClient> clusters, int maxDelayMs) {
    this.maxDelayMs = maxDelayMs;
    this.scene = scene;
    home = clusters.getFirst();
    ledger = new ScheduleLedger(clusters.stream().map(SiteClient::site).toList());
    // Expect deletions: the schedule topic's leaders delete delivered records.
    IntStream.range(0, 2)
        .forEach(
            it ->
                home.history(new Partition(ScheduleLedger.SOURCE, it))
                    .deletionAsked(Long.MAX_VALUE));
    clusters.forEach(
        it ->
            it.site()
                .create(
                    it == home
                        ? ScheduleWorkload.topics(it.site().mix(), scene.chance().chance(500))
                        : List.of(),
                    List.of(InternalTopics.TRANSACTIONS)));
    workload = new ScheduleWorkload(home.site(), ledger, maxDelayMs);
    workload.start();
    home.site().judgePointsBy(List.of(workload));
  }

  void moveTo(Storms storms, SiteClient second, boolean isFailover) {
    scene.tell("link");
    Link link = new Link(scene, home, second);
    second.site().watch(TOPICS);
    link.create(TOPICS);
    link.awaitTopics(TOPICS);
    second
        .site()
        .awaitKnown(
            it -> it.topics().find(ScheduleLedger.SOURCE) != null, "A node misses the mirror");
    storms.begin();
    scene.pass(3_000);
    if (isFailover) {
      failOver(storms, link);
    } else {
      cutOver(storms, link);
    }
    workload.stopWatching();
    home = second;
    workload = new ScheduleWorkload(home.site(), ledger, maxDelayMs);
    workload.start();
    storms.begin();
  }

  private void cutOver(Storms storms, Link link) {
    stopProducers();
    if (!link.locksSource() || scene.chance().chance(500)) {
      lockSource();
    }
    scene.tell("cutover");
    storms.begin();
    storms.ambush(link.target().site(), () -> link.hasReached(MirrorState.SEALING));
    link.promote(false);
  }

  private void failOver(Storms storms, Link link) {
    LongConsumer onFailover = ledger.beforeFailover(readTarget());
    for (Partition it : partitionsOf(ScheduleLedger.SOURCE)) {
      long end = home.endOffset(it);
      scene.resolve(
          () ->
              Optional.of(it + " has an open transaction")
                  .filter(_ -> home.stableOffset(it) < end));
    }
    link.partitions().forEach(link::awaitCopied);
    scene.tell("failover");
    storms.begin();
    scene.pass(1_000);
    link.promote(true);
    long failoverMs = workload.nowMs();
    stopProducers();
    lockSource();
    onFailover.accept(failoverMs);
  }

  private void lockSource() {
    home.configure(
        ConfigResource.ofTopic(ScheduleLedger.SOURCE), Map.of(TopicLock.SETTING, "true"));
  }

  private List<StoredLog> readTarget() {
    return partitionsOf(ScheduleLedger.TARGET).stream().map(it -> home.read(it, 0)).toList();
  }

  void stopProducers() {
    workload.calm();
    workload.finish(scene.patience());
  }

  /** Stops the producers, and waits for empty schedule partitions before the final checks. */
  void finish() {
    stopProducers();
    for (Partition it : partitionsOf(ScheduleLedger.SOURCE)) {
      scene.resolve(
          () ->
              Optional.of(it + " keeps records")
                  .filter(_ -> home.startOffset(it) < home.endOffset(it)));
    }
    scene.resolve(() -> ledger.audit(readTarget()));
    workload.stopWatching();
  }

  private List<Partition> partitionsOf(String topic) {
    return home.partitions().stream().filter(it -> it.topic().equals(topic)).toList();
  }
}
