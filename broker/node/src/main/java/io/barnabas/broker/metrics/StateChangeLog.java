package io.barnabas.broker.metrics;

import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.PartitionImage;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs elections, ISR changes and fenced brokers as this node learns of them. */
final class StateChangeLog {
  private static final Logger log = LoggerFactory.getLogger("state.change.logger");

  /**
   * Limits the log lines per change, so that losing a broker with many partitions does not stall
   * the home shard.
   */
  private static final int MAX_PARTITIONS_AT_ONCE = 500;

  private StateChangeLog() {}

  static void brokers(ClusterImage before, ClusterImage after, ImageDelta delta) {
    for (int id : delta.brokers().changed()) {
      BrokerRegistration old = before.brokers().get(id);
      BrokerRegistration current = after.brokers().get(id);
      boolean wasActive = old != null && !old.isFenced();
      if (current == null) {
        log.info("Broker {} is unregistered", id);
      } else if (current.isFenced() && wasActive) {
        // INFO is enough: the active controller logs a warning with the reason.
        log.info("Broker {} is fenced", id);
      } else if (!current.isFenced() && !wasActive) {
        log.info("Broker {} is unfenced in broker epoch {}", id, current.epoch());
      } else if (current.isInControlledShutdown() && old != null && old.isInService()) {
        log.info("Broker {} begins a controlled shutdown", id);
      }
    }
  }

  static void partitions(List<PartitionChange> changes) {
    int limit = log.isDebugEnabled() ? changes.size() : MAX_PARTITIONS_AT_ONCE;
    for (int i = 0; i < changes.size(); i++) {
      // Always log unclean elections, because they may lose data.
      if (i < limit || changes.get(i).isUncleanElection()) {
        partition(changes.get(i));
      }
    }
    if (changes.size() > limit) {
      log.info(
          "{} more partitions have changed; state.change.logger=DEBUG lists them all",
          changes.size() - limit);
    }
  }

  private static void partition(PartitionChange change) {
    PartitionImage before = change.before();
    PartitionImage after = change.after();
    if (change.isUncleanElection()) {
      log.warn(
          "Unclean leader election for {}: broker {} leads in epoch {}; committed records may be lost",
          change.name(),
          after.leader(),
          after.leaderEpoch());
    } else if (change.isElection()) {
      log.info(
          "Elected broker {} as the leader of {} in epoch {}; the previous leader was {}",
          after.leader(),
          change.name(),
          after.leaderEpoch(),
          before.leader() == PartitionImage.NO_LEADER ? "none" : before.leader());
    } else if (change.goesOffline()) {
      log.warn(
          "Partition {} is offline: no leader was elected to replace broker {}",
          change.name(),
          before.leader());
    }
    if (change.shrinksIsr() || change.expandsIsr()) {
      log.info(
          "{} ISR of {} from {} to {}",
          change.shrinksIsr() ? "Shrinking" : "Expanding",
          change.name(),
          before.isr(),
          after.isr());
    }
  }
}
