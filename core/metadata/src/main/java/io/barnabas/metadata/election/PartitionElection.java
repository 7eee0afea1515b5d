package io.barnabas.metadata.election;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.metadata.PartitionChangeRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides a partition's next state, given who is in sync: who stays eligible to lead, and who
 * leads. The leader stays if it can; else the first of the replicas that is in sync takes over, but
 * one with a slow disk last; with none in sync the first that is eligible; then who led last.
 * Whoever was not in sync when elected is the only one in sync afterwards.
 */
final class PartitionElection {
  /** Tells a leader that it may lack what others had (KIP-704). */
  private static final byte RECOVERING = 1;

  private final PartitionImage before;
  private final ReplicaPlan plan;
  private final ElectionRules rules;
  private List<Integer> isr;
  private List<Integer> eligible;
  private boolean isUnclean;

  private PartitionElection(
      PartitionImage before, ReplicaPlan plan, List<Integer> inSync, ElectionRules rules) {
    this.before = before;
    this.rules = rules;
    boolean keepsLeader =
        plan.removing().contains(before.leader())
            && inSync.contains(before.leader())
            && !rules.prefersFirst()
            && rules.awaitsHandOverOf(before);
    this.plan = keepsLeader ? plan : plan.progressed(inSync);
    this.isr = inSync.stream().filter(this.plan.replicas()::contains).toList();
    this.eligible = eligible();
  }

  /**
   * The record that changes the partition; empty where nothing changes.
   *
   * @param plan the replicas that there are to be. If all of them are in sync, it is carried out,
   *     unless it removes a leader that has yet to hand over.
   * @param inSync the replicas that are in sync from now on
   */
  static Optional<PartitionChangeRecord> decide(
      Uuid topicId,
      int number,
      PartitionImage before,
      ReplicaPlan plan,
      List<Integer> inSync,
      ElectionRules rules) {
    PartitionElection election = new PartitionElection(before, plan, inSync, rules);
    PartitionChangeRecord unchanged =
        new PartitionChangeRecord().topicId(topicId).partitionId(number);
    PartitionChangeRecord change =
        election.change(new PartitionChangeRecord().topicId(topicId).partitionId(number));
    return change.equals(unchanged) ? Optional.empty() : Optional.of(change);
  }

  /** Those in sync last have all that is committed while too few are in sync to commit more. */
  private List<Integer> eligible() {
    int enough = rules.minInSync().applyAsInt(plan);
    // With nobody in sync they are needed even if the feature has been switched off since.
    if ((!rules.keepsEligible() && !before.isr().isEmpty()) || isr.size() >= enough) {
      return List.of();
    }
    return plan.replicas().stream()
        .filter(
            id -> before.isr().contains(id) || before.replicaSet().eligibleLeaders().contains(id))
        .filter(id -> !isr.contains(id) && id != rules.forgetful())
        .toList();
  }

  private PartitionChangeRecord change(PartitionChangeRecord record) {
    int leader = elect();
    if (leader != before.leader()) {
      record.leader(leader);
      install(leader);
    } else if (!plan.replicas().containsAll(before.replicas())) {
      // In the epoch that begins nobody takes a replica for one that has gone.
      record.leader(leader);
    }
    change(record, plan);
    if (isUnclean && before.leaderRecoveryState() != RECOVERING) {
      record.leaderRecoveryState(RECOVERING);
    }
    // Without eligible replicas nothing else would tell who had everything.
    boolean mayBeEmpty = rules.keepsEligible();
    if (!isr.equals(before.isr()) && (mayBeEmpty || !isr.isEmpty())) {
      record.isr(isr);
    }
    if (!eligible.equals(before.replicaSet().eligibleLeaders())) {
      record.eligibleLeaderReplicas(eligible);
    }
    List<Integer> lastKnown = lastKnownLeaders(leader);
    if (!lastKnown.equals(before.replicaSet().lastKnownLeaders())) {
      record.lastKnownElr(lastKnown);
    }
    return record;
  }

  private void change(PartitionChangeRecord record, ReplicaPlan next) {
    if (!next.replicas().equals(before.replicas())) {
      record.replicas(next.replicas());
    }
    if (!next.adding().equals(before.replicaSet().adding())) {
      record.addingReplicas(next.adding());
    }
    if (!next.removing().equals(before.replicaSet().removing())) {
      record.removingReplicas(next.removing());
    }
  }

  private void install(int leader) {
    if (leader != PartitionImage.NO_LEADER && !isr.contains(leader)) {
      isr = List.of(leader);
      // One that may commit alone leaves the others behind.
      eligible =
          isUnclean || !rules.keepsEligible() || rules.minInSync().applyAsInt(plan) <= 1
              ? List.of()
              : without(eligible, leader);
    }
  }

  private int elect() {
    List<Integer> replicas = plan.replicas();
    if (rules.prefersFirst() && isFit(replicas.getFirst())) {
      return replicas.getFirst();
    }
    if (isFit(before.leader())) {
      return before.leader();
    }
    return replicas.stream()
        .filter(this::isFit)
        .min(Comparator.comparing(rules::isSlow))
        .orElseGet(this::electUncleanly);
  }

  private boolean isFit(int replica) {
    boolean isComplete = isr.isEmpty() ? eligible.contains(replica) : isr.contains(replica);
    return isComplete && rules.inService().test(replica) && !before.replicaSet().isOffline(replica);
  }

  private int electUncleanly() {
    List<Integer> lastKnown = before.replicaSet().lastKnownLeaders();
    boolean isNobodyLeft = isr.isEmpty() && eligible.isEmpty() && lastKnown.size() == 1;
    List<Integer> candidates =
        rules.allowsUnclean() ? plan.replicas() : isNobodyLeft ? lastKnown : List.of();
    Optional<Integer> found =
        candidates.stream()
            .filter(id -> rules.inService().test(id))
            .min(Comparator.comparing(before.replicaSet()::isOffline));
    isUnclean = found.isPresent();
    return found.orElse(PartitionImage.NO_LEADER);
  }

  /** Who led when the last replica went; of use until somebody leads again. */
  private List<Integer> lastKnownLeaders(int leader) {
    if (leader != PartitionImage.NO_LEADER || !rules.keepsEligible()) {
      return List.of();
    }
    return before.leader() == PartitionImage.NO_LEADER
        ? before.replicaSet().lastKnownLeaders()
        : List.of(before.leader());
  }

  static List<Integer> without(List<Integer> replicas, int broker) {
    return replicas.stream().filter(id -> id != broker).toList();
  }
}
