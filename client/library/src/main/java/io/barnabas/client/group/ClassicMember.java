package io.barnabas.client.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.group.ClassicEntry.Entered;
import io.barnabas.client.group.ClientSubscription.Former;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.message.HeartbeatRequest;
import io.barnabas.protocol.message.HeartbeatResponse;
import io.barnabas.protocol.message.LeaveGroupRequest;
import io.barnabas.protocol.message.LeaveGroupResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A member of a classic group, whose members share out the partitions among themselves. Its
 * heartbeats go on while the reader is busy. One shard.
 */
final class ClassicMember implements GroupMember {
  private static final int NO_GENERATION = -1;

  /** How soon to look again for a topic that is not there. */
  private static final int IMPATIENT_MS = 1_000;

  /** From version 3 on several members leave at once. */
  private static final short LEAVE_CEILING = 2;

  private final Shard shard;
  private final GroupConfig config;
  private final Coordinator coordinator;
  private final GroupReader reader;
  private final Retries retries;
  private final TopicCounts topics;
  private final ClassicShares shares;
  private final ClassicEntry entry;
  private final int requestTimeoutMs;
  private final Task heartbeat;
  private final Task review;

  /** Only if all assignors are: the group may choose any of them (KIP-429). */
  private final boolean cooperative;

  private Phase phase = Phase.OUTSIDE;
  private int turn;
  private String memberId = "";
  private int generation = NO_GENERATION;
  private Committer committer;
  private boolean leads;
  private boolean mustRejoin;
  private int failures;
  private Set<String> joinedTopics = Set.of();
  private Former former = new Former(List.of(), NO_GENERATION);

  /** How far the member is; entering goes through all of them, again and again. */
  private enum Phase {
    OUTSIDE,
    /** The reader gives up what it must before the member joins. */
    PREPARING,
    /** JoinGroup and SyncGroup are under way; the group knows that the member is there. */
    ENTERING,
    /** The reader gives up what others are to have, and takes what is new. */
    CHANGING,
    MEMBER,
    ENDED
  }

  ClassicMember(
      Shard shard,
      Brokers brokers,
      Retries retries,
      GroupConfig config,
      TopicCounts topics,
      GroupReader reader) {
    this.shard = shard;
    this.retries = retries;
    this.config = config;
    this.topics = topics;
    this.reader = reader;
    this.requestTimeoutMs = brokers.config().requestTimeoutMs();
    this.coordinator =
        new Coordinator(
            brokers, brokers.connections().fresh(), Coordinator.Kind.GROUP, config.groupId());
    this.committer = new Committer("", NO_GENERATION, config.instanceId());
    this.shares = new ClassicShares(topics);
    this.entry =
        new ClassicEntry(config, coordinator, shares, requestTimeoutMs, name -> memberId = name);
    this.cooperative = config.assignors().stream().allMatch(each -> each.isCooperative());
    Tasks tasks = new Tasks(shard);
    this.heartbeat = tasks.timer("group heartbeat", this::beat);
    this.review = tasks.timer("subscription review", this::reviewTopics);
  }

  /** Eager members give up everything before they join, cooperative ones what they must after. */
  @Override
  public void join() {
    switch (phase) {
      case OUTSIDE, MEMBER -> prepare();
      case ENTERING, CHANGING -> mustRejoin = true;
      case PREPARING, ENDED -> {}
    }
  }

  private void prepare() {
    phase = Phase.PREPARING;
    mustRejoin = false;
    CompletionStage<Void> ready =
        cooperative ? CompletableFuture.completedStage(null) : reader.giveUp(reader.owned());
    int mine = ++turn;
    Stages.whenDone(ready, (ignored, ignored2) -> ifStill(mine, this::enter));
  }

  /** What was waited for may have been overtaken: by a loss of the membership, or the end. */
  private void ifStill(int mine, Runnable next) {
    if (mine == turn && phase != Phase.ENDED) {
      next.run();
    }
  }

  private void enter() {
    phase = Phase.ENTERING;
    int mine = turn;
    Stages.whenDone(
        topics
            .names()
            .thenCompose(
                wanted -> {
                  joinedTopics = wanted;
                  return entry.attempt(memberId, wanted, former, reader.owned());
                }),
        (entered, failure) ->
            ifStill(
                mine,
                () -> {
                  if (failure == null) {
                    change(entered);
                  } else {
                    onRefusedEntry(ClientException.of(failure));
                  }
                }));
  }

  private void change(Entered entered) {
    phase = Phase.CHANGING;
    failures = 0;
    generation = entered.generation();
    committer = new Committer(memberId, generation, config.instanceId());
    leads = entered.isLeader();
    Set<TopicPartition> assigned = new HashSet<>(entered.assignment());
    former = new Former(assigned, generation);
    heartbeat.runIn(config.timing().heartbeatIntervalMs());
    reviewLater();
    PartitionChange change = PartitionChange.between(reader.owned(), assigned);
    int mine = turn;
    Stages.whenDone(
        reader.giveUp(change.givenUp()),
        (ignored, ignored2) ->
            ifStill(
                mine,
                () -> {
                  phase = Phase.MEMBER;
                  reader.take(change.taken());
                  if (mustRejoin || (cooperative && !change.givenUp().isEmpty())) {
                    join();
                  }
                }));
  }

  private void onRefusedEntry(ClientException failure) {
    if (failure instanceof ServerErrorException answered) {
      switch (answered.code()) {
        case REBALANCE_IN_PROGRESS -> rejoinAfter(0);
        case UNKNOWN_MEMBER_ID -> loseAll(true);
        case ILLEGAL_GENERATION -> loseAll(false);
        default -> retryEntry(failure);
      }
    } else {
      retryEntry(failure);
    }
  }

