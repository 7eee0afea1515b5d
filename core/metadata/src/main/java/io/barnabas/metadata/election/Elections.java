package io.barnabas.metadata.election;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.MinInSync;
import io.barnabas.config.TopicConfig;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.PartitionChangeRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the partition changes that follow from the coming and going of brokers, on one image. A
 * partition with a single replica never changes: nobody else can lead it, and whether its broker
 * works can be seen from the broker. So a cluster of one starts again without a word about its
 * partitions.
 */
public final class Elections {
  private final ClusterImage image;
  private final BrokerConfig statics;
  private final boolean keepsEligible;
  private final @Nullable BrokerReports reports;

  /**
   * @param statics the configs that the controller was started with
   */
  public Elections(BrokerConfig statics, ClusterImage image) {
    this(statics, image, null);
  }

  /** Also goes by what the brokers have told the active controller. */
  public Elections(BrokerConfig statics, ClusterImage image, @Nullable BrokerReports reports) {
    this.reports = reports;
    this.image = image;
    this.statics = statics;
    Short level = image.features().get(KnownFeature.ELIGIBLE_LEADER_REPLICAS_VERSION.featureName());
    this.keepsEligible = level != null && level > 0;
  }

  /** What a broker leaves behind that stops: it is in no set of replicas in sync any more. */
  public List<Message> withoutBroker(int broker) {
    return withoutBroker(broker, ElectionRules.NOBODY);
  }

  /** The same for one that may have lost the end of its logs: it is not eligible to lead either. */
  public List<Message> withoutForgetfulBroker(int broker) {
    return withoutBroker(broker, broker);
  }

  private List<Message> withoutBroker(int broker, int forgetful) {
    return electAll(
        it -> it.replicas().size() > 1 && counts(it, broker, forgetful),
        it -> PartitionElection.without(it.isr(), broker),
        topic -> rules(topic, allBut(broker), forgetful));
  }

  /**
   * The change of one partition of which a broker has lost its replica, with the disk it was on.
   */
  public Optional<PartitionChangeRecord> withoutReplica(TopicImage topic, int number, int broker) {
    return withoutReplica(topic, number, broker, broker);
  }

  private Optional<PartitionChangeRecord> withoutReplica(
      TopicImage topic, int number, int broker, int forgetful) {
    PartitionImage partition = topic.partitions().get(number);
    if (partition.replicas().size() == 1 || !counts(partition, broker, forgetful)) {
      return Optional.empty();
    }
    List<Integer> rest = PartitionElection.without(partition.isr(), broker);
    return decide(topic, number, partition, rest, rules(topic, allBut(broker), forgetful));
  }

  /**
   * The change of one partition whose replica on a broker is in another log directory, or offline,
   * or online again.
   */
  public Optional<PartitionChangeRecord> withReplicaIn(
      TopicImage topic, int number, BrokerRegistration broker, Uuid directory) {
    PartitionImage before = topic.partitions().get(number);
    List<Uuid> directories = new ArrayList<>(before.replicaSet().directories());
    boolean isMoved =
        !directories.set(before.replicas().indexOf(broker.id()), directory).equals(directory);
    PartitionChangeRecord move =
        new PartitionChangeRecord()
            .topicId(topic.id())
            .partitionId(number)
            .directories(directories);
    Optional<PartitionChangeRecord> election = Optional.empty();
    if (!broker.logDirs().contains(directory)) {
      election =
          withoutReplica(
              topic,
              number,
              broker.id(),
              directory.equals(ReplicaSet.SUSPENDED_DIRECTORY)
                  ? ElectionRules.NOBODY
                  : broker.id());
    } else if (before.leader() == PartitionImage.NO_LEADER) {
      election = decide(topic, number, before.changedBy(move), before.isr(), rules(topic));
    }
    return isMoved
        ? election
            .map(it -> withDirectories(before.changedBy(move), it.directories(directories)))
            .or(() -> Optional.of(move))
        : election;
  }

