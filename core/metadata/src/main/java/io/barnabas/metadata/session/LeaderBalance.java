package io.barnabas.metadata.session;

import io.barnabas.config.ClusterConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.ElectLeadersRequest.TopicPartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives leadership back to the preferred replicas from time to time, so that a broker that was away
 * gets its share again. A broker that lost leaderships without a restart gets them back within
 * seconds of its recovery. To be used on the controller's shard.
 */
public final class LeaderBalance {
  private static final byte PREFERRED = 0;

  /** A broker must be well at two checks in a row before it leads again. */
  private static final long RETURN_CHECK_MS = 5_000;

  private final Tasks tasks;
  private final Task returns;
  private final Controller controller;
  private final BiPredicate<Integer, List<Integer>> isSuspect;
  private final int bornePercentage;

  /** The brokers that were removed as leaders, with their epochs at that time. */
  private final Map<Integer, Long> displaced = new TreeMap<>();

  private Set<Integer> wereWell = Set.of();

  private LeaderBalance(
      Shard shard,
      Controller controller,
      ClusterConfig config,
      BiPredicate<Integer, List<Integer>> isSuspect) {
    this.tasks = new Tasks(shard);
    this.returns = tasks.loop("leadership return", Backoff.fixed(RETURN_CHECK_MS), this::giveBack);
    this.controller = controller;
    this.isSuspect = isSuspect;
    this.bornePercentage = config.leaderImbalancePercentage();
  }

  /**
   * Begins, if the configuration wants it; the first check is after one interval.
   *
   * @param isSuspect whether a broker is not to lead an ISR now
   */
  public static LeaderBalance start(
      Shard shard,
      Controller controller,
      ClusterConfig config,
      BiPredicate<Integer, List<Integer>> isSuspect) {
    LeaderBalance balance = new LeaderBalance(shard, controller, config, isSuspect);
    if (config.leaderBalanceIntervalMs() > 0) {
      balance.tasks.repeat(
          "preferred leader election", config.leaderBalanceIntervalMs(), balance::restore);
      controller.addListener(balance::noteDisplaced);
    }
    return balance;
  }

  /** What can't be done now is tried again next time. */
  private CompletionStage<?> restore() {
    return controller.isLeading() && isUneven() ? elect(_ -> true) : Stages.done();
  }

  /** Standby controllers note this too, because a failover is a frequent cause. */
  private void noteDisplaced(ClusterImage before, ClusterImage after, ImageDelta delta) {
    for (TopicDelta topic : delta.topics().changed()) {
      TopicImage was = before.topics().find(topic.id());
      TopicImage is = after.topics().find(topic.id());
      for (int number : topic.changedPartitions()) {
        PartitionImage old = was == null ? null : was.partition(number);
        BrokerRegistration broker = old == null ? null : before.brokers().get(old.leader());
        if (is != null
            && old != null
            && broker != null
            && isDisplaced(old, is.partitions().get(number))) {
          displaced.put(broker.id(), broker.epoch());
          returns.runWithin(RETURN_CHECK_MS);
        }
      }
    }
  }

  private static boolean isDisplaced(PartitionImage before, PartitionImage after) {
    int leader = before.leader();
    return leader == after.replicas().getFirst()
        && leader != after.leader()
        && !after.replicaSet().directoryOf(leader).equals(ReplicaSet.LOST_DIRECTORY);
  }

  private CompletionStage<Long> giveBack() {
    ClusterImage image = controller.image();

    displaced
        .entrySet()
        .removeIf(it -> !isSameRun(image.brokers().get(it.getKey()), it.getValue()));
    if (displaced.keySet().stream().noneMatch(controller.elections()::isInService)) {
      wereWell = Set.of();
      return CompletableFuture.completedStage(displaced.isEmpty() ? Task.IDLE : RETURN_CHECK_MS);
    }
    displaced.keySet().retainAll(brokersAwayFromLead());
    Set<Integer> well = new TreeSet<>(displaced.keySet());
    well.removeIf(id -> isSuspect.test(id, List.of()) || !controller.elections().isInService(id));
    Set<Integer> earlier = wereWell;
    wereWell = well;
    CompletionStage<?> elected =
        controller.isLeading()
            ? elect(id -> well.contains(id) && earlier.contains(id))
            : Stages.done();
    return elected.thenApply(_ -> displaced.isEmpty() ? Task.IDLE : RETURN_CHECK_MS);
  }

  private static boolean isSameRun(@Nullable BrokerRegistration broker, long epoch) {
    return broker != null && broker.epoch() == epoch && !broker.isInControlledShutdown();
  }

  private Set<Integer> brokersAwayFromLead() {
    Set<Integer> away = new TreeSet<>();
    for (TopicImage topic : controller.image().topics().all()) {
      topic.partitions().stream()
          .filter(it -> it.leader() != it.replicas().getFirst())
          .forEach(it -> away.add(it.replicas().getFirst()));
    }
    return away;
  }

  /** Elects some brokers wherever they are the preferred replica and in sync. */
  private CompletionStage<?> elect(IntPredicate brokers) {

    List<TopicPartitions> wanted = new ArrayList<>();
    for (TopicImage topic : controller.image().topics().all()) {
      List<Integer> numbers =
          IntStream.range(0, topic.partitions().size())
              .filter(it -> awaits(topic.partitions().get(it), brokers))
              .boxed()
              .toList();
      if (!numbers.isEmpty()) {
        wanted.add(new TopicPartitions().topic(topic.name()).partitions(numbers));
      }
    }
    var request = new ElectLeadersRequest().electionType(PREFERRED).topicPartitions(wanted);
    return wanted.isEmpty() ? Stages.done() : controller.submit(new Command.ElectLeaders(request));
  }

  private boolean awaits(PartitionImage partition, IntPredicate brokers) {
    int preferred = partition.replicas().getFirst();
    return partition.leader() != preferred
        && brokers.test(preferred)
        && partition.isr().contains(preferred)
        && !isSuspect.test(preferred, partition.isr());
  }

  /** An election costs clients a moment, so a few partitions in the wrong place are borne. */
  private boolean isUneven() {
    Map<Integer, Long> excess = new TreeMap<>();
    for (TopicImage topic : controller.image().topics().all()) {
      for (PartitionImage partition : topic.partitions()) {
        int preferred = partition.replicas().getFirst();
        long percentAway = partition.leader() == preferred ? 0 : 100;
        excess.merge(preferred, percentAway - bornePercentage, Long::sum);
      }
    }
    return excess.values().stream().anyMatch(sum -> sum > 0);
  }

  public void close() {
    tasks.close();
  }
}
