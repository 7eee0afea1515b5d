package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupConfig;
import io.barnabas.client.group.GroupMember;
import io.barnabas.client.group.GroupMembers;
import io.barnabas.client.group.GroupReader;
import io.barnabas.client.group.Subscription;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads for one consumer: does what its group wants, and fetches ahead. Its user hears of it all as
 * {@link Step}s, one at a time. What {@link Consumer} does with a thread that may wait, the
 * simulator does without any. One shard, where nothing else is said.
 *
 * <p>Internal: applications have no use for it.
 */
public final class Reader implements GroupReader, Fetcher.Listener {
  private final Shard shard;
  private final Brokers brokers;
  private final Topics topics;
  private final Retries retries;
  private final ConsumerConfig config;
  private final Fetcher fetcher;
  private final Mode mode;
  private final Commits commits;
  private final Positions positions;
  private final List<Step> rebalancing = new ArrayList<>();
  private Set<String> subscribed = Set.of();
  private @Nullable GroupMember member;

  /** Who this was before it left. Brokers fence that, but not somebody outside the group. */
  private Committer former = Committer.OUTSIDE;

  private Runnable join = () -> {};
  private @Nullable ClientException refusal;
  private @Nullable CompletableFuture<Void> handover;
  private long awaitedSinceNs;
  private @Nullable ClientException failure;
  private @Nullable CompletableFuture<Step> asked;
  private @Nullable Timer timeout;

  private volatile boolean hasNews;
  private volatile long lastPollNs;

  /** When positions are looked up, and when the time between two polls counts. */
  enum Mode {
    /** At once; always. */
    STRICT,
    /** At once; only while the group waits for this member. */
    PATIENT,
    /** At the next poll; always. Empty assignments are reported too, as by Kafka's consumer. */
    KAFKA
  }

  /** A reader whose work is done on the shard. */
  public Reader(
      Shard shard, Brokers brokers, Topics topics, Retries retries, ConsumerConfig config) {
    this(shard, brokers, topics, retries, config, Mode.STRICT);
  }

  Reader(
      Shard shard,
      Brokers brokers,
      Topics topics,
      Retries retries,
      ConsumerConfig config,
      Mode mode) {
    this.mode = mode;
    this.shard = shard;
    this.brokers = brokers;
    this.topics = topics;
    this.retries = retries;
    this.config = config;
    this.fetcher = new Fetcher(shard, brokers, topics, retries, config, this);
    this.commits = new Commits(brokers, retries);
    StartSearch starts =
        new StartSearch(
            new Leaders(brokers, retries, topics),
            shard.clock(),
            config.readCommitted(),
            brokers.config().requestTimeoutMs());
    lastPollNs = shard.clock().monotonicNs();
    this.positions =
        new Positions(
            fetcher,
            topics,
            starts,
            commits,
            config.resetPolicy(),
            this::awaitMetadata,
            this::answer);
    topics.onNews(this::onMetadata);
  }

  private CompletionStage<?> awaitMetadata(TopicPartition partition) {
    int patienceMs = brokers.config().patienceMs();
    return mode == Mode.KAFKA
        ? topics.topicWith(partition, patienceMs)
        : topics.topic(partition.topic(), patienceMs);
  }

  /** A topic that is refused has no partitions and no leaders, so nothing else would report it. */
  private void onMetadata() {
    fetcher.onMetadata();
    Stream.concat(
            subscribed.stream(),
            fetcher.places().values().stream()
                .filter(Place::isFetchable)
                .map(place -> place.partition().topic()))
        .map(topics::refusal)
        .filter(Objects::nonNull)
        .findFirst()
        .ifPresent(this::onFailure);
  }

  /** Becomes a member of a group, or of none. Offsets are kept with the group either way. */
  public void enter(GroupConfig group, @Nullable Subscription subscription) {
    commits.use(group.groupId());
    if (subscription != null) {
      subscribed =
          subscription instanceof Subscription.Topics(Set<String> names) ? names : Set.of();
      Stages.watch(topics.watch(subscribed));
      join =
          () -> {
            member =
                GroupMembers.create(
                    shard, brokers, retries, group, subscription, config.autoCreateTopics(), this);
            member.join();
          };
      join.run();
    }
  }

