package io.barnabas.simulator.mixed;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.Mix;
import io.barnabas.simulator.cluster.Site;
import io.barnabas.simulator.cluster.StoredLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Makes the source's log diverge from the mirror. The mirror partition must fail, keep its records,
 * and be recoverable.
 */
record SourceDivergence(Scene scene, Storms storms, Link link) {
  static final String TOPIC = "fragile";
  static final Partition PARTITION = new Partition(TOPIC, 0);

  void happen(Mirroring.Mishap kind) {
    storms.awaitCalm();
    link.source().site().awaitRest();
    List<Site> sites = List.of(link.source().site(), link.target().site());
    sites.forEach(it -> it.beginCut(List.of(TOPIC)));
    createTopic();
    link.source().write(PARTITION, 1 + scene.chance().nextInt(3));
    Runnable startFollower = kind == Mirroring.Mishap.UNCLEAN_ELECTION ? killFollower() : () -> {};
    link.source().write(PARTITION, 1 + scene.chance().nextInt(3));
    link.awaitCopied(PARTITION);
    List<StoredLog.Stored> copied = link.target().read(PARTITION, 0).records(Long.MAX_VALUE);
    Runnable reconnect = scene.chance().chance(600) ? disconnect() : () -> {};
    switch (kind) {
      case UNCLEAN_ELECTION -> electUncleanly(startFollower);
      case RECREATED_TOPIC -> recreateTopic();
    }
    // The source may repair itself: a leader that suspects data loss compares logs with the other
    // replica, and may return leadership to it.
    boolean isRepaired = link.source().endOffset(PARTITION) >= copied.size();
    link.source().write(PARTITION, scene.chance().nextInt(8));
    storms.begin();
    scene.pass(500);
    reconnect.run();
    if (!isRepaired) {
      recover(copied);
    }
    link.source().write(PARTITION, scene.chance().nextInt(3));
    link.awaitCopied(PARTITION);
    sites.forEach(Site::endCut);
  }

  private void recover(List<StoredLog.Stored> copied) {
    requireFailed(copied);
    storms.begin();
    storms.awaitCalm();
    requireFailed(copied);
    storms.begin();
    storms.ambush(link.target().site(), () -> link.noted(PARTITION).cut().offset() == 0);
    link.recover(PARTITION);
  }

  private void createTopic() {
    link.source()
        .site()
        .create(
            List.of(
                Mix.topic(TOPIC, 1, Map.of("min.insync.replicas", "1"))
                    .replicationFactor((short) 2)),
            List.of());
  }

  private PartitionImage image() {
    return Objects.requireNonNull(link.source().site().image().topics().find(TOPIC))
        .partitions()
        .getFirst();
  }

  private int follower() {
    return image().replicas().stream()
        .filter(it -> it != image().leader())
        .findFirst()
        .orElseThrow();
  }

  private Runnable killFollower() {
    return link.source().site().crash(follower(), false);
  }

  private Runnable disconnect() {
    if (scene.chance().chance(500)) {
      link.pause(PARTITION);
      return () -> link.resume(PARTITION);
    }
    storms.sever();
    return storms::rejoin;
  }

  private void electUncleanly(Runnable startFollower) {
    int follower = follower();
    Runnable startLeader = link.source().site().crash(image().leader(), false);
    startFollower.run();
    var topic = new ElectLeadersRequest.TopicPartitions().topic(TOPIC).partitions(List.of(0));
    link.source()
        .change(
            2,
            new ElectLeadersRequest().electionType((byte) 1).topicPartitions(List.of(topic)),
            _ -> image().leader() == follower);
    startLeader.run();
    link.source().site().awaitHealth();
  }

  private void recreateTopic() {
    link.source().deleteTopic(TOPIC);
    scene.pass(500);
    createTopic();
  }

  private void requireFailed(List<StoredLog.Stored> copied) {
    link.await(
        PARTITION,
        "fail",
        it -> it.phase() == MirrorProgress.Phase.FAILED && !it.problem().isEmpty());
    for (int replica = 0; replica < link.target().replicas(PARTITION).size(); replica++) {
      StoredLog log = link.target().read(PARTITION, replica, 0, copied.size(), false);
      if (!log.records(Long.MAX_VALUE).equals(copied)) {
        throw new Violation(
            "The failed %s has changed: it ends at %d, and had %d records"
                .formatted(log.name(), log.endOffset(), copied.size()));
      }
    }
  }
}
