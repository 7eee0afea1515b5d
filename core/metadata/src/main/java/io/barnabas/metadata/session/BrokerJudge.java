package io.barnabas.metadata.session;

import static io.barnabas.metadata.session.FailureDetection.FAST_SESSION_MS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.barnabas.environment.Clock;
import io.barnabas.environment.EarlyVerdict;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link EarlyVerdict} to brokers that are silent, apply no metadata, or can't reach each
 * other. Such a broker leaves each ISR that can spare it. It is fenced early only if all can.
 * Confined to the active controller's shard.
 */
final class BrokerJudge {
  private static final Logger log = LoggerFactory.getLogger(BrokerJudge.class);

  /** A change of many partitions keeps a healthy broker busy, so the timeouts grow with them. */
  private static final int PARTITIONS_PER_SILENT_MS = 10;

  /** A broker whose disk hangs still sends heartbeats, but never learns that it was elected. */
  private static final long METADATA_STALL_MS = 10_000;

  /** Kafka's {@code replica.lag.time.max.ms}, after which the minimum protects no replica. */
  private static final long FULL_METADATA_STALL_MS = 30_000;

  private static final long CUT_CHECK_NS = MILLISECONDS.toNanos(1_000);

  private final Clock clock;
  private final Controller controller;
  private final long sessionMs;
  private final Map<Integer, BrokerSession> sessions;
  private final BiConsumer<Integer, String> fence;
  private final EarlyVerdict own;
  private final PeerReports reports;
  private final Map<Integer, Predicate<String>> leaderAcked = new TreeMap<>();
  private long cutCheckNs;
  private @Nullable Layout layout;

  /** What the judge needs of an image's partitions. */
  private record Layout(ClusterImage image, long partitions, Set<Integer> followedLeaders) {
    static Layout of(ClusterImage image) {
      List<PartitionImage> all =
          image.topics().all().stream().flatMap(it -> it.partitions().stream()).toList();
      return new Layout(
          image,
          all.size(),
          all.stream()
              .filter(it -> it.isr().size() > 1)
              .map(PartitionImage::leader)
              .collect(Collectors.toSet()));
    }
  }

  /**
   * @param sessions a live view
   * @param fence fences a broker, for a reason
   */
  BrokerJudge(
      Clock clock,
      Controller controller,
      long sessionMs,
      Map<Integer, BrokerSession> sessions,
      BiConsumer<Integer, String> fence) {
    this.clock = clock;
    this.controller = controller;
    this.sessionMs = sessionMs;
    this.sessions = sessions;
    this.fence = fence;
    own = new EarlyVerdict(clock, FAST_SESSION_MS, sessionMs);
    reports = new PeerReports(clock);
    cutCheckNs = clock.monotonicNs();
  }

  void onHeartbeat(BrokerHeartbeatRequest request) {
    leaderAcked.put(request.brokerId(), LeaderAckedTopics.in(request));
    PeerReport.in(request).ifPresent(report -> onReport(request.brokerId(), report));
  }

  /**
   * Whether a leader may hold acknowledged records that no follower has. Any broker's word counts,
   * because a new controller has not heard from the leader, and a producer's next batch may go to
   * it.
   */
  private boolean mustKeepLeading(int leader, String topic) {
    BrokerSession session = sessions.get(leader);
    return session != null
        && !session.isRefused()
        && leaderAcked.values().stream().anyMatch(it -> it.test(topic));
  }

  private IsrShrink newShrink(Set<Integer> well) {
    return new IsrShrink(controller, reports, well, this::mustKeepLeading);
  }

  private void onReport(int reporter, PeerReport report) {
    Set<Integer> known = new TreeSet<>(report.unreachable());
    known.retainAll(sessions.keySet());
    reports.add(reporter, known, this::onReached);
  }

  private void onReached(int broker, long unreachableMs) {
    BrokerSession session = sessions.get(broker);
    if (session != null) {
      session.cutVerdict().onRecovery(unreachableMs);
    }
  }

  /** Whether a broker should not be given the leadership of an ISR now. */
  boolean suspects(int broker, List<Integer> isr) {
    BrokerSession session = sessions.get(broker);
    return session != null && (isTroubled(session) || reports.anyNames(isr::contains, broker));
  }

  /** Called at each tick of the sessions' clock. */
  void review(long lateMs) {
    Map<Integer, BrokerSession> members = members();
    leaderAcked.keySet().retainAll(members.keySet());
    reports.retain(id -> members.containsKey(id) && !isFenced(id));
    long troubled = members.values().stream().filter(this::isTroubled).count();
    // A dedicated controller is one more node that is known to be well.
    int judges = members.values().stream().anyMatch(BrokerSession::isInProcess) ? 0 : 1;
    if (lateMs >= EarlyVerdict.LATE_JUDGE_MS
        || (troubled > 0 && 2 * troubled >= members.size() + judges)) {
      own.onJudgeInDoubt();
    }
    if ((troubled > 0 || !reports.isEmpty()) && !own.isJudgeInDoubt()) {
      judge(members, judges);
    }
  }

  /** A broker that was fenced early still counts, or verdicts could reach a majority in turn. */
  private Map<Integer, BrokerSession> members() {
    Map<Integer, BrokerSession> members = new TreeMap<>();
    for (BrokerRegistration broker : controller.image().brokers().values()) {
      BrokerSession session = sessions.get(broker.id());
      if (session != null
          && session.epoch() == broker.epoch()
          && !session.isDead()
          && (!broker.isFenced()
              || (session.isFencing() && session.sinceHeartbeatMs() < sessionMs))) {
        members.put(broker.id(), session);
      }
    }
    return members;
  }

