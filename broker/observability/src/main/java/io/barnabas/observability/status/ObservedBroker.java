package io.barnabas.observability.status;

import io.barnabas.observability.certificate.CertificateStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The broker that a console runs in. Any thread but a shard's may call. */
public interface ObservedBroker extends ObservedCluster, ConsoleHost {
  /** From here on, the use of a limit is logged and raises an alert. */
  int NEAR_LIMIT_PERCENT = 80;

  /** Asks all shards for what they counted, and waits for that. */
  BrokerFigures figures();

  /** Likewise for share groups. */
  default ShareFigures shares() {
    return ShareFigures.NONE;
  }

  /** The used percent of each limit at which this node refuses clients, by the limit's name. */
  default Map<String, Long> limitUsage() {
    return Map.of();
  }

  /** One for each listener with TLS. */
  default List<CertificateStatus> certificates() {
    return List.of();
  }

  /** In the whole cluster, since this node started. */
  default long uncleanElections() {
    return 0;
  }

  /** What the disks of the log directories are used for. */
  default List<DiskUsage> diskUsage() {
    return List.of();
  }

  /** The log directories that are filling up. */
  default List<DiskOutlook> diskOutlooks() {
    return List.of();
  }

  /** The log directories whose syncs have been slow for a while. */
  default List<String> slowDirectories() {
    return List.of();
  }

  /** As {@link RemoteStatus#troubles}. Waits for all shards. */
  default Map<String, String> remoteTroubles() {
    return Map.of();
  }

  /** Why the process should be restarted. Anybody may read it, so it names no topic or path. */
  default Optional<String> whyUnhealthy() {
    return Optional.of("this broker does not report its health");
  }

  /** Why this node can't serve, by a fault of its own. Anybody may read it. */
  default Optional<String> whyBroken() {
    return whyUnhealthy();
  }

  /** Why clients should not be sent here now. Anybody may read it. */
  default Optional<String> whyNotReady() {
    return whyUnhealthy();
  }

  /** Why a rolling restart should not go on from this ready node yet. Anybody may read it. */
  default Optional<String> whyNotCaughtUp() {
    return Optional.of("this broker does not report its replicas");
  }

  /** Whether {@link #whyNotCaughtUp} has passed since the start, or since a cut-off ended. */
  default boolean hasCaughtUp() {
    return false;
  }

  /** One for each link of the cluster. Waits for all shards if there are any. */
  default List<MirrorLinkMetrics> mirrors() {
    return List.of();
  }

  /** Why due records are not delivered, by the schedule topics that this broker leads. */
  default Map<String, String> blockedSchedules() {
    return Map.of();
  }
}