  private void retryEntry(ClientException failure) {
    if (failure.isRetriable()) {
      rejoinAfter(retries.pauseMs(++failures));
    } else {
      refuse(failure);
    }
  }

  /** Others may have the partitions already, so the reader stops before it hears why. */
  private void refuse(ClientException failure) {
    phase = Phase.ENDED;
    cancelTimers();
    Stages.watch(reader.lose(reader.owned()));
    reader.refused(failure);
  }

  private void rejoinAfter(long delayMs) {
    int mine = turn;
    shard
        .timers()
        .schedule(
            delayMs,
            () ->
                ifStill(
                    mine,
                    () -> {
                      phase = Phase.OUTSIDE;
                      join();
                    }));
  }

  /** The group goes on without this member, which begins anew. */
  private void loseAll(boolean asNewMember) {
    phase = Phase.PREPARING;
    generation = NO_GENERATION;
    memberId = asNewMember ? "" : memberId;
    int mine = ++turn;
    Stages.whenDone(
        reader.lose(reader.owned()), (ignored, ignored2) -> ifStill(mine, () -> rejoinAfter(0)));
  }

  private void beat() {
    long idleMs = TimeUnit.NANOSECONDS.toMillis(shard.clock().monotonicNs() - reader.lastPollNs());
    if (phase == Phase.ENDED || generation == NO_GENERATION) {
      return;
    }
    if (phase != Phase.ENTERING && idleMs >= config.timing().maxPollIntervalMs()) {
      giveUpMembership();
    } else if (phase == Phase.ENTERING) {
      heartbeat.runIn(config.timing().heartbeatIntervalMs());
    } else {
      sendHeartbeat();
    }
  }

  /** Who sets {@code max.poll.interval.ms} wants a reader that hangs to make room for others. */
  private void giveUpMembership() {
    Stages.watch(sendLeave());
    loseAll(true);
  }

  private void sendHeartbeat() {
    HeartbeatRequest request =
        new HeartbeatRequest()
            .groupId(config.groupId())
            .generationId(generation)
            .memberId(memberId)
            .groupInstanceId(config.instanceId());
    Stages.whenDone(
        coordinator.askChecked(request, HeartbeatResponse.class, HeartbeatResponse::errorCode),
        (ignored, failure) -> {
          if (phase != Phase.ENDED && generation != NO_GENERATION) {
            onHeartbeat(failure == null ? null : ClientException.of(failure));
          }
        });
  }

  private void onHeartbeat(@Nullable ClientException failure) {
    long nextMs = config.timing().heartbeatIntervalMs();
    if (failure instanceof ServerErrorException refused) {
      switch (refused.code()) {
        case REBALANCE_IN_PROGRESS -> joinUnlessEntering();
        case UNKNOWN_MEMBER_ID -> loseIfMember(true);
        case ILLEGAL_GENERATION -> loseIfMember(false);
        default -> {
          if (!refused.isRetriable()) {
            refuse(refused);
            return;
          }
          nextMs = retries.pauseMs(1);
        }
      }
    } else if (failure != null) {
      nextMs = retries.pauseMs(1);
    }
    heartbeat.runIn(Math.min(nextMs, config.timing().heartbeatIntervalMs()));
  }

  /** What was asked before JoinGroup is answered after it, and is old news. */
  private void joinUnlessEntering() {
    if (phase != Phase.ENTERING) {
      join();
    }
  }

  /** Who is entering hears of it there, who is changing with the next heartbeat. */
  private void loseIfMember(boolean asNewMember) {
    if (phase == Phase.MEMBER) {
      loseAll(asNewMember);
    }
  }

  private void reviewLater() {
    boolean isImpatient = leads && shares.lacksTopics();
    int ageMs = config.timing().metadataMaxAgeMs();
    review.runIn(isImpatient ? Math.min(IMPATIENT_MS, ageMs) : ageMs);
  }

  /** Topics may have come or gone, or may have more partitions. */
  private void reviewTopics() {
    Stages.whenDone(
        topics
            .names()
            .thenCombine(
                leads ? shares.areOutdated() : CompletableFuture.completedStage(false),
                (names, outdated) -> outdated || !names.equals(joinedTopics)),
        (isNews, failure) -> {
          if (phase != Phase.ENDED) {
            reviewLater();
            if (failure == null && isNews) {
              join();
            }
          }
        });
  }

  /** After an eviction it stays the old one: brokers fence that, but not generation -1. */
  @Override
  public Committer committer() {
    return committer;
  }

  @Override
  public boolean isJoining() {
    return phase == Phase.ENTERING;
  }

  /** A static member goes silently: it is expected back, and keeps its partitions until then. */
  @Override
  public CompletionStage<Void> leave() {
    return leave(config.instanceId() != null);
  }

  @Override
  public CompletionStage<Void> leave(boolean keepsPartitions) {
    boolean wasJoining = isJoining();
    phase = Phase.ENDED;
    cancelTimers();
    if (wasJoining) {
      coordinator.close(); // or LeaveGroup would wait behind JoinGroup
    }
    CompletionStage<Void> left =
        memberId.isEmpty() || keepsPartitions
            ? CompletableFuture.completedStage(null)
            : sendLeave();
    return left.whenComplete((ignored, ignored2) -> coordinator.close());
  }

  private void cancelTimers() {
    heartbeat.cancel();
    review.cancel();
  }

  /** If it does not arrive, the group finds out by itself when the session is over. */
  private CompletionStage<Void> sendLeave() {
    return coordinator
        .ask(
            new LeaveGroupRequest().groupId(config.groupId()).memberId(memberId),
            LEAVE_CEILING,
            LeaveGroupResponse.class,
            requestTimeoutMs,
            LeaveGroupResponse::errorCode)
        .handle((ignored, ignored2) -> null);
  }
}
