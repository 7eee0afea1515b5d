package io.barnabas.broker.health;

import static io.barnabas.broker.metrics.MetricTypes.CONTROLLER;
import static io.barnabas.broker.metrics.MetricTypes.CONTROLLER_EVENTS;
import static io.barnabas.broker.metrics.MetricTypes.CONTROLLER_STATS;
import static io.barnabas.broker.metrics.MetricTypes.QUORUM;
import static io.barnabas.broker.metrics.MetricTypes.RAFT;

import io.barnabas.broker.metrics.ClusterEvents;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.quorum.RaftStatus;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * The controller and quorum metrics. Every node follows the metadata, so every node reports them.
 *
 * @param silentMs the time since this node last heard from an active controller
 * @param msSinceHeartbeats keyed by broker id; empty unless this is the active controller
 */
record ControllerMetrics(
    ClusterImage image,
    ClusterEvents.Counts events,
    QuorumContact.Status contact,
    long silentMs,
    Map<Integer, Long> msSinceHeartbeats,
    Optional<RaftStatus> raft)
    implements MetricSource {
  // The values of BrokerRegistrationState (KIP-1131).
  private static final int FENCED = 10;
  private static final int CONTROLLED_SHUTDOWN = 20;
  private static final int ACTIVE = 30;

  @Override
  public void writeTo(MetricWriter out) {
    out.gauge(QUORUM, "ControllerReachable", contact.isInContact() ? 1 : 0);
    out.meter(
        CONTROLLER_STATS, "UncleanLeaderElectionsPerSec", events.uncleanElections(), "elections");
    out.meter(
        CONTROLLER_STATS,
        "ElectionFromEligibleLeaderReplicasPerSec",
        events.electionsFromElr(),
        "elections");
    out.histogram(CONTROLLER_EVENTS, "EventQueueTimeMs", events.queued());
    out.histogram(CONTROLLER_EVENTS, "EventQueueProcessingTimeMs", events.processed());
    out.gauge(CONTROLLER, "EventQueueOperationsStartedCount", events.processed().count());
    out.gauge(CONTROLLER, "NewActiveControllersCount", events.activeControllers());
    out.gauge(CONTROLLER, "PreferredReplicaImbalanceCount", imbalance());
    brokers(out);
    metadataLog(out);
  }

  private long imbalance() {
    return image.topics().all().stream()
        .flatMap(topic -> topic.partitions().stream())
        .filter(it -> it.leader() != it.replicas().getFirst())
        .count();
  }

  private void brokers(MetricWriter out) {
    Collection<BrokerRegistration> brokers = image.brokers().values();
    out.gauge(
        CONTROLLER,
        "ControlledShutdownBrokerCount",
        brokers.stream().filter(it -> stateOf(it) == CONTROLLED_SHUTDOWN).count());
    brokers.forEach(
        it ->
            out.gauge(CONTROLLER, "BrokerRegistrationState", stateOf(it), "broker", "" + it.id()));
    msSinceHeartbeats.forEach(
        (id, ms) ->
            out.gauge(CONTROLLER, "TimeSinceLastHeartbeatReceivedMs", ms, "broker", "" + id));
  }

  private int stateOf(BrokerRegistration broker) {
    if (broker.isFenced() || contact.unreachable().contains(broker.id())) {
      return FENCED;
    }
    return broker.isInControlledShutdown() ? CONTROLLED_SHUTDOWN : ACTIVE;
  }

  private void metadataLog(MetricWriter out) {
    Map<String, Object> attributes =
        raft.<Map<String, Object>>map(RaftStatus::attributes).orElse(Map.of());
    attributes.forEach((name, value) -> out.attribute(RAFT, name, value));
    long committed =
        attributes.get("high-watermark") instanceof Number end ? end.longValue() - 1 : -1;
    out.gauge(CONTROLLER, "LastCommittedRecordOffset", Math.max(committed, image.offset()));
    out.gauge(CONTROLLER, "LastAppliedRecordOffset", image.offset());
    out.gauge(CONTROLLER, "LastAppliedRecordTimestamp", events.appliedMs());
    out.gauge(
        CONTROLLER,
        "MetadataErrorCount",
        events.metadataErrors() + raft.map(RaftStatus::failures).orElse(0L));
    raft.ifPresent(
        it -> {
          // Report the time since the last controller contact. An idle cluster writes no metadata
          // records, so the last record's age would be meaningless.
          out.gauge(CONTROLLER, "LastAppliedRecordLagMs", silentMs);
          out.gauge(CONTROLLER, "IgnoredStaticVoters", it.ignoresStaticVoters() ? 1 : 0);
        });
  }
}
