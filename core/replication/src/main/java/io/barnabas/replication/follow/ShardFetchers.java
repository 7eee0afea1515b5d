package io.barnabas.replication.follow;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.replication.Brokers;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.LeaderFetches;
import io.barnabas.replication.Mirrors;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.Reader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Fetches for the followers of one shard. Shards with little traffic share one connection and fetch
 * session with each leader; a busy shard has its own. Rebuilding followers have separate sessions,
 * so that no in-sync follower waits for their cold reads and large writes.
 */
public final class ShardFetchers implements LeaderFetches {
  /** Identifies one of the two sessions with a leader. */
  record Route(int leader, boolean isForRebuilds) {}

  private final Shard shard;
  private final Transport transport;
  private final Brokers brokers;
  private final FetchSettings settings;
  private final Map<Route, ShardFollowers> byRoute = new HashMap<>();
  private final Map<Route, LeaderFetcher> fetchers = new HashMap<>();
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
  public static void share(List<ShardFetchers> ofAllShards) {
    ofAllShards.forEach(it -> it.ofAllShards = ofAllShards);
  }

  /** Any thread. */
  Shard shard() {
    return shard;
  }

  int shardCount() {
    return ofAllShards.size();
  }

  LeaderFetcher fetcherOf(Route route) {
    return fetchers.computeIfAbsent(
        route, _ -> new LeaderFetcher(shard, transport, brokers, settings, route.leader()));
  }

  @Override
  public void begin(PartitionFollower follower) {
    byRoute
        .computeIfAbsent(new Route(follower.leader(), follower.isRebuilding()), this::newFollowers)
        .add(follower);
  }

  private ShardFollowers newFollowers(Route route) {
    ShardFetchers shared = ofAllShards.get(Math.floorMod(route.leader(), ofAllShards.size()));
    return new ShardFollowers(this, shared, settings, brokers.self(), route);
  }

  private @Nullable ShardFollowers holderOf(PartitionFollower follower) {
    ShardFollowers rebuilds = byRoute.get(new Route(follower.leader(), true));
    return rebuilds != null && rebuilds.contains(follower)
        ? rebuilds
        : byRoute.get(new Route(follower.leader(), false));
  }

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
    ShardFollowers followers = holderOf(follower);
    if (followers != null) {
      followers.remove(follower);
    }
  }

  @Override
  public void onChange(PartitionFollower follower) {
    ShardFollowers followers = holderOf(follower);
    if (followers != null) {
      followers.onChange(follower);
    }
  }

  /** From now on, the leaders of mirror topics fetch from their source clusters. */
  public void use(Mirrors sources) {
    mirrors = sources;
  }

  @Override
  public Mirrors mirrors() {
    return mirrors;
  }
}
