package io.barnabas.replication.follow;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.replication.Brokers;
import io.barnabas.replication.LeaderFetches;
import io.barnabas.replication.Mirrors;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.Reader;
import io.barnabas.replication.fetch.FetchPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Fetches for the followers of one shard. Shards with little traffic share one connection and fetch
 * session with each leader; a busy shard has its own.
 */
public final class ShardFetchers implements LeaderFetches {
  private final Shard shard;
  private final Transport transport;
  private final Brokers brokers;
  private final FetchSettings settings;
  private final Map<Integer, ShardFollowers> byLeader = new HashMap<>();
  private final Map<Integer, LeaderFetcher> fetchers = new HashMap<>();
  private final Map<Integer, PeerReader> readers = new HashMap<>();

  private List<ShardFetchers> ofAllShards = List.of(this);
  private Mirrors mirrors = Mirrors.NONE;

  public ShardFetchers(Shard shard, Transport transport, Brokers brokers, FetchSettings settings) {
    this.shard = shard;
    this.transport = transport;
    this.brokers = brokers;
    this.settings = settings;
  }

  /** Lets the shards of a node share their sessions; before any follower begins. */
  @Internal
  public static void share(List<ShardFetchers> ofAllShards) {
    ofAllShards.forEach(it -> it.ofAllShards = ofAllShards);
  }

  /** Any thread. */
  Shard shard() {
    return shard;
  }

  LeaderFetcher fetcherOf(int leader) {
    return fetchers.computeIfAbsent(
        leader, _ -> new LeaderFetcher(shard, transport, brokers, settings, leader));
  }

  @Override
  public void begin(PartitionFollower follower) {
    byLeader.computeIfAbsent(follower.leader(), this::newFollowers).add(follower);
  }

  private ShardFollowers newFollowers(int leader) {
    ShardFetchers shared = ofAllShards.get(Math.floorMod(leader, ofAllShards.size()));
    return new ShardFollowers(this, shared, settings, brokers.self(), leader);
  }

  @Internal
  @Override
  public <T> CompletionStage<T> read(
      int broker,
      Reader reader,
      FetchPartition wanted,
      Function<PartitionData, CompletionStage<T>> use) {
    return readers
        .computeIfAbsent(broker, peer -> new PeerReader(shard, transport, brokers, settings, peer))
        .read(reader, wanted, use);
  }

  @Override
  public void end(PartitionFollower follower) {
    ShardFollowers followers = byLeader.get(follower.leader());
    if (followers != null) {
      followers.remove(follower);
    }
  }

  @Internal
  @Override
  public void onChange(PartitionFollower follower) {
    ShardFollowers followers = byLeader.get(follower.leader());
    if (followers != null) {
      followers.onChange(follower);
    }
  }

  /** From now on, the leaders of mirror topics fetch from their source clusters. */
  @Internal
  public void use(Mirrors sources) {
    mirrors = sources;
  }

  @Internal
  @Override
  public Mirrors mirrors() {
    return mirrors;
  }
}
