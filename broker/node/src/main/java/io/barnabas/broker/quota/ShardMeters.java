package io.barnabas.broker.quota;

import io.barnabas.config.quota.QuotaKey;
import io.barnabas.config.quota.QuotaLimit;
import io.barnabas.config.quota.QuotaSettings;
import io.barnabas.config.quota.TokenBucket;
import io.barnabas.config.quota.UsageMeter;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import java.util.List;
import java.util.function.ToIntFunction;

/** Measures the clients that one shard looks after. To be used on that shard. */
final class ShardMeters {

  private final Shard shard;
  private final QuotaSettings settings;
  private final QuotaSettings mutations;
  private final RecentMeters<UsageMeter> meters;
  private final RecentMeters<TokenBucket> buckets;

  ShardMeters(Shard shard, QuotaSettings settings, QuotaSettings mutations) {
    this.mutations = mutations;
    this.shard = shard;
    this.settings = settings;
    long bytes = shard.budget().perShard(Share.QUOTAS);
    meters = new RecentMeters<>(bytes - bytes / 8);
    buckets = new RecentMeters<>(bytes / 8);
  }

  Shard shard() {
    return shard;
  }

  int use(QuotaLimit limit, double amount) {
    long nowMs = shard.clock().monotonicNs() / 1_000_000;
    UsageMeter meter =
        meters.of(
            limit,
            () -> new UsageMeter(settings.samples(), settings.sampleMs()),
            it -> it.isIdle(nowMs));
    meter.add(amount, nowMs);
    long excessMs = meter.excessMs(limit.perSecond(), nowMs);
    // Kafka's bound on what a client waits for the time it has used.
    long mostMs = limit.key() == QuotaKey.REQUEST_TIME ? settings.sampleMs() : Integer.MAX_VALUE;
    return (int) Math.min(excessMs, mostMs);
  }

  <T> Limited<T> change(
      QuotaLimit limit, List<T> changes, ToIntFunction<T> partitions, boolean isStrict) {
    long nowMs = shard.clock().monotonicNs() / 1_000_000;
    TokenBucket bucket =
        buckets.of(limit, () -> new TokenBucket(mutations.burstSeconds()), _ -> false);
    Limited<T> limited = Limited.nothing();
    for (T change : changes) {
      int count = partitions.applyAsInt(change);
      if (!isStrict) {
        bucket.takeAnyway(count, limit.perSecond(), nowMs);
      }
      boolean isAllowed = !isStrict || bucket.take(count, limit.perSecond(), nowMs);
      (isAllowed ? limited.allowed() : limited.refused()).add(change);
    }
    boolean isToldToWait = !isStrict || !limited.refused().isEmpty();
    long waitMs = isToldToWait ? bucket.waitMs(limit.perSecond(), nowMs) : 0;
    return limited.waiting((int) Math.min(waitMs, Integer.MAX_VALUE));
  }
}