  private boolean isFenced(int id) {
    BrokerRegistration broker = controller.image().brokers().get(id);
    return broker == null || broker.isFenced();
  }

  /** Halfway to a verdict, a broker is no longer known to be well. */
  private boolean isTroubled(BrokerSession session) {
    long limitMs = session.isFast() ? session.verdict().timeoutMs() : sessionMs;
    return session.isFencing()
        || 2 * session.silentMs() >= limitMs
        || 2 * session.stalledMs() >= METADATA_STALL_MS;
  }

  private void judge(Map<Integer, BrokerSession> members, int judges) {
    IntToLongFunction timeoutMs = timeouts(members, BrokerSession::verdict);
    Set<Integer> well = new TreeSet<>(members.keySet());
    well.removeIf(
        id ->
            Optional.ofNullable(members.get(id))
                .filter(it -> it.isHeard() && !isTroubled(it))
                .isEmpty());
    Map<Integer, String> ill = new TreeMap<>();
    List<Integer> vouchedFor = new ArrayList<>();
    members.forEach(
        (id, session) -> {
          if (session.isFencing() || session.isDemoted() || isStalled(session)) {
            ill.put(
                id,
                "it has applied no metadata for %d ms; its disk may hang"
                    .formatted(session.stalledMs()));
          } else if (!well.contains(id) && session.isHeard() && isVouchedFor(id, well)) {
            vouchedFor.add(id);
          } else if (hasShortSession(session) && session.silentMs() >= timeoutMs.applyAsLong(id)) {
            ill.put(id, "silent for " + session.silentMs() + " ms");
          }
        });
    well.removeAll(ill.keySet());
    int fine = well.size() + vouchedFor.size() + judges;
    if (EarlyVerdict.isAllowed(ill.size(), fine, members.size() + judges)) {
      condemn(ill, well);
      if (clock.monotonicNs() - cutCheckNs >= 0) {
        judgeCuts(members, well, judges);
      }
    }
  }

  /** Overload delays fetches too, but unlike a cut between brokers it also delays heartbeats. */
  private void judgeCuts(Map<Integer, BrokerSession> members, Set<Integer> well, int judges) {
    IntToLongFunction timeoutMs = timeouts(members, BrokerSession::cutVerdict);
    if (reports.hasCut(timeoutMs)) {
      cutCheckNs = clock.monotonicNs() + CUT_CHECK_NS;
      Set<Integer> culprits = reports.culprits();
      culprits.retainAll(members.keySet());
      long punctual =
          members.entrySet().stream()
              .filter(
                  it -> !culprits.contains(it.getKey()) && it.getValue().isPunctualFor(sessionMs))
              .count();
      if (EarlyVerdict.isAllowed(culprits.size(), punctual + judges, members.size() + judges)) {
        newShrink(well).ofCuts(timeoutMs);
      }
    }
  }

  /** One broker that was late slows the verdict on itself. Two slow the verdict on all. */
  private IntToLongFunction timeouts(
      Map<Integer, BrokerSession> members, Function<BrokerSession, EarlyVerdict> verdict) {
    long sharedMs =
        members.values().stream()
            .map(it -> verdict.apply(it).timeoutMs())
            .sorted(Comparator.reverseOrder())
            .skip(1)
            .findFirst()
            .orElse(0L);
    long busyMs = layout().partitions() / PARTITIONS_PER_SILENT_MS;
    return id -> {
      BrokerSession session = members.get(id);
      return session != null && session.isFast()
          ? Math.max(verdict.apply(session).timeoutMs(), sharedMs) + busyMs
          : Long.MAX_VALUE;
    };
  }

  /** Each partition adds a millisecond. */
  private boolean isStalled(BrokerSession session) {
    return session.isFast() && session.stalledMs() >= METADATA_STALL_MS + layout().partitions();
  }

  /** If a broker's followers still reach it, only its way to the controller is at fault. */
  private boolean isVouchedFor(int id, Set<Integer> well) {
    return layout().followedLeaders().contains(id)
        && well.stream().allMatch(reports::reports)
        && !reports.anyNames(well::contains, id);
  }

  /** One that has not found this controller yet has the long session, unless it looks dead. */
  private boolean hasShortSession(BrokerSession session) {
    if (session.isHeard() || session.isLookingForController()) {
      return session.isHeard();
    }
    return session.isPredecessor()
        || (session.isRefused()
            && sessions.values().stream().anyMatch(BrokerSession::provesProbes));
  }

  private void condemn(Map<Integer, String> ill, Set<Integer> well) {
    Set<Integer> needed = null;
    for (Map.Entry<Integer, String> entry : ill.entrySet()) {
      int id = entry.getKey();
      BrokerSession session = sessions.get(id);
      if (session == null || session.isFencing() || isFenced(id)) {
        continue;
      }
      if (session.stalledMs() >= FULL_METADATA_STALL_MS + layout().partitions()) {
        fenceEarly(id, session, entry.getValue());
      } else if (!session.isDemoted()) {
        needed = needed == null ? newShrink(well).without(ill.keySet()) : needed;
        if (needed.contains(id)) {
          log.warn(
              "Broker {} leaves each ISR that can spare it: {}. It stays in service for the other partitions",
              id,
              entry.getValue());
          session.onDemoted();
        } else {
          fenceEarly(id, session, entry.getValue());
        }
      }
    }
  }

  private void fenceEarly(int id, BrokerSession session, String why) {
    if (isStalled(session)) {
      session.keepFencedWhileStalled();
    }
    fence.accept(id, why);
  }

  @SuppressWarnings("ReferenceEquality") // an image is immutable
  private Layout layout() {
    if (layout == null || layout.image() != controller.image()) {
      layout = Layout.of(controller.image());
    }
    return layout;
  }
}
