package io.barnabas.broker.metrics;

import io.barnabas.observability.status.RequestFigures;
import io.barnabas.protocol.ApiKey;
import java.util.HashMap;
import java.util.Map;

/** Counts the requests of one API by version, with how long the newest took. For one shard. */
final class RequestTimes {
  private final long[] countByVersion;
  private final RecentSamples times;

  RequestTimes(ApiKey api, long nowNs) {
    countByVersion = new long[api.highestVersion() + 1];
    times = RecentSamples.ofDurations(nowNs);
  }

  void add(short version, long durationNs, long nowNs) {
    countByVersion[version]++;
    times.addDuration(durationNs, nowNs);
  }

  RequestFigures figures(long nowNs) {
    Map<Integer, Long> counts = new HashMap<>();
    for (int version = 0; version < countByVersion.length; version++) {
      if (countByVersion[version] > 0) {
        counts.put(version, countByVersion[version]);
      }
    }
    return new RequestFigures(counts, times.snapshot(nowNs).recent());
  }
}
