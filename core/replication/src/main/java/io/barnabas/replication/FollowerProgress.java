package io.barnabas.replication;

/** Keeps how far one follower is, as its fetches tell the leader. */
final class FollowerProgress {
  private static final long UNKNOWN = -1;

  private long endOffset = UNKNOWN;
  private long startOffset = UNKNOWN;
  private long brokerEpoch = Brokers.NO_EPOCH;
  private long caughtUpNs;
  private long lastFetchNs;
  private long leaderEndAtLastFetch;

  /**
   * A follower that has not fetched from this leader.
   *
   * @param caughtUpNs when it is to be taken as having had all
   */
  FollowerProgress(long caughtUpNs) {
    this.caughtUpNs = caughtUpNs;
    this.lastFetchNs = caughtUpNs;
  }

  /** Everything below is durable there; -1 before its first fetch. */
  long endOffset() {
    return endOffset;
  }

  /** Where its log begins; -1 before its first fetch. */
  long startOffset() {
    return startOffset;
  }

  /** Whether a consumer could go on reading there. */
  boolean has(long offset) {
    return startOffset <= offset && offset <= endOffset;
  }

  long caughtUpNs() {
    return caughtUpNs;
  }

  /** Under which it fetches, -1 if it has not said. */
  long brokerEpoch() {
    return brokerEpoch;
  }

  /**
   * Notes a fetch. One that asks for what comes after the leader's end has all; one that asks for
   * what came after the end at the fetch before had all at that time.
   */
  void onFetch(FetchPartition wanted, long epoch, long leaderEnd, long nowNs) {
    long fetchOffset = wanted.fetchOffset();
    if (fetchOffset >= leaderEnd) {
      caughtUpNs = nowNs;
    } else if (endOffset != UNKNOWN && fetchOffset >= leaderEndAtLastFetch) {
      caughtUpNs = Math.max(caughtUpNs, lastFetchNs);
    }
    endOffset = fetchOffset;
    startOffset = wanted.logStartOffset();
    brokerEpoch = epoch;
    leaderEndAtLastFetch = leaderEnd;
    lastFetchNs = nowNs;
  }

  /** It had all at its last read, and its session went on until a time with nothing to fetch. */
  void onIdleUntil(long timeNs) {
    caughtUpNs = Math.max(caughtUpNs, timeNs);
    lastFetchNs = Math.max(lastFetchNs, timeNs);
  }

  /** Whether it has all, or had it not too long ago. */
  boolean isCaughtUp(long leaderEnd, long nowNs, long maxLagNs) {
    return endOffset >= leaderEnd || nowNs - caughtUpNs <= maxLagNs;
  }

  /** Whether it lacks something, and has not fetched since a time. */
  boolean lacksSilently(long leaderEnd, long sinceNs) {
    return endOffset < leaderEnd && lastFetchNs - sinceNs <= 0;
  }
}
