package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupCommits;
import io.barnabas.client.group.GroupConfig;
import io.barnabas.client.group.GroupMember;
import io.barnabas.client.group.GroupMembers;
import io.barnabas.client.group.GroupReader;
import io.barnabas.client.group.Subscription;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.protocol.ErrorCode;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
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
  private final StartSearch starts;
  private final Queue<Step> rebalancing = new ArrayDeque<>();
  private final Map<TopicPartition, CommittedOffset> newestCommits = new HashMap<>();
  private @Nullable GroupMember member;
  private @Nullable GroupCommits commits;
  private @Nullable ClientException failure;
  private @Nullable CompletableFuture<Step> asked;
  private @Nullable Timer timeout;
  private int searches;
  private volatile boolean hasNews;
  private volatile long lastPollNs;

  /** A reader whose work is done on the shard. */
  public Reader(
      Shard shard, Brokers brokers, Topics topics, Retries retries, ConsumerConfig config) {
    this.shard = shard;
    this.brokers = brokers;
    this.topics = topics;
    this.retries = retries;
    this.config = config;
    this.fetcher = new Fetcher(shard, brokers, topics, retries, config, this);
    this.starts =
        new StartSearch(
            new Leaders(brokers, retries, topics),
            shard.clock(),
            config.readCommitted(),
            brokers.config().requestTimeoutMs());
    lastPollNs = shard.clock().monotonicNs();
    topics.onNews(fetcher::fetch);
  }

  /** Becomes a member of a group, or of none. Offsets are kept with the group either way. */
  public void enter(GroupConfig group, @Nullable Subscription subscription) {
    if (commits == null) {
      commits =
          new GroupCommits(
              group.groupId(),
              new Coordinator(
                  brokers, brokers.connections(), Coordinator.Kind.GROUP, group.groupId()),
              brokers.config().requestTimeoutMs());
    }
    if (subscription != null) {
      member =
          GroupMembers.create(
              shard, brokers, retries, group, subscription, config.autoCreateTopics(), this);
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
    return asked == null ? lastPollNs : shard.clock().monotonicNs();
  }

  /** The next step; waits for one at most so long. */
  public CompletionStage<Step> poll(long timeoutMs) {
    CompletableFuture<Step> question = new CompletableFuture<>();
    asked = question;
    startRest();
    answer();
    if (!question.isDone()) {
      timeout = shard.timers().schedule(timeoutMs, () -> answer(new Step.Nothing()));
    }
    return question;
  }

  /** Answers the user who waits, if there is something to tell. */
  private void answer() {
    hasNews = failure != null || !rebalancing.isEmpty();
    if (asked == null) {
      return;
    }
    if (!rebalancing.isEmpty()) {
      answer(rebalancing.remove());
    } else if (failure != null) {
      CompletableFuture<Step> question = asked;
      ClientException told = failure;
      failure = null;
      forgetQuestion();
      question.completeExceptionally(told);
    } else {
      var chunks = fetcher.take();
      if (!chunks.isEmpty()) {
        answer(new Step.Records(chunks));
      }
    }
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
    hasNews = failure != null || !rebalancing.isEmpty();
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
    if (!partitions.isEmpty()) {
      rebalancing.add(new Step.Take(partitions));
      read(partitions);
      answer();
    }
  }

  /** Tries again what has failed, as the user now knows. */
  private void startRest() {
    Set<TopicPartition> unknown = unknown(fetcher.places().keySet());
    if (searches == 0 && failure == null && !unknown.isEmpty()) {
      read(unknown);
    }
  }

  /** Reads these too: from where the group has stopped, else from where a new reader begins. */
  void read(Set<TopicPartition> partitions) {
    fetcher.add(partitions);
    Set<TopicPartition> unknown = unknown(partitions);
    Map<TopicPartition, Integer> jumps = jumps(unknown);
    search(
            knowTopics(partitions)
                .thenCompose(_ -> committed(unknown))
                .thenCompose(
                    offsets -> {
                      start(offsets, jumps);
                      unknown.removeAll(offsets.keySet());
                      return reset(unknown, "no committed offset", jumps);
                    }))
        .whenComplete((_, why) -> tell(why));
  }

  private void tell(@Nullable Throwable why) {
    if (why != null) {
      onFailure(ClientException.of(why));
    }
  }

  /** Goes on with the reading when it is known where; until then nothing else is tried. */
  private CompletionStage<Void> search(CompletionStage<Void> places) {
    searches++;
    return places.whenComplete(
        (_, _) -> {
          searches--;
          fetcher.fetch();
        });
  }

  /** By them an answer is known that comes when somebody has sought another place already. */
  private Map<TopicPartition, Integer> jumps(Collection<TopicPartition> partitions) {
    Map<TopicPartition, Integer> jumps = new HashMap<>();
    partitions.forEach(partition -> jumps.put(partition, place(partition).jumps()));
    return jumps;
  }

  private Set<TopicPartition> unknown(Collection<TopicPartition> partitions) {
    return partitions.stream()
        .filter(
            partition -> {
              Place place = fetcher.places().get(partition);
              return place != null && !place.isKnown();
            })
        .collect(Collectors.toSet());
  }

  private CompletionStage<Void> knowTopics(Collection<TopicPartition> partitions) {
    Set<String> names = new TreeSet<>();
    partitions.forEach(partition -> names.add(partition.topic()));
    return CompletableFuture.allOf(
        names.stream()
            .map(name -> topics.topic(name, brokers.config().patienceMs()).toCompletableFuture())
            .toArray(CompletableFuture[]::new));
  }

  private CompletionStage<Void> reset(
      Set<TopicPartition> partitions, String what, Map<TopicPartition, Integer> jumps) {
    return starts
        .reset(partitions, config.resetPolicy(), what)
        .thenAccept(found -> start(placesOf(found), jumps));
  }

  private void start(
      Map<TopicPartition, CommittedOffset> offsets, Map<TopicPartition, Integer> jumps) {
    Map<TopicPartition, CommittedOffset> started = new HashMap<>();
    offsets.forEach(
        (partition, offset) -> {
          Place place = fetcher.places().get(partition);
          if (place != null && Objects.equals(jumps.get(partition), place.jumps())) {
            place.jump(offset.offset(), offset.leaderEpoch());
            started.put(partition, offset);
          }
        });
    if (!started.isEmpty()) {
      rebalancing.add(new Step.Started(started));
      answer();
    }
  }

  private static Map<TopicPartition, CommittedOffset> placesOf(Map<TopicPartition, Long> found) {
    Map<TopicPartition, CommittedOffset> places = new HashMap<>();
    found.forEach((partition, place) -> places.put(partition, CommittedOffset.at(place)));
    return places;
  }

  /** Goes on elsewhere; completes when that is known. */
  CompletionStage<Map<TopicPartition, CommittedOffset>> seek(
      Map<TopicPartition, StartPosition> places) {
    places.keySet().forEach(partition -> place(partition).forget());
    Map<TopicPartition, Integer> jumps = jumps(places.keySet());
    Map<TopicPartition, CommittedOffset> sought = new HashMap<>();
    return search(
            knowTopics(places.keySet())
                .thenCompose(_ -> starts.find(places))
                .thenAccept(
                    found -> {
                      sought.putAll(placesOf(found));
                      start(sought, jumps);
                    }))
        .thenApply(_ -> sought);
  }

  /** Where the reading of a partition begins. */
  CompletionStage<Long> start(TopicPartition partition) {
    Place place = place(partition);
    return place.isKnown()
        ? CompletableFuture.completedStage(place.start())
        : retries.repeat(
            brokers.config().patienceMs(),
            () ->
                place.isKnown()
                    ? CompletableFuture.completedStage(place.start())
                    : CompletableFuture.failedStage(
                        ServerErrorException.of(
                            ErrorCode.LEADER_NOT_AVAILABLE.code(),
                            "it is not known where to begin " + partition)));
  }

  /** Where those partitions have a record of that kind; changes nothing. */
  CompletionStage<Map<TopicPartition, Long>> find(Map<TopicPartition, StartPosition> places) {
    return knowTopics(places.keySet()).thenCompose(_ -> starts.find(places));
  }

  private Place place(TopicPartition partition) {
    Place place = fetcher.places().get(partition);
    if (place == null) {
      throw new ClientException(partition + " is not assigned to this consumer");
    }
    return place;
  }

  /** Fetches no more of these, or again. */
  void pause(Collection<TopicPartition> partitions, boolean paused) {
    partitions.forEach(partition -> place(partition).pause(paused));
    fetcher.fetch();
  }

  /** Reads these partitions, and no others, without a group that shares them out. */
  public void assign(Set<TopicPartition> partitions) {
    Set<TopicPartition> others = owned();
    others.removeAll(partitions);
    fetcher.remove(others);
    Set<TopicPartition> added = new TreeSet<>(partitions);
    added.removeAll(owned());
    if (!added.isEmpty()) {
      read(added);
    }
  }

  /** The same, from these places on. */
  CompletionStage<Map<TopicPartition, CommittedOffset>> assign(
      Map<TopicPartition, StartPosition> places) {
    fetcher.remove(owned());
    fetcher.add(places.keySet());
    return seek(places);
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
  CompletionStage<Void> leave() {
    GroupMember leaving = member;
    member = null;
    fetcher.remove(owned());
    rebalancing.clear();
    return leaving == null ? CompletableFuture.completedStage(null) : leaving.leave();
  }

  /** Has the user come back at once, now or at the next wait. */
  void wakeUp() {
    rebalancing.add(new Step.Woken());
    answer();
  }

  @Override
  public CompletionStage<Void> giveUp(Set<TopicPartition> partitions) {
    return stop(partitions, false);
  }

  @Override
  public CompletionStage<Void> lose(Set<TopicPartition> partitions) {
    return stop(partitions, true);
  }

  private CompletionStage<Void> stop(Set<TopicPartition> partitions, boolean isLost) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    if (partitions.isEmpty()) {
      done.complete(null);
    } else {
      fetcher.remove(partitions);
      rebalancing.add(new Step.GiveUp(partitions, isLost, done));
      answer();
    }
    return done;
  }

  @Override
  public void refused(ClientException reason) {
    onFailure(reason);
  }

  @Override
  public void onRecords() {
    answer();
  }

  @Override
  public void onOutOfRange(TopicPartition partition, long offset) {
    Set<TopicPartition> one = Set.of(partition);
    search(reset(one, "no offset " + offset, jumps(one))).whenComplete((_, why) -> tell(why));
  }

  @Override
  public void onFailure(ClientException reason) {
    failure = reason;
    answer();
  }

  /**
   * Commits offsets as the member that this is; repeats what may yet succeed. A repeated commit
   * carries the offsets of later ones, or it would take those back.
   */
  public CompletionStage<Void> commit(Map<TopicPartition, CommittedOffset> offsets) {
    GroupCommits known = commits;
    if (known == null) {
      return CompletableFuture.failedStage(
          new ClientException("a consumer without a group has nowhere to commit: set group.id"));
    }
    newestCommits.putAll(offsets);
    return retries.repeat(
        brokers.config().patienceMs(),
        () -> {
          Map<TopicPartition, CommittedOffset> newest = new TreeMap<>(offsets);
          newest.replaceAll(newestCommits::getOrDefault);
          return known.commit(committer(), newest);
        });
  }

  /** What the group has committed for these. */
  CompletionStage<Map<TopicPartition, CommittedOffset>> committed(Set<TopicPartition> partitions) {
    GroupCommits known = commits;
    return known == null
        ? CompletableFuture.completedStage(Map.of())
        : retries.repeat(brokers.config().patienceMs(), () -> known.fetch(partitions));
  }

  /** Who this is to those that keep offsets. */
  Committer committer() {
    return member == null ? Committer.OUTSIDE : member.committer();
  }

  /** Reads nothing more, and leaves the group. */
  CompletionStage<Void> close() {
    fetcher.close();
    topics.close();
    return leave();
  }
}
