package io.barnabas.broker.health;

import io.barnabas.broker.member.ClusterMember;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.quorum.QuorumStore;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Implements the liveness and readiness probes. The methods block, so they must not be called on a
 * shard.
 */
public record NodeHealth(BrokerConfig config, ClusterMember member) {
  private static final int TIMEOUT_SECONDS = 5;

  /**
   * Reports only problems that restarting this process may fix. A lost quorum must not restart
   * every node.
   */
  public Optional<String> whyUnhealthy() {
    return member.partitions().shards().stream()
        .flatMap(shard -> ask(shard, Optional::empty).stream())
        .findFirst();
  }

  /** Reports only faults local to this node, not those that affect all nodes at once. */
  public Optional<String> whyBroken() {
    return config.cluster().isBroker()
        ? ofRegistration().or(this::whyUnhealthy).or(() -> ask(member.home(), this::ofDisks))
        : whyUnhealthy();
  }

  public Optional<String> whyNotReady() {
    return whyUnhealthy()
        .or(
            () ->
                ask(
                    member.home(),
                    config.cluster().isBroker() ? this::ofBroker : this::ofController));
  }

  /**
   * Reports replicas outside the ISR. Ignores replicas that a reassignment is adding, and
   * leaderless partitions, which may be waiting for a node that starts only after this node is
   * ready.
   */
  public Optional<String> whyOutOfSync() {
    int self = config.nodeId();
    long behind =
        member.image().get().topics().all().stream()
            .flatMap(topic -> topic.partitions().stream())
            .filter(it -> it.leader() != PartitionImage.NO_LEADER && it.replicas().contains(self))
            .filter(it -> !it.isr().contains(self) && !it.replicaSet().adding().contains(self))
            .count();
    return behind == 0 ? Optional.empty() : Optional.of("replicas not yet in sync: " + behind);
  }

  private Optional<String> ofBroker() {
    BrokerRegistration self = member.controller().image().brokers().get(config.nodeId());
    if (self == null || !self.isInService()) {
      return ofRegistration().or(() -> Optional.of("the broker is fenced or shutting down"));
    }
    if (member.areHeartbeatsOverdue()) {
      return Optional.of("no controller has accepted a heartbeat within the session timeout");
    }
    return ofDisks();
  }

  private Optional<String> ofRegistration() {
    return member.areHeartbeatsOverdue() && !member.isControllerSilent()
        ? Optional.of("the controller no longer has this process registered")
        : Optional.empty();
  }

  private Optional<String> ofDisks() {
    return config.storage().logDirs().stream()
            .map(Path::of)
            .anyMatch(member.logDirWatch()::isUsable)
        ? Optional.empty()
        : Optional.of("all log directories are offline");
  }

  private Optional<String> ofController() {
    return member
        .quorum()
        .filter(active -> active.store() instanceof QuorumStore quorum && quorum.leaderId() < 0)
        .map(_ -> "the controller quorum has no leader");
  }

  private static Optional<String> ask(Shard shard, Supplier<Optional<String>> check) {
    try {
      return CompletableFuture.supplyAsync(check, shard)
          .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .join();
    } catch (CompletionException | RejectedExecutionException e) {
      return Optional.of("an event loop does not respond");
    }
  }
}
