package io.barnabas.simulator.mirror;

import static io.barnabas.simulator.mirror.Applications.GROWING;
import static io.barnabas.simulator.mirror.Applications.LATE;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.simulated.SeededRandomness;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.simulator.Simulation.Outcome;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.SimulatedPartition;
import io.barnabas.simulator.cluster.Site;
import io.barnabas.simulator.cluster.StoredLog;
import io.barnabas.simulator.compaction.KeyedWorkload;
import io.barnabas.simulator.transaction.TransactionWorkload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one seed of the mirror simulation. */
final class MirrorRun {
  private static final Logger LOG = LoggerFactory.getLogger(MirrorRun.class);

  private static final List<String> FIRST_TOPICS =
      List.of(Applications.SUBSCRIBED, GROWING, KeyedWorkload.TOPIC, TransactionWorkload.TOPIC);
  private static final List<String> TOPICS =
      Stream.concat(FIRST_TOPICS.stream(), Stream.of(LATE, BadDay.TOPIC)).toList();

  private final Plan plan;
  private final Scene scene;
  private final SeededRandomness chance;
  private final List<Site> sites;
  private final Storms storms;
  private final Map<Partition, Long> deletedBelow = new HashMap<>();
  private final List<Runnable> lastChecks = new ArrayList<>();
  private final List<String> story = new ArrayList<>();

  MirrorRun(long seed) {
    plan = Plan.of(seed);
    scene = Scene.of(seed);
    chance = scene.chance();
    sites = Site.pair(scene.world(), scene.watch(), scene.patience());
    storms = new Storms(scene, sites);
  }

  Outcome run() {
    try {
      moveAndReturn(
          new SiteClient(scene, sites.getFirst()), new SiteClient(scene, sites.getLast()));
    } catch (RuntimeException | AssertionError e) {
      Violation violation =
          new Violation(this + ": " + (e instanceof Violation ? e.getMessage() : e));
      violation.initCause(e);
      throw violation;
    }
    return new Outcome(scene.world().trace().hash(), toString());
  }

  private void moveAndReturn(SiteClient first, SiteClient second) {
    startClusters();
    long firstId = takeProducerIds(first, 0);
    // Both clusters count from 0, so ids that are older than the link collide.
    long earlyId = plan.hasCollidingIds() ? takeProducerIds(second, 1) : -1;
    Applications applications = new Applications(scene, first, 0, firstId);
    applications.start();
    scene.pass(2_000);
    if (chance.chance(500)) {
      deleteRecords(first, first, applications.anyPlainPartition());
    }
    Link link = new Link(scene, first, second);
    tell(earlyId < 0 ? "link" : "link with colliding ids");
    storms.begin();
    link.create(TOPICS);
    link.awaitTopics(FIRST_TOPICS);
    copy(link, applications, plan.out());
    plan.mishap().ifPresent(it -> haveBadDay(link, it));
    applications =
        promote(
            link,
            applications,
            plan.out().isFailover(),
            () ->
                new Applications(
                    scene, second, 1, earlyId < 0 ? second.newProducerId(null) : earlyId));
    if (plan.back().isPresent()) {
      Link back = failBack(link);
      copy(back, applications, plan.back().get());
      applications =
          promote(
              back,
              applications,
              plan.back().get().isFailover(),
              () -> new Applications(scene, first, 2, firstId));
    }
    finish(applications);
    lastChecks.forEach(Runnable::run);
  }

  private void startClusters() {
    List<String> internal = List.of(InternalTopics.OFFSETS, InternalTopics.TRANSACTIONS);
    sites
        .getFirst()
        .start(
            List.of(
                topic(Applications.SUBSCRIBED, 2, "delete"),
                topic(GROWING, 1, "delete"),
                topic(KeyedWorkload.TOPIC, 1, "compact"),
                topic(
                    TransactionWorkload.TOPIC,
                    TransactionWorkload.PARTITIONS,
                    chance.chance(300) ? "compact" : "delete")),
            internal);
    sites.getLast().start(List.of(), internal);
    sites.forEach(site -> site.watch(TOPICS));
  }

  private static CreatableTopic topic(String name, int partitions, String cleanupPolicy) {
    return topic(name, partitions, "cleanup.policy", cleanupPolicy);
  }

  static CreatableTopic topic(String name, int partitions, String setting, String value) {
    return new CreatableTopic()
        .name(name)
        .numPartitions(partitions)
        .replicationFactor((short) 3)
        .configs(List.of(new CreatableTopicConfig().name(setting).value(value)));
  }

  /** Returns that of the idempotent producers. */
  private static long takeProducerIds(SiteClient cluster, int term) {
    long id = cluster.newProducerId(null);
    Applications.transactionalIds(term).forEach(cluster::newProducerId);
    return id;
  }

  private void copy(Link link, Applications applications, Plan.Move move) {
    for (Plan.Event event : move.events()) {
      storms.begin();
      scene.pass(600);

      tell(event);
      switch (event) {
        case DELETE_RECORDS ->
            deleteRecords(
                link.source(),
                link.target(),
                chance.oneOf(
                    link.partitions().stream()
                        .filter(it -> Applications.PLAIN.contains(it.topic()))
                        .toList()));
        case NEW_TOPIC -> link.source().site().create(List.of(topic(LATE, 1, "delete")), List.of());
        case NEW_PARTITION -> grow(link.source());
        case COMMIT -> applications.bookmark();
        case PAUSE -> pause(link);
        case LOCAL_WRITE -> requireReadOnly(link.target(), chance.oneOf(link.partitions()));
        case CATCH_UP -> link.partitionsToCopy().forEach(link::awaitCopied);
      }
      applications.writeToNewPartitions();
    }
  }

