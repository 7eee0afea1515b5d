package io.barnabas.broker.health;

import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.member.ClusterMember;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.session.BrokerProbe;
import io.barnabas.quorum.QuorumStore;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects when this node cannot reach an active controller. The node's metadata is then frozen and
 * still lists dead brokers as active, so this class probes the brokers directly. Confined to the
 * home shard.
 */
final class QuorumContact {
  private static final Logger log = LoggerFactory.getLogger(QuorumContact.class);
  private static final long CHECK_MS = 1_000;

  /**
   * Brokers take turns, so that the probes of all nodes don't grow with the square of their number.
   */
  private static final int PROBES_PER_CHECK = 3;

  private final BrokerConfig config;
  private final ClusterMember member;
  private final Shard home;
  private final Set<Integer> silent = new TreeSet<>();
  private int turn;
  private long leadingNs;
  private volatile Status status = Status.IN_CONTACT;
  private volatile boolean isCutOff;

  /**
   * The result of the last check.
   *
   * @param unreachable unfenced brokers that do not respond; empty while the controller is
   *     reachable
   */
  record Status(boolean isInContact, Set<Integer> unreachable) {
    static final Status IN_CONTACT = new Status(true, Set.of());
  }

  QuorumContact(BrokerConfig config, ClusterMember member) {
    this.config = config;
    this.member = member;
    this.home = member.home();
    this.leadingNs = home.clock().monotonicNs();
  }

  /** May be called from any thread. */
  Status status() {
    return status;
  }

  /** May be called from any thread. */
  boolean isCutOff() {
    return isCutOff;
  }

  void start(Tasks tasks, Transport toBrokers) {
    if (!config.cluster().isAlone()) {
      BrokerProbe probe = new BrokerProbe(home, toBrokers, config.interBrokerListener());
      CutOffCheck cutOff = new CutOffCheck(config, home, toBrokers);
      tasks
          .repeat("controller contact check", CHECK_MS, () -> check(tasks, probe, cutOff))
          .runNow();
    }
  }

  /**
   * Returns the time since the last contact with an active controller, or 0 if the node does not
   * use a KRaft quorum.
   */
  long silentMs() {
    if (!(member.controller() instanceof ActiveController active
        && active.store() instanceof QuorumStore quorum)) {
      return 0;
    }
    long nowNs = home.clock().monotonicNs();
    // Leading counts as contact, because a leader resigns when a majority stops fetching.
    if (active.own().isLeading()) {
      leadingNs = nowNs;
    }
    return TimeUnit.NANOSECONDS.toMillis(
        Math.min(nowNs - leadingNs, nowNs - quorum.status().leaderRespondedNs()));
  }

  private boolean isLost() {
    return config.cluster().isBroker()
        ? member.isControllerSilent()
        : silentMs() > ClusterMember.MAX_SILENCE_MS;
  }

  private boolean hasSessionExpired() {
    return config.cluster().isBroker()
        ? member.areHeartbeatsOverdue()
        : silentMs() > config.cluster().sessionTimeoutMs();
  }

  private CompletionStage<Void> check(Tasks tasks, BrokerProbe probe, CutOffCheck cutOff) {
    if (!isLost()) {
      silent.clear();
      isCutOff = false;
      publish(Status.IN_CONTACT);
      return Stages.done();
    }
    List<BrokerRegistration> peers =
        member.controller().image().brokers().values().stream()
            .filter(it -> !it.isFenced() && it.id() != config.nodeId())
            .toList();
    List<BrokerRegistration> probed =
        Stream.generate(() -> peers.get(Math.floorMod(config.nodeId() + turn++, peers.size())))
            .limit(Math.min(PROBES_PER_CHECK, peers.size()))
            .toList();
    return Stages.all(
            probed, it -> probe.responds(it).thenAccept(responds -> note(it.id(), responds)))
        .thenCompose(
            _ -> {
              if (!tasks.isClosed() && isLost()) {
                publish(new Status(false, Collections.unmodifiableSet(new TreeSet<>(silent))));
              }
              return cutOff.isCutOff(
                  probed.stream().filter(it -> !silent.contains(it.id())).toList());
            })
        .thenAccept(verdict -> isCutOff = verdict && hasSessionExpired());
  }

  private void note(int broker, boolean responds) {
    if (responds) {
      silent.remove(broker);
    } else {
      silent.add(broker);
    }
  }

  private void publish(Status next) {
    if (next.equals(status)) {
      return;
    }
    status = next;
    if (next.isInContact()) {
      log.info("The active controller is reachable again");
    } else {
      log.error(
          "{}: no active controller responds to this node, so leader elections and ISR changes have stopped{}",
          config.cluster().isQuorum() ? "Lost the controller quorum" : "Lost the controller",
          next.unreachable().isEmpty() ? "" : ". Unreachable brokers: " + next.unreachable());
    }
  }
}
