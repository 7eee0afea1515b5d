package io.barnabas.broker.quota;

import io.barnabas.config.quota.QuotaKey;
import java.util.Map;

/** What one request has taken, by the quotas that it counts for. */
public record Usage(Map<QuotaKey, Double> amounts) {
  public static final Usage EXEMPT = new Usage(Map.of());
}
