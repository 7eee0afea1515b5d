package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.integrity.LogIntegrity;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.repair.ReplicaFault;
import io.barnabas.replication.repair.ReplicaRepair;
import io.barnabas.replication.repair.Standing;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers what is found wrong with a hosted partition's log and disk, and makes it known. To be
 * used on the partition's shard.
 */
final class PartitionHealth {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionHealth.class);

  /** Longer than a follower's fetch waits by default. */
  private static final long LAST_FETCH_MS = 550;

  private final HostedPartition partition;
  private final Shard shard;
  private final int self;
  private final ReplicaFaults faults;
  private final ReplicaRepair repair;
  private final DiskCondition disk = new DiskCondition();
  private Assignment assignment;
  private int uncleanEpoch = -1;
  private boolean isUnopenable;
  private boolean awaitsLastFetch;
  private Optional<ReplicaFault> published = Optional.empty();

  PartitionHealth(
      HostedPartition partition, ReplicaWorld world, Assignment assignment, ReplicaFaults faults) {
    this.partition = partition;
    this.shard = world.shard();
    this.self = world.brokers().self();
    this.faults = faults;
    this.assignment = assignment;
    this.repair = new ReplicaRepair(world, assignment, partition);
    apply(assignment);
  }

  ReplicaRepair repair() {
    return repair;
  }

  DiskCondition disk() {
    return disk;
  }

  void apply(Assignment next) {
    assignment = next;
    if (next.eligibility().allowsUnclean()) {
      uncleanEpoch = next.leaderEpoch();
    }
    repair.apply(next);
  }

  void suspect(DataLoss loss) {
    if (loss.isLikely()) {
      faults.countIncident();
    }
    repair.suspect(loss);
  }

  /** Compares a log that was opened with what its directory remembers of it. */
  void onOpened(PartitionLog log, PartitionPlace place) {
    onReopened();
    long durableOffset =
        Math.max(
            Math.max(place.start().recoveryPoint(), log.flushedBeforeOpening()),
            log.config().flush().journaled() ? place.highWatermark() : 0);
    if (log.logEndOffset() < durableOffset) {
      String reason =
          "%s ends at offset %d, and was durable up to %d"
              .formatted(log.identity().folder(), log.logEndOffset(), durableOffset);
      LOG.error("Replica of {} has lost records: {}", log.topicPartition(), reason);
      suspect(DataLoss.likely(reason));
    }
    int epoch = log.leaderEpochs().latest().orElse(-1);
    if (epoch > assignment.leaderEpoch() && assignment.replicas().size() > 1) {
      onCorruption("%s has epoch %d, which never began".formatted(LeaderEpochs.FILE_NAME, epoch));
    }
  }

  void onReopened() {
    disk.onOpened();
    if (isUnopenable) {
      isUnopenable = false;
      repair.onRestored();
    }
  }

  /** The log can't be opened, for the first time or again. */
  void onNotOpened(@Nullable Throwable failure) {
    Optional<Throwable> corruption = LogIntegrity.corruptionIn(failure);
    if (corruption.isPresent()) {
      disk.onOpened();
      note(Quarantine.Reason.CORRUPT, String.valueOf(corruption.get().getMessage()), false);
      isUnopenable = true;
    } else {
      disk.onFailed("its log can't be opened");
    }
  }

  void onCorruption(String finding) {
    isUnopenable = false;
    note(Quarantine.Reason.CORRUPT, finding, partition.leader().isPresent());
  }

  void onReadFailure(Throwable failure) {
    if (disk.onReadFailure()) {
      onCorruption("reads keep failing with " + failure);
    }
  }

  /** See {@link io.barnabas.replication.Replica.Owner#mayTruncateCommitted}. */
  boolean mayTruncateCommitted(long offset, long highWatermark) {
    if (uncleanEpoch == assignment.leaderEpoch()) {
      return true;
    }
    note(
        Quarantine.Reason.DIVERGED,
        "leader %d lacks the committed offsets %d to %d, though no unclean election was asked for"
            .formatted(assignment.leader(), offset, highWatermark - 1),
        false);
    return false;
  }

  private void note(Quarantine.Reason reason, String finding, boolean isLeading) {
    if (repair.onCorruption(reason, finding, isLeading)) {
      faults.countIncident();
    }
  }

  /** The terms that the replica is to go by. */
  ReplicaTerms allowed(ReplicaTerms terms) {
    return repair.mayTakeRole() ? terms : terms.withoutLeader();
  }

  /**
   * What clients are told while the replica steps back. With a hung disk it may never hear who
   * leads now.
   */
  Optional<RefusedException> refusal() {
    return published
        .filter(fault -> fault.standing() != Standing.ONLINE)
        .map(
            fault ->
                new RefusedException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    partition.topicPartition() + " is offline here: " + fault.cause()));
  }

  /** Makes the fault known, if it has changed. */
  void publish() {
    if (published.isPresent()
        || repair.fault().isPresent()
        || !disk.isOnlyFull()
        || !partition.isElected()) {
      publishNow();
    } else if (!awaitsLastFetch) {
      // Followers learn the high watermark first: with their disks full too, none could advance it.
      awaitsLastFetch = true;
      shard.timers().schedule(LAST_FETCH_MS, this::onLastFetch);
    }
  }

  private void onLastFetch() {
    if (awaitsLastFetch) {
      publishNow();
    }
  }

  private void publishNow() {
    awaitsLastFetch = false;
    Optional<ReplicaFault> fault = repair.fault().or(() -> disk.fault(assignment, self));
    if (!fault.equals(published)) {
      published = fault;
      faults.set(partition.topicPartition(), fault);
      refusal().filter(_ -> partition.isElected()).ifPresent(this::handOver);
    }
  }

  private void handOver(RefusedException why) {
    LOG.warn("Handing over leadership: {}", why.getMessage());
    partition.role().ifPresent(role -> role.release(why));
  }

  /** The partition is deleted. */
  void forget() {
    awaitsLastFetch = false;
    published.ifPresent(_ -> faults.set(partition.topicPartition(), Optional.empty()));
  }
}
