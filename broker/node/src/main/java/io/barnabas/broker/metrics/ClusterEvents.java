package io.barnabas.broker.metrics;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Clock;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.controller.ControllerObserver;
import io.barnabas.metadata.controller.ImageListener;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.observability.metrics.Samples;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Counts and logs changes to the cluster's metadata. Confined to the home shard. */
public final class ClusterEvents implements ImageListener, ControllerObserver {
  private final BrokerConfig config;
  private final Controller controller;
  private final Clock clock;
  private final RecentSamples queued;
  private final RecentSamples processed;
  private long isrShrinks;
  private long isrExpands;
  private final AtomicLong uncleanElections = new AtomicLong();
  private long electionsFromElr;
  private long metadataErrors;
  private long appliedMs;
  private int controllerEpoch = -1;

  /** Starts at 1, because a node starts only once there is an active controller. */
  private long activeControllers = 1;

  /** A snapshot of the counts since startup, which any thread may read. */
  public record Counts(
      long isrShrinks,
      long isrExpands,
      long uncleanElections,
      long electionsFromElr,
      long metadataErrors,
      long activeControllers,
      long appliedMs,
      Samples queued,
      Samples processed) {}

  private ClusterEvents(BrokerConfig config, Controller controller, Clock clock) {
    this.config = config;
    this.controller = controller;
    this.clock = clock;
    this.queued = RecentSamples.ofDurations(clock.monotonicNs());
    this.processed = RecentSamples.ofDurations(clock.monotonicNs());
    this.appliedMs = clock.wallMs();
  }

  public static ClusterEvents of(BrokerConfig config, Controller controller, Clock clock) {
    ClusterEvents events = new ClusterEvents(config, controller, clock);
    controller.addListener(events);
    controller.observe(events);
    return events;
  }

  @Override
  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    appliedMs = clock.wallMs();
    List<PartitionChange> changes = PartitionChange.between(before, after, delta);
    changes.forEach(this::count);
    if (!config.cluster().isAlone()) {
      StateChangeLog.brokers(before, after, delta);
      StateChangeLog.partitions(changes.stream().filter(this::concernsThisNode).toList());
    }
  }

  private boolean concernsThisNode(PartitionChange change) {
    return controller.isLeading() || change.after().replicas().contains(config.nodeId());
  }

  private void count(PartitionChange change) {
    if (change.after().leader() == config.nodeId()) {
      isrShrinks += change.shrinksIsr() ? 1 : 0;
      isrExpands += change.expandsIsr() ? 1 : 0;
    }
    uncleanElections.addAndGet(change.isUncleanElection() ? 1 : 0);
    electionsFromElr += change.isElectionFromElr() ? 1 : 0;
  }

  @Override
  public void onDecided(long queuedNs, long processingNs) {
    long nowNs = clock.monotonicNs();
    queued.addDuration(queuedNs, nowNs);
    processed.addDuration(processingNs, nowNs);
  }

  @Override
  public void onMetadataError() {
    metadataErrors++;
  }

  @Override
  public void onActiveController(int epoch) {
    if (epoch != controllerEpoch) {
      controllerEpoch = epoch;
      activeControllers++;
    }
  }

  /** May be called from any thread. */
  public long uncleanElections() {
    return uncleanElections.get();
  }

  public Counts counts() {
    long nowNs = clock.monotonicNs();
    return new Counts(
        isrShrinks,
        isrExpands,
        uncleanElections(),
        electionsFromElr,
        metadataErrors,
        activeControllers,
        appliedMs,
        queued.snapshot(nowNs),
        processed.snapshot(nowNs));
  }
}
