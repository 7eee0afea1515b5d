package io.barnabas.replication.follow;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.PartitionFollower;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The partitions of one shard that follow one leader. Their {@link LeaderFetcher} runs on this
 * shard, or on the shard whose session all low-traffic shards share. Confined to one shard.
 */
final class ShardFollowers {
  private final ShardFetchers own;
  private final ShardFetchers shared;
  private final Shard shard;
  private final int self;
  private final ShardFetchers.Route route;
  private final FollowerSession followers;
  private final FollowerWrites writes;
  private final FetchSessionPolicy choice;

  /** The owner of the fetcher that currently serves this shard. */
  private ShardFetchers host;

  // These two flags record the notifications sent to the fetcher since it last collected changes.
  private boolean isAnnounced;
  private boolean isUrgent;

  /** One partition of a response. */
  record Fetched(FetchKey key, PartitionData data) {
    long sizeBytes() {
      return data.records() == null ? 0 : data.records().sizeBytes();
    }
  }

  /**
   * Describes a whole response, of which a shard gets a part.
   *
   * @param requests the number of requests that the fetcher has sent
   * @param partitions the number of partitions with records
   * @param hasSeveralDirectories whether the session's partitions are on more than one disk
   */
  record Delivery(long requests, long sizeBytes, int partitions, boolean hasSeveralDirectories) {}

  /**
   * A shard's changes for the next fetch request.
   *
   * @param hasMore whether the shard must be polled for the following request too
   */
  record Changes(
      List<FollowerSession.Change> partitions,
      int followerCount,
      Set<Path> directories,
      boolean hasMore) {
    static final Changes NONE = new Changes(List.of(), 0, Set.of(), false);
  }

  ShardFollowers(
      ShardFetchers own,
      ShardFetchers shared,
      FetchSettings settings,
      int self,
      ShardFetchers.Route route) {
    this.own = own;
    this.shared = shared;
    this.self = self;
    this.route = route;
    host = shared;
    shard = own.shard();
    choice =
        new FetchSessionPolicy(settings.maxBytes(), own.shardCount(), shard.clock().monotonicNs());
    followers = new FollowerSession(settings.partitionMaxBytes());
    writes = new FollowerWrites(shard, settings.maxBytes(), this::fetchSoon, this::onChangeOfAll);
  }

  /** May be called from any thread. */
  Shard shard() {
    return shard;
  }

  void add(PartitionFollower follower) {
    followers.add(follower);
    fetchSoon(follower);
  }

  boolean contains(PartitionFollower follower) {
    return follower.equals(followers.find(follower.key()));
  }

  void remove(PartitionFollower follower) {
    followers.remove(follower);
    writes.forget(follower);
    if (followers.size() == 0) {
      leave();
    } else {
      announce(false);
    }
  }

  void onChange(PartitionFollower follower) {
    note(follower);
    announce(false);
  }

  private void fetchSoon(PartitionFollower follower) {
    note(follower);
    announce(true);
  }

  private void note(PartitionFollower follower) {
    followers.onChange(follower);
    writes.noteDirectory(follower);
  }

  private void onChangeOfAll() {
    followers.onChangeOfAll();
    announce(false);
  }

  private void announce(boolean endsWait) {
    if (followers.size() > 0 && (endsWait ? !isUrgent : !isAnnounced)) {
      isAnnounced = true;
      isUrgent |= endsWait;
      tell(fetcher -> fetcher.onChange(this, endsWait));
    }
  }

  private void leave() {
    isAnnounced = false;
    isUrgent = false;
    tell(fetcher -> fetcher.remove(this));
  }

  private void tell(Consumer<LeaderFetcher> message) {
    ShardFetchers current = host;
    Stages.tell(shard, current.shard(), () -> message.accept(current.fetcherOf(route)));
  }

  /** Called by the fetcher between two requests, to collect the changes. */
  CompletionStage<Changes> changes(long requests) {
    return CompletableFuture.completedStage(takeChanges(requests));
  }

  private Changes takeChanges(long requests) {
    isAnnounced = false;
    isUrgent = false;
    var partitions = followers.takeChanges(writes, requests, shard.clock().monotonicNs());
    return new Changes(partitions, followers.size(), writes.directories(), followers.hasMore());
  }

  /** Applies this shard's part of a response. Completes when the writes are durable or overdue. */
  CompletionStage<Changes> take(Delivery delivery, List<Fetched> part, Runnable release) {
    isAnnounced = true;
    long nowNs = shard.clock().monotonicNs();
    boolean wantsOwn = choice.wantsOwnSession(delivery, nowNs);
    CompletableFuture<Void> ready = new CompletableFuture<>();
    FollowerWrites.Round round = writes.new Round(delivery, release, () -> ready.complete(null));
    for (Fetched fetched : part) {
      PartitionFollower follower = followers.find(fetched.key());
      if (follower != null) {
        followers.onChange(follower);
        round.add(follower, workIn(follower, fetched.data()));
      }
    }
    round.await();
    ShardFetchers wanted = wantsOwn ? own : shared;
    return ready.thenApply(
        _ -> {
          part.forEach(this::reroute);
          return wanted.equals(host) ? takeChanges(delivery.requests()) : moveTo(wanted);
        });
  }

  /** Like {@link #moveTo}, this is safe only while replying to the fetcher. */
  private void reroute(Fetched fetched) {
    PartitionFollower follower = followers.find(fetched.key());
    if (follower != null && follower.isRebuilding() != route.isForRebuilds()) {
      writes.afterWriteOf(
          follower,
          () -> {
            if (contains(follower)) {
              remove(follower);
              own.begin(follower);
            }
          });
    }
  }

  /** Called when this shard was too slow, and the shared fetcher has continued without it. */
  CompletionStage<Changes> onLate() {
    choice.leaveShared(shard.clock().monotonicNs());
    return CompletableFuture.completedStage(moveTo(own));
  }

  /**
   * Switches fetchers. Call only while replying to the old fetcher, because only then can it have
   * no request in flight for this shard.
   */
  private Changes moveTo(ShardFetchers next) {
    leave();
    host = next;
    followers.onChangeOfAll();
    announce(true);
    return Changes.NONE;
  }

  private CompletionStage<Void> workIn(PartitionFollower follower, PartitionData partition) {
    ErrorCode error = ErrorCode.forCode(partition.errorCode());
    if (error == ErrorCode.NONE) {
      return follower.take(partition);
    }
    boolean isTiered = error == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE;
    if (isTiered || error == ErrorCode.OFFSET_OUT_OF_RANGE) {
      return new LeaderStart(this::ask, self, isTiered).find(follower);
    }
    follower.onRefused(error == null ? ErrorCode.UNKNOWN_SERVER_ERROR : error);
    return Stages.done();
  }

  private CompletionStage<ListOffsetsResponse> ask(ListOffsetsRequest request) {
    ShardFetchers current = host;
    return Stages.ask(shard, current.shard(), () -> current.fetcherOf(route).ask(request));
  }
}
