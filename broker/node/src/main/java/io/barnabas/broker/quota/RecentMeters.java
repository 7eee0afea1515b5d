package io.barnabas.broker.quota;

import io.barnabas.config.quota.QuotaEntity;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.config.quota.QuotaLimit;
import java.util.LinkedHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** An LRU cache of quota meters, limited by heap size. Confined to one shard. */
final class RecentMeters<M> {
  private static final int METER_BYTES = 768;

  private final LinkedHashMap<Key, M> meters = new LinkedHashMap<>(16, 0.75f, true);
  private final long maxBytes;
  private long usedBytes;

  private record Key(QuotaKey key, QuotaEntity sharers) {
    /** Includes the names' length, because a client id can be up to 32 KB. */
    long bytes() {
      return METER_BYTES + 2L * sharers.toString().length();
    }
  }

  RecentMeters(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Returns a quota's meter. Creating a meter evicts idle meters. */
  M of(QuotaLimit limit, Supplier<M> create, Predicate<M> isIdle) {
    Key key = new Key(limit.key(), limit.sharers());
    M meter = meters.get(key);
    if (meter == null) {
      usedBytes += key.bytes();
      while (!meters.isEmpty()
          && (usedBytes > maxBytes || isIdle.test(meters.firstEntry().getValue()))) {
        usedBytes -= meters.pollFirstEntry().getKey().bytes();
      }
      meter = create.get();
      meters.put(key, meter);
    }
    return meter;
  }
}
