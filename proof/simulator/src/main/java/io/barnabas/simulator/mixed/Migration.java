package io.barnabas.simulator.mixed;

import static io.barnabas.simulator.mixed.Applications.GROWING;
import static io.barnabas.simulator.mixed.Applications.LATE;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.PartitionHistory;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.cluster.PlainWorkload;
import io.barnabas.simulator.cluster.Site;
import io.barnabas.simulator.compaction.KeyedWorkload;
import io.barnabas.simulator.transaction.TransactionWorkload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Moves the applications to the second cluster over a mirror link, and perhaps back. */
final class Migration {
  static final List<String> TOPICS =
      List.of(
          PlainWorkload.TOPIC,
          GROWING,
          KeyedWorkload.TOPIC,
          TransactionWorkload.TOPIC,
          LATE,
          SourceDivergence.TOPIC);

  private final Scene scene;
  private final SeededRandomness chance;
  private final Storms storms;
  private final Mirroring plan;
  private final SiteClient first;
  private final SiteClient second;
  private final Runnable interlude;
  private final List<Tail> tails = new ArrayList<>();

  /** The end of the last range that the source deleted before the current link could copy it. */
  private final Map<Partition, Long> gapEnds = new LinkedHashMap<>();

  /**
   * @param interlude runs other events between the migration's steps
   */
  Migration(
      Scene scene, Storms storms, Mirroring plan, List<SiteClient> clusters, Runnable interlude) {
    this.scene = scene;
    this.storms = storms;
    this.plan = plan;
    this.interlude = interlude;
    chance = scene.chance();
    first = clusters.getFirst();
    second = clusters.getLast();
  }

  /** Runs the migration, and returns the applications that are running at its end. */
  Applications run() {
    first.site().create(List.of(plainTopic(first, GROWING)), List.of());
    first.site().watch(TOPICS);
    second.site().watch(TOPICS);
    long firstId = takeProducerIds(first, 0);
    // Both clusters allocate producer ids from 0, so ids allocated before the link exists collide.
    long earlyId = plan.hasCollidingIds() ? takeProducerIds(second, 1) : -1;
    Applications applications = new Applications(scene, first, 0, firstId, true);
    applications.start();
    scene.pass(2_000);
    if (chance.chance(500)) {
      deleteRecords(first, first, applications.anyPlainPartition());
    }
    Link link = new Link(scene, first, second);
    scene.tell(earlyId < 0 ? "link" : "link with colliding ids");
    storms.begin();
    link.create(TOPICS);
    link.awaitTopics(link.topicsToCopy());
    copy(link, applications, plan.out());
    plan.mishap().ifPresent(it -> haveBadDay(link, it));
    applications =
        promote(
            link,
            applications,
            plan.out().isFailover(),
            () ->
                new Applications(
                    scene, second, 1, earlyId < 0 ? second.newProducerId(null) : earlyId, true));
    if (plan.back().isPresent()) {
      limitDeletion(it -> link.noted(it).end().offset());
      interlude.run();
      Link back = failBack(link);
      copy(back, applications, plan.back().get());
      applications =
          promote(
              back,
              applications,
              plan.back().get().isFailover(),
              () -> new Applications(scene, first, 2, firstId, true));
    }
    first.site().endCut();
    limitDeletion(_ -> Long.MAX_VALUE);
    return applications;
  }

  /**
   * Checks that the failback has set aside the diverged records. Call after the brokers have
   * stopped.
   */
  void audit() {
    tails.forEach(it -> it.requireSetAside(first.site()));
  }

  /**
   * Limits how far records may be deleted. A limit applies only between a promotion and the next
   * link, while the clusters are compared.
   */
  private void limitDeletion(ToLongFunction<Partition> limit) {
    for (Partition partition : first.partitions()) {
      if (partition.topic().equals(PlainWorkload.TOPIC)) {
        first.history(partition).limitDeletion(limit.applyAsLong(partition));
      }
    }
  }

  private static CreatableTopic plainTopic(SiteClient cluster, String name) {
    return cluster.site().mix().topic(name, 1, "cleanup.policy", "delete");
  }

  /** Allocates a term's producer ids, and returns the id for the idempotent producers. */
  private static long takeProducerIds(SiteClient cluster, int term) {
    long id = cluster.newProducerId(null);
    if (cluster.site().mix().has(Feature.TRANSACTIONS)) {
      Applications.transactionalIds(term).forEach(cluster::newProducerId);
    }
    return id;
  }

