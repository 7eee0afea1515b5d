package io.barnabas.broker.quota;

import io.barnabas.config.acl.Requester;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.config.quota.QuotaLimit;
import io.barnabas.config.quota.QuotaSettings;
import io.barnabas.config.quota.Quotas;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps clients to their quotas. All who share a quota are measured on one shard, whichever shards
 * their connections are on; who has none costs nothing. Any shard may ask.
 */
public final class ClientQuotas {
  private final Supplier<ClusterImage> image;
  private final List<ShardMeters> meters;
  private final QuotaSettings settings;

  /** Quotas for a place where nobody has one. */
  public static ClientQuotas none() {
    return new ClientQuotas(() -> ClusterImage.empty(""), List.of(), new QuotaSettings(1, 1));
  }

  /**
   * @param shards in the order of their indexes
   */
  public ClientQuotas(Supplier<ClusterImage> image, List<Shard> shards, QuotaSettings settings) {
    this(image, shards, settings, settings);
  }

  /** With a window of their own for controller mutations. */
  public ClientQuotas(
      Supplier<ClusterImage> image,
      List<Shard> shards,
      QuotaSettings settings,
      QuotaSettings mutations) {
    this.image = image;
    this.meters =
        shards.stream().map(shard -> new ShardMeters(shard, settings, mutations)).toList();
    this.settings = settings;
  }

  /** Whether anybody has a quota. */
  public boolean isOn() {
    return !image.get().quotas().byEntity().isEmpty();
  }

  /** Notes what a request has taken, and gives how long its client is to wait. */
  public CompletionStage<Integer> charge(
      Shard asker, Requester requester, String clientId, Usage usage) {
    CompletionStage<Integer> longest = CompletableFuture.completedStage(0);
    for (Map.Entry<QuotaKey, Double> amount : usage.amounts().entrySet()) {
      QuotaLimit limit = limit(amount.getKey(), requester, clientId);
      if (limit != null) {
        longest = longest.thenCombine(use(asker, limit, amount.getValue()), Math::max);
      }
    }
    return longest;
  }

  /** The limit of a client, null for none. */
  private @Nullable QuotaLimit limit(QuotaKey key, Requester requester, String clientId) {
    Quotas quotas = image.get().quotas();
    return quotas.ofClient(key, requester.principal().name(), clientId);
  }

  /**
   * The most that may be fetched at once, so that nobody waits longer than the rate is measured.
   */
  public int mostBytesAtOnce(Requester requester, String clientId) {
    QuotaLimit limit = limit(QuotaKey.FETCHED_BYTES, requester, clientId);
    double window = (settings.samples() - 1) * settings.sampleMs() / 1000.0;
    return limit == null ? Integer.MAX_VALUE : (int) (limit.perSecond() * window);
  }

  /** Notes what was used, and gives how long its client is to wait; on the asking shard. */
  private CompletionStage<Integer> use(Shard asker, QuotaLimit limit, double amount) {
    ShardMeters owner = ownerOf(limit);
    return Stages.ask(
        asker, owner.shard(), () -> CompletableFuture.completedStage(owner.use(limit, amount)));
  }

  /** Asks whether the address of a new connection makes too many; gives how long it is to wait. */
  public CompletionStage<Integer> connect(Shard asker, String address) {
    QuotaLimit limit = image.get().quotas().ofAddress(QuotaKey.CONNECTIONS, address);
    return limit == null ? CompletableFuture.completedStage(0) : use(asker, limit, 1);
  }

  /**
   * Asks for changes of the cluster. Those that are more than the quota are refused one by one, or
   * only slow the client down.
   *
   * @param partitions how many each change creates or deletes
   * @param isStrict whether they may be refused
   */
  public <T> CompletionStage<Limited<T>> change(
      Shard asker,
      Requester requester,
      String clientId,
      List<T> changes,
      ToIntFunction<T> partitions,
      boolean isStrict) {
    QuotaLimit limit = limit(QuotaKey.MUTATIONS, requester, clientId);
    if (limit == null) {
      return CompletableFuture.completedStage(new Limited<>(changes, List.of(), 0));
    }
    ShardMeters owner = ownerOf(limit);
    return Stages.ask(
        asker,
        owner.shard(),
        () -> CompletableFuture.completedStage(owner.change(limit, changes, partitions, isStrict)));
  }

  /** The partitions of a topic that there is. */
  public int partitionsOf(@Nullable String name, Uuid id) {
    TopicImage topic =
        name == null ? image.get().topics().find(id) : image.get().topics().find(name);
    return topic == null ? 0 : topic.partitions().size();
  }

  private ShardMeters ownerOf(QuotaLimit limit) {
    return meters.get(Math.floorMod(limit.sharers().hashCode(), meters.size()));
  }
}
