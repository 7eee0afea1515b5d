package io.barnabas.replication.follow;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.channel.ClientFetchSession;
import io.barnabas.protocol.channel.LentAnswer;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.follow.ShardFollowers.Changes;
import io.barnabas.replication.follow.ShardFollowers.Delivery;
import io.barnabas.replication.follow.ShardFollowers.Fetched;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The shards whose followers share one fetch session. Distributes each response among the shards,
 * and applies their changes to the session. Confined to the {@link LeaderFetcher}'s shard.
 *
 * <p>A shard is polled for changes only between fetch requests, and by one call at a time.
 * Followers rely on this: they assume that a response matches the fetch position they last
 * reported.
 */
final class FetchSessionShards {
  private final Shard shard;
  private final ClientFetchSession session;
  private final FetcherShardCalls questions;
  private final Map<ShardFollowers, Integer> followerCounts = new HashMap<>();
  private final Map<FetchKey, ShardFollowers> owners = new HashMap<>();
  private final Set<Path> directories = new HashSet<>();

  /** The shards to poll before the next request. */
  private final Set<ShardFollowers> changed = new LinkedHashSet<>();

  /** The shards that were polled for the next request, and must be polled again after it. */
  private final Set<ShardFollowers> changing = new LinkedHashSet<>();

  private final Set<ShardFollowers> urgent = new HashSet<>();
  private int followerCount;
  private long requests;

  /** The number of partitions with records in the last response. */
  private int busyPartitions;

  FetchSessionShards(Shard shard, ClientFetchSession session) {
    this.shard = shard;
    this.session = session;
    questions = new FetcherShardCalls(shard);
  }

  boolean isEmpty() {
    return followerCounts.isEmpty();
  }

  /** The number of followers, including those that are temporarily out of the session. */
  int followerCount() {
    return followerCount;
  }

  /** The number of partitions with records in the last response; 0 unless a disk is saturated. */
  int partitionsWorthGathering() {
    for (Path directory : directories) {
      if (shard.disk().of(directory).scheduler(shard.clock()).writesOnce()) {
        return busyPartitions;
      }
    }
    return 0;
  }

  boolean hasUrgentChange() {
    return !urgent.isEmpty();
  }

  void onChange(ShardFollowers followers, boolean isUrgent) {
    if (questions.isLate(followers)) {
      return;
    }
    followerCounts.putIfAbsent(followers, 0);
    changed.add(followers);
    if (isUrgent) {
      urgent.add(followers);
    }
  }

  void remove(ShardFollowers followers) {
    Integer count = followerCounts.remove(followers);
    followerCount -= count == null ? 0 : count;
    changed.remove(followers);
    changing.remove(followers);
    urgent.remove(followers);
    List<FetchKey> keys =
        owners.entrySet().stream()
            .filter(it -> it.getValue().equals(followers))
            .map(Map.Entry::getKey)
            .toList();
    keys.forEach(this::forget);
  }

  private void forget(FetchKey key) {
    owners.remove(key);
    session.forget(key.topicId(), "", key.partition());
  }

  /** Called when the fetcher has sent a request, or found that it cannot send one. */
  void onAttempt(boolean isSent) {
    requests += isSent ? 1 : 0;
    changed.addAll(changing);
    changing.clear();
  }

  /** After a failed fetch, the leader has had time to gather records. */
  void onFailure() {
    busyPartitions = 0;
  }

  /** Completes when the session has the changes that shards have announced. */
  CompletionStage<?> collectChanges() {
    long sent = requests;
    List<CompletionStage<?>> answers = new ArrayList<>(changed.size());
    for (ShardFollowers followers : List.copyOf(changed)) {
      answers.add(ask(followers, () -> followers.changes(sent), () -> {}));
    }
    return all(answers);
  }

  /** Completes when the shards are ready for the next request. */
  CompletionStage<?> deliver(LentAnswer<FetchResponse> answer) {
    Map<ShardFollowers, List<Fetched>> parts = new LinkedHashMap<>();
    if (followerCounts.size() == 1) {
      // An idle shard needs to see empty responses, or it would never leave its own session.
      followerCounts.keySet().forEach(only -> parts.put(only, new ArrayList<>()));
    }
    long bytes = 0;
    int partitions = 0;
    for (FetchResponse.FetchableTopicResponse topic : answer.message().responses()) {
      for (PartitionData data : topic.partitions()) {
        var fetched = new Fetched(new FetchKey(topic.topicId(), "", data.partitionIndex()), data);
        ShardFollowers owner = owners.get(fetched.key());
        if (owner != null) {
          parts.computeIfAbsent(owner, _ -> new ArrayList<>()).add(fetched);
        }
        bytes += fetched.sizeBytes();
        partitions += fetched.sizeBytes() > 0 ? 1 : 0;
      }
    }
    busyPartitions = partitions;
    Loan loan = new Loan(answer.release(), parts.size() + 1);
    var delivery = new Delivery(requests, bytes, partitions, directories.size() > 1);
    List<CompletionStage<?>> answers = new ArrayList<>(parts.size());
    parts.forEach(
        (owner, part) -> {
          Runnable release = () -> loan.giveBack(owner.shard());
          answers.add(
              ask(owner, () -> owner.take(delivery, part, release), () -> loan.giveBack(shard)));
        });
    loan.giveBack(shard);
    return all(answers);
  }

  private static CompletionStage<?> all(List<CompletionStage<?>> stages) {
    return switch (stages.size()) {
      case 0 -> Stages.done();
      case 1 -> stages.getFirst();
      default -> Stages.all(stages);
    };
  }

  /** Polls a shard. If the call fails, the shard stays in {@code changed} and is polled again. */
  private CompletionStage<?> ask(
      ShardFollowers followers, Supplier<CompletionStage<Changes>> question, Runnable onWithdrawn) {
    changed.add(followers);
    return questions
        .ask(followers, question)
        .thenAccept(
            answer -> {
              if (answer.isPresent()) {
                apply(followers, answer.get());
              } else {
                remove(followers);
                onWithdrawn.run();
              }
            });
  }

  private void apply(ShardFollowers followers, Changes changes) {
    changed.remove(followers);
    urgent.remove(followers);
    Integer before = followerCounts.replace(followers, changes.followerCount());
    if (before == null) {
      return; // the shard left the session during the call
    }
    followerCount += changes.followerCount() - before;
    directories.addAll(changes.directories());
    for (FollowerSession.Change change : changes.partitions()) {
      FetchKey key = change.key();
      if (change.wanted() == null) {
        forget(key);
      } else {
        owners.put(key, followers);
        session.want(key.topicId(), "", change.wanted());
      }
    }
    if (changes.hasMore()) {
      changing.add(followers);
    }
  }

  /** Reference-counts a response's memory. Only the last shard to have written sends a message. */
  private final class Loan {
    private final Runnable release;
    private final AtomicInteger users;

    Loan(Runnable release, int users) {
      this.release = release;
      this.users = new AtomicInteger(users);
    }

    void giveBack(Shard user) {
      if (users.decrementAndGet() == 0) {
        Stages.tell(user, shard, release);
      }
    }
  }
}