  private void copy(Link link, Applications applications, Mirroring.Move move) {
    link.tierMirrors();
    limitDeletion(_ -> Long.MAX_VALUE);
    for (Mirroring.Event event : move.events()) {
      storms.begin();
      scene.pass(600);

      scene.tell(event);
      switch (event) {
        case DELETE_RECORDS -> deleteRecords(link.source(), link.target(), anyPlainPartition(link));
        case PURGE -> purge(link, anyPlainPartition(link));
        case REPLAY -> replay(link, applications.replayedGroup(), anyPlainPartition(link));
        case EARLY_CLIENT -> arriveEarly(link, applications.replayedGroup());
        case NEW_TOPIC ->
            link.source().site().create(List.of(plainTopic(link.source(), LATE)), List.of());
        case NEW_PARTITION -> grow(link.source());
        case COMMIT -> applications.bookmark();
        case PAUSE -> pause(link);
        case LOCAL_WRITE -> writeLocally(link, chance.oneOf(link.partitions()));
        case CATCH_UP -> link.partitionsToCopy().forEach(link::awaitCopied);
      }
      applications.writeToNewPartitions();
    }
    interlude.run();
  }

  private Partition anyPlainPartition(Link link) {
    return chance.oneOf(
        link.partitions().stream().filter(it -> Applications.PLAIN.contains(it.topic())).toList());
  }

  /** Deletes records at the source before they are mirrored. */
  private void purge(Link link, Partition partition) {
    link.pause(partition);
    boolean hasBegun = link.noted(partition).hasBegun();
    long pausedEnd = link.source().endOffset(partition);
    scene.pass(1_000);
    long end = link.source().endOffset(partition);
    if (deleteRecords(link.source(), link.source(), partition) >= end
        && end > pausedEnd
        && hasBegun) {
      gapEnds.put(partition, end);
    }
    link.resume(partition);
  }

  /** A failover may come before the mirror has reached the gap. */
  private static void requireGap(Link link, Partition partition, long end) {
    var gaps =
        MirrorTopic.of(link.target().site().image(), partition.topic())
            .orElseThrow()
            .gaps(partition.index());
    if (link.noted(partition).end().offset() >= end && gaps.lastToOffset() < end) {
      throw new Violation("%s has skipped to %d, but reports %s".formatted(partition, end, gaps));
    }
  }

  /** Deletes or resets a mirrored group at the source. A deleted group may then commit again. */
  private void replay(Link link, String group, Partition partition) {
    SiteClient source = link.source();
    long end = source.endOffset(partition);
    source.commit(group, partition, end);
    scene.pass(3_000);
    if (chance.chance(700)) {
      source.deleteGroup(group);
      scene.pass(2_000);
    }
    if (chance.chance(600)) {
      source.commit(group, partition, chance.nextLong(end + 1));
    }
  }

  /**
   * Uses the target before the cutover: requests metadata for a topic of the source, and joins a
   * mirrored group with an unrelated subscription.
   */
  private void arriveEarly(Link link, String group) {
    SiteClient target = link.target();
    target.site().awaitKnown(link::isKnownIn, "A node misses the link");
    if (link.topicsToCopy().contains(LATE)) {
      storms.awaitCalm(); // An unreachable source would not prevent auto-creation.
      var _ = target.tryLookUp(LATE);
    }
    var _ = target.tryJoin(group, "elsewhere");
  }