  /** Deletes some or all of what {@code keeper} has. */
  private void deleteRecords(SiteClient source, SiteClient keeper, Partition partition) {
    long end = keeper.endOffset(partition);
    long offset = chance.chance(400) ? end : chance.nextLong(end + 1);
    deletedBelow.merge(partition, offset, Math::max);
    source.deleteRecords(partition, offset);
  }

  private static void grow(SiteClient source) {
    int count = (int) source.partitions().stream().filter(it -> it.topic().equals(GROWING)).count();
    var topic =
        new CreatePartitionsRequest.CreatePartitionsTopic()
            .name(GROWING)
            .count(count + 1)
            .assignments(null);
    Predicate<ClusterImage> hasGrown =
        image -> Objects.requireNonNull(image.topics().find(GROWING)).partitions().size() > count;
    source.change(3, new CreatePartitionsRequest().topics(List.of(topic)), hasGrown);
    source.site().awaitKnown(hasGrown, "The topic does not grow");
  }

  private void pause(Link link) {
    Partition partition = chance.oneOf(link.partitions());
    link.pause(partition);
    scene.pass(1_500);
    link.resume(partition);
  }

  private static void requireReadOnly(SiteClient target, Partition partition) {
    Predicate<ErrorCode> isFinal = Set.of(ErrorCode.NONE, ErrorCode.POLICY_VIOLATION)::contains;
    if (target.insist(() -> target.tryWrite(partition, true), isFinal) == ErrorCode.NONE
        || target.insist(() -> target.tryDelete(partition, -1), isFinal) == ErrorCode.NONE) {
      throw new Violation("A client has changed the mirror " + partition);
    }
  }

  private void haveBadDay(Link link, Plan.Mishap kind) {
    tell(kind);
    new BadDay(scene, storms, link).happen(kind);
    deletedBelow.put(BadDay.PARTITION, link.source().startOffset(BadDay.PARTITION));
  }

  /** Returns the applications of the next term, which run. */
  private Applications promote(
      Link link, Applications old, boolean isFailover, Supplier<Applications> successors) {
    tell(isFailover ? "failover" : "cutover");
    storms.begin();
    scene.pass(500);
    if (!isFailover) {
      link.awaitTopics(link.topicsToCopy());
      old.stop();
    } else if (chance.chance(600)) {
      storms.sever();
      scene.pass(1_000);
    }
    old.bookmark();
    OffsetAudit offsets = new OffsetAudit(link, old);
    storms.begin();
    MirrorState aim =
        chance.oneOf(List.of(MirrorState.STOPPING, MirrorState.SEALING, MirrorState.PROMOTED));
    storms.ambush(link.target().site(), () -> link.hasReached(aim));
    link.promote(isFailover);
    storms.rejoin();
    tell("promoted");
    offsets.requireUsable();
    if (!isFailover) {
      offsets.requireEqual();
    }
    Applications next = successors.get();
    next.start();
    storms.begin();
    for (Partition partition : isFailover ? link.partitions() : link.partitionsToCopy()) {
      new CopyAudit(link, partition, old, isFailover).run(deletedBelow.getOrDefault(partition, 0L));
      // A copy that had not begun goes on below its source's start.
      deletedBelow.computeIfPresent(
          partition, (_, it) -> Math.min(it, link.noted(partition).end().offset()));
    }
    old.stop();
    old.audit();
    if (chance.chance(500)) {
      old.finishTransactions();
    }
    return next;
  }

  private Link failBack(Link link) {
    tell("failback");
    storms.begin();
    scene.pass(1_000);
    // The old cluster may have deleted beyond the point to which it returns.
    if (chance.chance(100)) {
      Partition partition = new Partition(Applications.SUBSCRIBED, 0);
      tell("deleted tail");
      long end = link.source().endOffset(partition);
      link.source().deleteRecords(partition, end);
      if (end == link.noted(partition).end().offset()) {
        deletedBelow.put(partition, end); // without a tail, nothing is copied anew
      }
    }
    List<String> topics = link.topics();
    // A topic that was too new for the failover would be in the way of its namesake.
    link.topicsToCopy().stream()
        .filter(it -> !topics.contains(it))
        .forEach(link.source()::deleteTopic);
    Link back = link.reversed();
    List<Tail> tails =
        link.partitions().stream()
            .filter(it -> !link.isCompacted(it.topic()))
            .map(it -> Tail.of(link, it))
            .toList();
    // A failback is refused until the new source has every partition.
    while (!link.partitions().containsAll(link.partitionsToCopy())) {
      grow(link.target());
    }
    back.create(TOPICS);
    storms.ambush(back.target().site(), () -> back.hasReached(MirrorState.MIRRORING));
    back.failBack(topics);
    tails.forEach(it -> it.requireCut(back));
    lastChecks.add(() -> tails.forEach(it -> it.requireSetAside(back.target().site())));
    return back;
  }

  private void finish(Applications applications) {
    tell("end");
    storms.awaitCalm();
    applications.bookmark();
    applications.finishGroup();
    applications.finishTransactions();
    applications.stop();
    applications.audit();
    for (Site site : sites) {
      site.stop();
      for (SimulatedPartition partition : site.partitions()) {
        if (!InternalTopics.contains(partition.topic())) {
          List<StoredLog> logs = site.logsOf(partition);
          logs.forEach(log -> log.requireSameAs(logs.getFirst(), Long.MAX_VALUE));
        }
      }
    }
  }

  private void tell(Object step) {
    LOG.info("Step: {}", step);
    story.add(step.toString());
  }

  @Override
  public String toString() {
    return "%s at %d ms".formatted(story, scene.world().nowNs() / Scene.MS);
  }
}