  /** Has the group share out its partitions again. */
  void rebalance() {
    if (member != null) {
      member.join();
    }
  }

  /** Whether there is something that is more urgent than records. Any thread. */
  boolean hasNews() {
    return hasNews;
  }

  /** The user is alive. Any thread. */
  public void polled() {
    lastPollNs = shard.clock().monotonicNs();
  }

  @Override
  public long lastPollNs() {
    if (asked != null || (mode == Mode.PATIENT && !isAwaited())) {
      return shard.clock().monotonicNs();
    }
    return mode == Mode.PATIENT ? Math.max(lastPollNs, awaitedSinceNs) : lastPollNs;
  }

  private boolean isAwaited() {
    return !rebalancing.isEmpty() || (handover != null && !handover.isDone());
  }

  private void announce(Step change) {
    if (!isAwaited()) {
      awaitedSinceNs = shard.clock().monotonicNs();
    }
    rebalancing.add(change);
  }

  /** The next step; waits for one at most so long. */
  public CompletionStage<Step> poll(long timeoutMs) {
    CompletableFuture<Step> question = new CompletableFuture<>();
    retryRefused();
    if (rebalancing.isEmpty()) {
      positions.lookUpUnknown();
    }
    asked = question;
    answer();
    if (!question.isDone()) {
      timeout = shard.timers().schedule(timeoutMs, () -> answer(new Step.Nothing()));
    }
    return question;
  }

  /** Who polls again after a refusal gets records or the refusal again, and never silence. */
  private void retryRefused() {
    if (failure != null) {
      return;
    }
    if (ServerErrorException.isAmong(refusal, ErrorCode.FENCED_INSTANCE_ID)) {
      failure = refusal; // joining again would fence the successor
    } else if (refusal != null && member != null) {
      refusal = null;
      former = committer();
      Stages.watch(member.leave());
      join.run();
    }
    if (subscribed.stream().anyMatch(name -> topics.refusal(name) != null)) {
      topics.renew();
    }
  }

  /** Answers the user who waits, if there is something to tell. */
  private void answer() {
    noteNews();
    CompletableFuture<Step> question = asked;
    if (question != null) {
      try {
        nextStep().ifPresent(this::answer);
      } catch (ClientException e) {
        forgetQuestion();
        question.completeExceptionally(e);
      }
    }
  }

  private Optional<Step> nextStep() {
    if (!rebalancing.isEmpty()) {
      return Optional.of(rebalancing.removeFirst());
    }
    Map<TopicPartition, CommittedOffset> found = positions.takeFound();
    if (!found.isEmpty()) {
      return Optional.of(new Step.Started(found));
    }
    ClientException untold = failure == null ? positions.takeFailure() : failure;
    if (untold != null) {
      failure = null;
      throw untold;
    }
    return Optional.of(fetcher.take()).filter(chunks -> !chunks.isEmpty()).map(Step.Records::new);
  }

  private void noteNews() {
    hasNews = failure != null || !rebalancing.isEmpty() || positions.hasNews();
  }

  private void answer(Step step) {
    CompletableFuture<Step> question = asked;
    forgetQuestion();
    if (question != null) {
      question.complete(step);
    }
  }

  /** The user goes on as soon as the question is answered, and must find all as it is then. */
  private void forgetQuestion() {
    noteNews();
    polled();
    asked = null;
    if (timeout != null) {
      timeout.cancel();
      timeout = null;
    }
  }

  @Override
  public Set<TopicPartition> owned() {
    return new TreeSet<>(fetcher.places().keySet());
  }

  @Override
  public void take(Set<TopicPartition> partitions) {
    if (!partitions.isEmpty() || mode == Mode.KAFKA) {
      commits.hold(partitions);
      announce(new Step.Take(partitions));
      read(partitions);
      answer();
    }
  }

  private void read(Set<TopicPartition> partitions) {
    fetcher.add(partitions);
    if (mode != Mode.KAFKA) {
      positions.lookUpUnknown();
    }
  }

  Positions positions() {
    return positions;
  }