  /**
   * Deletes records at the source, at most up to {@code keeper}'s end offset. Returns the new
   * start.
   */
  private long deleteRecords(SiteClient source, SiteClient keeper, Partition partition) {
    long end = keeper.endOffset(partition);
    long offset = chance.chance(400) ? end : chance.nextLong(end + 1);
    source.deleteRecords(partition, offset);
    return offset;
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

  /** Until a leader has learned of a failback, its writes belong to the tail that is set aside. */
  private void writeLocally(Link link, Partition partition) {
    if (link.target().equals(first)) {
      first
          .site()
          .awaitKnown(it -> link.mirrorsIn(it, partition.topic()), "A node misses the failback");
    }
    requireReadOnly(link.target(), partition);
  }

  private static void requireReadOnly(SiteClient target, Partition partition) {
    Predicate<ErrorCode> isFinal = Set.of(ErrorCode.NONE, ErrorCode.POLICY_VIOLATION)::contains;
    boolean isWritten =
        target.insist(() -> target.tryWrite(partition, true), isFinal) == ErrorCode.NONE;

    if (isWritten
        || target.insist(() -> target.tryDelete(partition, -1), isFinal) == ErrorCode.NONE) {
      throw new Violation(
          "A client has changed the read-only %s of %s".formatted(partition, target));
    }
  }

  private void haveBadDay(Link link, Mirroring.Mishap kind) {
    scene.tell(kind);
    new SourceDivergence(scene, storms, link).happen(kind);
  }

  /** Cuts over or fails over, and returns the applications now running on the target. */
  private Applications promote(
      Link link, Applications old, boolean isFailover, Supplier<Applications> successors) {
    var movers = new EarlyMovers(scene, link, anyPlainPartition(link));
    if (chance.chance(600)) {
      movers.arrive(storms);
    }
    boolean isLocked = !isFailover && link.locksSource();
    scene.tell(isFailover ? "failover" : "cutover");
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
    scene.tell("promoted");
    gapEnds.forEach((partition, end) -> requireGap(link, partition, end));
    gapEnds.clear();
    offsets.requireUsable();
    movers.requirePositionsKept();
    if (isLocked) {
      requireLocked(link);
    }
    if (!isFailover) {
      offsets.requireEqual();
    }
    link.tierMirrors();
    List<Partition> copied = isFailover ? link.partitions() : link.partitionsToCopy();
    Map<Partition, PartitionHistory> histories = renewHistories(link, copied);
    Applications next = successors.get();
    next.start();
    storms.begin();
    // The audits read every remote segment, which takes too long from a faulty store.
    List<Site> sites = List.of(first.site(), second.site());
    sites.forEach(it -> it.spareStore(true));
    List<Runnable> comparisons = new ArrayList<>();
    histories.forEach(
        (partition, history) -> {
          long deletedBelow =
              Math.max(history.deletedBelow(), link.target().history(partition).deletedBelow());
          comparisons.add(new CopyAudit(link, partition, old, isFailover).begin(deletedBelow));
        });
    comparisons.forEach(Runnable::run);
    link.requireTruthfulComparison();
    old.stop();
    boolean windsUp = chance.chance(500);
    if (windsUp && isLocked) {
      unlock(link);
    }
    old.retire(windsUp);
    sites.forEach(it -> it.spareStore(false));
    return next;
  }

  private static void unlock(Link link) {
    SiteClient source = link.source();
    link.lockedIn(source.site().image())
        .forEach(
            it -> source.configure(ConfigResource.ofTopic(it), Map.of(TopicLock.SETTING, "false")));
    source.site().awaitKnown(image -> link.lockedIn(image).isEmpty(), "The lock stays");
  }

  /**
   * Requires that the source rejects writes, so that a forgotten producer cannot strand records
   * there.
   */
  private void requireLocked(Link link) {
    SiteClient source = link.source();
    source
        .site()
        .awaitKnown(
            image -> link.lockedIn(image).equals(link.topics()), "The source is not locked");
    requireReadOnly(source, chance.oneOf(link.partitionsToCopy()));
  }

  /**
   * Starts new partition histories and returns the old histories. Stops all deletion, so that the
   * clusters can be compared.
   */
  private Map<Partition, PartitionHistory> renewHistories(Link link, List<Partition> copied) {
    limitDeletion(_ -> 0);
    Map<Partition, PartitionHistory> old = new LinkedHashMap<>();
    copied.forEach(it -> old.put(it, link.source().history(it)));
    link.target().site().renewHistories();
    // A mirror that had not started copying may continue below its source's log start offset.
    old.forEach(
        (partition, history) ->
            link.target()
                .history(partition)
                .deletionAsked(
                    Math.min(history.deletedBelow(), link.noted(partition).end().offset())));
    return old;
  }

  private Link failBack(Link link) {
    scene.tell("failback");
    storms.begin();
    scene.pass(1_000);
    // Sometimes delete records on the old primary beyond the offset that it will be truncated to.
    if (chance.chance(100)) {
      Partition partition = new Partition(GROWING, 0);
      scene.tell("deleted tail");
      unlock(link);
      long end = link.source().endOffset(partition);
      // If the log has not diverged, nothing is mirrored again, so the records stay deleted.
      boolean staysDeleted = end == link.noted(partition).end().offset();
      PartitionHistory history = link.source().history(partition);
      (staysDeleted ? history : history.next()).deletionAsked(end);
      link.source().insist(() -> link.source().tryDelete(partition, end), ErrorCode.NONE::equals);
    }
    link.source().site().beginCut(TOPICS);
    List<String> topics = link.topics();
    // Delete topics created too late for the failover, which would conflict with the new primary's
    // topics of the same name.
    link.topicsToCopy().stream()
        .filter(it -> !topics.contains(it))
        .forEach(link.source()::deleteTopic);
    Link back = link.reversed();
    link.partitions().stream()
        .filter(it -> !link.isCompacted(it.topic()))
        .forEach(it -> tails.add(Tail.of(link, it)));
    // A failback is refused until the new source has every partition.
    while (!link.partitions().containsAll(link.partitionsToCopy())) {
      grow(link.target());
    }
    back.create(TOPICS);
    storms.ambush(back.target().site(), () -> back.hasReached(MirrorState.MIRRORING));
    List<String> deleted = back.failBack(topics);
    tails.removeIf(it -> deleted.contains(it.partition().topic()));
    tails.forEach(it -> it.requireCut(back));
    return back;
  }
}