  /**
   * Whether a partition can do without a replica. A reassignment needs all working replicas that it
   * keeps.
   *
   * @param isFit which of the others count
   */
  public boolean canSpare(
      TopicImage topic, int number, int broker, IntPredicate isFit, Remainder remainder) {
    ReplicaSet replicas = topic.partitions().get(number).replicaSet();
    boolean isReassigned = !replicas.adding().isEmpty() || !replicas.removing().isEmpty();
    long others = replicas.isr().stream().filter(allBut(broker).and(isFit)::test).count();
    int minimum = minimumOf(topic, number);
    return switch (remainder) {
      case TWO ->
          (!isReassigned || replicas.removing().contains(broker)) && others >= Math.max(2, minimum);
      case MINIMUM -> others >= minimum;
      case ONE -> others >= 1;
    };
  }

  /**
   * The partitions that can't spare a broker, while a replica on another running broker is out of
   * sync.
   */
  public IntStream partitionsThatNeed(int broker, TopicImage topic) {
    return IntStream.range(0, topic.partitions().size())
        .filter(
            number -> {
              ReplicaSet set = topic.partitions().get(number).replicaSet();
              return set.isr().contains(broker)
                  && set.replicas().stream()
                      .anyMatch(it -> !set.isr().contains(it) && isInService(it))
                  && !canSpare(topic, number, broker, _ -> true, Remainder.TWO);
            });
  }

  private int minimumOf(TopicImage topic, int number) {
    return EffectiveConfig.ofTopic(statics, image, topic.name())
        .minInSync()
        .of(topic.partitions().get(number).replicaSet().replicationFactor());
  }

  /** The change that a leader asks for with a reason. Empty if the reason does not hold. */
  public Optional<PartitionChangeRecord> askedFor(
      TopicImage topic, int number, List<Integer> inSync, IsrChangeReason reason) {
    PartitionImage partition = topic.partitions().get(number);
    Optional<PartitionChangeRecord> change =
        switch (reason) {
          case RETURN -> // The leader has checked the log of this replica only.
              preferred(topic, number).filter(it -> it.leader() == partition.replicas().getFirst());
          case DISK -> withInSync(topic, number, inSync);
          case CUT ->
              reports != null && reports.confirmCut(partition, inSync, minimumOf(topic, number))
                  ? withInSync(topic, number, inSync)
                  : Optional.empty();
        };
    return change.filter(it -> it.leader() != PartitionImage.NO_LEADER);
  }

  private static boolean counts(PartitionImage partition, int broker, int forgetful) {
    return partition.isr().contains(broker)
        || partition.replicaSet().eligibleLeaders().contains(forgetful);
  }

  private IntPredicate allBut(int broker) {
    return id -> id != broker && isInService(id);
  }

  /** What has no leader and may get one now that a broker works. */
  public List<Message> withBroker(int broker) {
    return electAll(
        it -> it.leader() == PartitionImage.NO_LEADER && it.replicas().contains(broker),
        PartitionImage::isr,
        topic -> rules(topic, id -> id == broker || isInService(id), ElectionRules.NOBODY));
  }

  /**
   * What follows when the configs about elections have changed. A leader with a lower minimum
   * commits without the eligible replicas, so they must not lead any more.
   */
  public List<Message> underNewRules() {
    return electAll(
        it ->
            it.leader() == PartitionImage.NO_LEADER || !it.replicaSet().eligibleLeaders().isEmpty(),
        PartitionImage::isr,
        this::rules);
  }

  /** Resolves the rules only of topics that are affected, and once for each. */
  private List<Message> electAll(
      Predicate<PartitionImage> isAffected,
      Function<PartitionImage, List<Integer>> inSync,
      Function<TopicImage, ElectionRules> rulesOf) {
    List<Message> changes = new ArrayList<>();
    for (TopicImage topic : image.topics().all()) {
      ElectionRules rules = null;
      for (int number = 0; number < topic.partitions().size(); number++) {
        PartitionImage partition = topic.partitions().get(number);
        if (isAffected.test(partition)) {
          rules = rules == null ? rulesOf.apply(topic) : rules;
          decide(topic, number, partition, inSync.apply(partition), rules).ifPresent(changes::add);
        }
      }
    }
    return changes;
  }

  /** The change of one partition whose replicas in sync are others now. */
  public Optional<PartitionChangeRecord> withInSync(
      TopicImage topic, int number, List<Integer> inSync) {
    return moved(topic, number, ReplicaPlan.of(topic.partitions().get(number)), inSync);
  }