  /** How far the partition could be read at the last fetch, null before the first. Any thread. */
  @Nullable Long endOffset(TopicPartition partition) {
    return fetcher.endOffset(partition);
  }

  /** Fetches no more of these, or again. The group may have taken some away meanwhile. */
  void pause(Collection<TopicPartition> partitions, boolean paused) {
    partitions.stream()
        .map(fetcher.places()::get)
        .filter(Objects::nonNull)
        .forEach(place -> place.pause(paused));
    fetcher.fetch();
  }

  /** Reads these partitions, and no others, without a group that shares them out. */
  public void assign(Set<TopicPartition> partitions) {
    Set<TopicPartition> others = owned();
    others.removeAll(partitions);
    positions.remove(others);
    failure = null;
    former = partitions.isEmpty() ? former : Committer.OUTSIDE;
    read(partitions);
  }

  /** The same, for partitions that are sought next. */
  void assignUnread(Set<TopicPartition> partitions) {
    assign(Set.of());
    former = Committer.OUTSIDE;
    fetcher.add(partitions);
  }

  /** All partitions of a topic. */
  CompletionStage<Set<TopicPartition>> partitionsOf(String topic) {
    return topics
        .topic(topic, brokers.config().bootstrapPatienceMs())
        .thenApply(
            view -> {
              Set<TopicPartition> partitions = new TreeSet<>();
              view.partitions()
                  .forEach(one -> partitions.add(new TopicPartition(topic, one.index())));
              return partitions;
            });
  }

  /** Leaves the group, and reads nothing. */
  CompletionStage<Void> leave(Function<GroupMember, CompletionStage<Void>> how) {
    GroupMember leaving = member;
    former = committer();
    member = null;
    refusal = null;
    handover = null;
    subscribed = Set.of();
    assign(Set.of());
    commits.releaseAll();
    rebalancing.clear();
    return leaving == null ? CompletableFuture.completedStage(null) : how.apply(leaving);
  }

  /** Ends the user's wait, if there is one. */
  void wakeUp() {
    if (asked != null) {
      answer(new Step.Woken());
    }
  }

  @Override
  public CompletionStage<Void> giveUp(Set<TopicPartition> partitions) {
    return partitions.isEmpty() ? CompletableFuture.completedStage(null) : stop(partitions, false);
  }

  /** Waits for the user even without partitions: a member that does not poll must not rejoin. */
  @Override
  public CompletionStage<Void> lose(Set<TopicPartition> partitions) {
    commits.releaseAll();
    rebalancing.replaceAll(
        step ->
            step instanceof Step.GiveUp late
                ? new Step.GiveUp(late.partitions(), true, late.done())
                : step);
    return stop(partitions, true);
  }

  private CompletionStage<Void> stop(Set<TopicPartition> partitions, boolean isLost) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    positions.remove(partitions);
    announce(new Step.GiveUp(partitions, isLost, done));
    handover = done;
    answer();
    return done.thenRun(() -> commits.release(partitions));
  }

  @Override
  public void refused(ClientException reason) {
    refusal = reason;
    onFailure(reason);
  }

  @Override
  public void onRecords() {
    answer();
  }

  @Override
  public void onOffsetGone(TopicPartition partition, Place.Origin next) {
    positions.forget(partition, next);
    shard.execute(positions::lookUpUnknown);
  }

  @Override
  public void onFailure(ClientException reason) {
    failure = reason;
    answer();
  }

  /** Commits offsets as the member that this is; repeats what may yet succeed. */
  public CompletionStage<Void> commit(Map<TopicPartition, CommittedOffset> offsets) {
    return commits.commit(offsets, member);
  }

  /** What the group has committed for these. */
  CompletionStage<Map<TopicPartition, CommittedOffset>> committed(Set<TopicPartition> partitions) {
    return commits.fetch(partitions);
  }

  /** Who this is to those that keep offsets. */
  Committer committer() {
    return member == null || member.committer().generationOrEpoch() < 0
        ? former
        : member.committer();
  }

  /** Reads nothing more, and leaves the group. */
  CompletionStage<Void> close(Function<GroupMember, CompletionStage<Void>> how) {
    fetcher.close();
    topics.close();
    return leave(how);
  }
}
