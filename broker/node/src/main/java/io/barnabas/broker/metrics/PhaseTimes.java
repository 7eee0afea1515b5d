package io.barnabas.broker.metrics;

import io.barnabas.observability.status.RequestFigures;

/** Records the duration of each phase for one kind of request. Confined to one shard. */
final class PhaseTimes {
  private final RequestTimes total;
  private final RecentSamples queue;
  private final RecentSamples local;
  private final RecentSamples remote;
  private final RecentSamples throttle;
  private final RecentSamples bytes;

  PhaseTimes(RequestKind kind, long nowNs) {
    total = new RequestTimes(kind.api, nowNs);
    queue = RecentSamples.ofDurations(nowNs);
    local = RecentSamples.ofDurations(nowNs);
    remote = RecentSamples.ofDurations(nowNs);
    throttle = RecentSamples.ofValues(nowNs);
    bytes = RecentSamples.ofValues(nowNs);
  }

  void add(short version, RequestPhases phases, long nowNs) {
    total.add(version, phases.queueNs() + phases.localNs() + phases.remoteNs(), nowNs);
    queue.addDuration(phases.queueNs(), nowNs);
    local.addDuration(phases.localNs(), nowNs);
    remote.addDuration(phases.remoteNs(), nowNs);
    throttle.add(phases.throttleTimeMs(), nowNs);
    bytes.add(phases.requestBytes(), nowNs);
  }

  RequestFigures total(long nowNs) {
    return total.figures(nowNs);
  }

  void addTo(Totals totals, String request, long nowNs) {
    totals.add("RequestQueueTimeMs", request, queue.snapshot(nowNs));
    totals.add("LocalTimeMs", request, local.snapshot(nowNs));
    totals.add("RemoteTimeMs", request, remote.snapshot(nowNs));
    totals.add("ThrottleTimeMs", request, throttle.snapshot(nowNs));
    totals.add("RequestBytes", request, bytes.snapshot(nowNs));
  }
}