  /** The change that makes the first of the replicas the leader, if it is in sync. */
  public Optional<PartitionChangeRecord> preferred(TopicImage topic, int number) {
    return elect(topic, number, rules(topic).preferringFirst());
  }

  /** Whether the preferred replica could lead, once the living leader has handed over. */
  public boolean awaitsHandOver(TopicImage topic, int number) {
    PartitionImage partition = topic.partitions().get(number);
    return partition.leader() != partition.replicas().getFirst()
        && rules(topic).awaitsHandOverOf(partition)
        && preferred(topic, number).isPresent();
  }

  /** The change that gives a partition a leader at any price. */
  public Optional<PartitionChangeRecord> unclean(TopicImage topic, int number) {
    return elect(topic, number, rules(topic).allowingUnclean());
  }

  /**
   * The change of a partition that is to be on other brokers, or to go back.
   *
   * @param inSync the replicas in sync, as far as they count then
   */
  public Optional<PartitionChangeRecord> moved(
      TopicImage topic, int number, ReplicaPlan plan, List<Integer> inSync) {
    PartitionImage before = topic.partitions().get(number);
    return PartitionElection.decide(topic.id(), number, before, plan, inSync, rules(topic))
        .map(record -> withDirectories(before, record));
  }

  /** Whether one that may lack committed records may lead a topic's partitions. */
  public boolean allowsUnclean(TopicImage topic) {
    return rules(topic).allowsUnclean();
  }

  /** Replicas that stay stay in their folders. */
  private PartitionChangeRecord withDirectories(
      PartitionImage before, PartitionChangeRecord record) {
    List<Integer> replicas = record.replicas();
    return replicas == null
        ? record
        : record.directories(replicas.stream().map(id -> directoryOf(before, id)).toList());
  }

  private Uuid directoryOf(PartitionImage before, int replica) {
    int known = before.replicas().indexOf(replica);
    if (known >= 0) {
      return before.replicaSet().directories().get(known);
    }
    BrokerRegistration broker = image.brokers().get(replica);
    return broker == null ? ReplicaSet.MIGRATING_DIRECTORY : broker.directoryOfNewReplica();
  }

  private Optional<PartitionChangeRecord> elect(TopicImage topic, int number, ElectionRules rules) {
    PartitionImage partition = topic.partitions().get(number);
    return decide(topic, number, partition, partition.isr(), rules);
  }

  /** Any election can complete a reassignment that has waited for its leader. */
  private Optional<PartitionChangeRecord> decide(
      TopicImage topic,
      int number,
      PartitionImage before,
      List<Integer> inSync,
      ElectionRules rules) {
    return PartitionElection.decide(
            topic.id(), number, before, ReplicaPlan.of(before), inSync, rules)
        .map(record -> withDirectories(before, record));
  }

  /** Whether a broker can lead now. */
  public boolean isInService(int id) {
    @Nullable BrokerRegistration broker = image.brokers().get(id);
    return broker != null && broker.isInService();
  }

  private ElectionRules rules(TopicImage topic) {
    return rules(topic, this::isInService, ElectionRules.NOBODY);
  }

  private ElectionRules rules(TopicImage topic, IntPredicate inService, int forgetful) {
    TopicConfig configs = EffectiveConfig.ofTopic(statics, image, topic.name());
    return new ElectionRules(
        inService,
        reports,
        forgetful,
        plan -> leadersMinimum(configs.minInSync(), plan),
        keepsEligible,
        false,
        configs.allowsUncleanElection());
  }

  /**
   * A replica that has left the ISR stays eligible only if no leader commits without it. Kafka's
   * default minimum is 1, and so may be the value in a broker's own file.
   */
  private int leadersMinimum(MinInSync minimum, ReplicaPlan plan) {
    return minimum.isSet() || plan.replicas().stream().allMatch(this::keepsDefaultMinimum)
        ? minimum.of(plan.replicationFactor())
        : 1;
  }

  private boolean keepsDefaultMinimum(int id) {
    BrokerRegistration broker = image.brokers().get(id);
    return broker != null && broker.features().contains(FeatureRange.defaultMinInSync());
  }
}
