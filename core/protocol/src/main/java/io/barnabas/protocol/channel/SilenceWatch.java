package io.barnabas.protocol.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends a connection that is silent although its peer responds on a new one, as when a firewall has
 * forgotten it. A peer that is paused or unreachable keeps its connection until the requests time
 * out. Confined to one shard.
 */
final class SilenceWatch {
  static final String PROBE_CLIENT_ID = "connection-probe";

  /** How much later than expected a response may be. */
  static final long MARGIN_MS = 500;

  /** The margin for a while after a false alarm, so that probes don't add to an overload. */
  private static final long BUSY_MARGIN_MS = 3_000;

  private static final long BUSY_MS = 60_000;

  /**
   * A peer that resumes responds on both connections, in either order. The slower it is with the
   * probe, the more time it gets.
   */
  private static final long MIN_GRACE_MS = 100;

  private static final long MAX_GRACE_MS = 2_000;

  private static final long PROBE_MS = 1_000;
  private static final long IDLE_NS = MILLISECONDS.toNanos(1_000);
  private static final int MAX_DOUBLINGS = 16;

  private final Shard shard;
  private final long waitMs;
  private final long maxMs;
  private final Supplier<RequestChannel> newChannel;
  private final Consumer<Boolean> onReachable;
  private final DeadlineTimer timer;
  private @Nullable Conversation watched;
  private @Nullable RequestChannel probe;
  private long silentSinceNs;
  private long dueNs;
  private long busyUntilNs;
  private long reads;
  private boolean isOverdue;
  private boolean hasPeerResponded;
  private boolean isUnreachable;

  /** The connections that were ended in a row. The peer may only be slow with these requests. */
  private int ended;

  /** See {@link RequestChannel#reconnectWhenSilent}. */
  SilenceWatch(
      Shard shard,
      long waitMs,
      long maxMs,
      Supplier<RequestChannel> newChannel,
      Consumer<Boolean> onReachable) {
    this.shard = shard;
    this.waitMs = waitMs;
    this.maxMs = maxMs;
    this.newChannel = newChannel;
    this.onReachable = onReachable;
    timer = new DeadlineTimer(shard, this::expire);
    busyUntilNs = shard.clock().monotonicNs();
  }

  /**
   * Whether to send ApiVersions ahead of the next request. Firewalls forget idle connections, and
   * the response to ApiVersions is due much sooner than that to the request.
   */
  boolean wantsPing(Conversation conversation) {
    return waitMs > MARGIN_MS
        && !conversation.isWaiting()
        && shard.clock().monotonicNs() - silentSinceNs > IDLE_NS;
  }

  /** Called when a connection begins to wait for its next response. */
  void onWaiting(Conversation conversation) {
    watched = conversation;
    waitSince(conversation, shard.clock().monotonicNs());
    timer.watch(dueNs);
  }

  private void waitSince(Conversation conversation, long sinceNs) {
    silentSinceNs = sinceNs;
    reads = conversation.reads();
    boolean isBusy = shard.clock().monotonicNs() - busyUntilNs < 0;
    long marginMs =
        (isBusy ? BUSY_MARGIN_MS : MARGIN_MS) << (conversation.awaitsVersions() ? 0 : ended);
    dueNs = sinceNs + MILLISECONDS.toNanos(Math.min(expectedMs(conversation) + marginMs, maxMs));
  }

  /** Whether a request must wait for the ping's response, because it must not be repeated. */
  boolean holdsRequests() {
    return waitMs >= maxMs;
  }

  private long expectedMs(Conversation conversation) {
    return conversation.awaitsVersions() ? 0 : waitMs;
  }

  /** Called before the connection takes a response. */
  void onResponse(Conversation conversation) {
    if (isOverdue) {
      busyUntilNs = timer.after(BUSY_MS);
    }
    ended = conversation.awaitsVersions() ? ended : 0;
    silentSinceNs = shard.clock().monotonicNs();
    stopProbing();
    report(true);
  }

  /** Called when the connection has ended, or could not be made. */
  void onEnd() {
    boolean isPeerWell = hasPeerResponded;
    watched = null;
    stopProbing();
    report(isPeerWell);
  }

  private long expire(long nowNs) {
    Conversation silent = watched;
    if (silent == null || !silent.isWaiting()) {
      return DeadlineTimer.NONE;
    }
    if (silent.reads() != reads) {
      // A large response is arriving, however slowly.
      stopProbing();
      report(true);
      waitSince(silent, nowNs - MILLISECONDS.toNanos(Math.min(expectedMs(silent), maxMs / 2)));
    } else if (!isOverdue && NANOSECONDS.toMillis(nowNs - dueNs) >= MARGIN_MS) {
      // The response may be waiting to be read, and probes would add to this process's load.
      busyUntilNs = timer.after(BUSY_MS);
      waitSince(silent, nowNs);
    }
    if (nowNs - dueNs < 0) {
      return dueNs;
    }
    report(false);
    if (hasPeerResponded) {
      ended = Math.min(ended + 1, MAX_DOUBLINGS);
      silent.end(new RequestTimeoutException("The connection is silent, although a new one works"));
      return DeadlineTimer.NONE;
    }
    isOverdue = true;
    dueNs = timer.after(Math.max(PROBE_MS, NANOSECONDS.toMillis(nowNs - silentSinceNs) / 4));
    if (probe == null || !probe.isEstablished()) {
      startProbe();
    }
    return dueNs;
  }

  /**
   * Replaces a probe that has not connected, because TCP repeats a lost SYN at ever longer
   * intervals. One that has connected stays: a new TLS handshake would slow a busy peer further.
   */
  private void startProbe() {
    closeProbe();
    RequestChannel started = newChannel.get();
    probe = started;
    long startedNs = shard.clock().monotonicNs();
    Stages.whenDone(
        started.ask(
            new ApiVersionsRequest(), ApiVersionsResponse.class, RequestChannel.MAX_SETUP_MS),
        (response, failure) -> {
          if (started.equals(probe)) {
            closeProbe();
            hasPeerResponded = failure == null;
            if (hasPeerResponded) {
              long tookMs = NANOSECONDS.toMillis(shard.clock().monotonicNs() - startedNs);
              dueNs = timer.after(Math.clamp(2 * tookMs, MIN_GRACE_MS, MAX_GRACE_MS));
              timer.watch(dueNs);
            }
          }
        });
  }

  private void stopProbing() {
    isOverdue = false;
    hasPeerResponded = false;
    closeProbe();
  }

  private void closeProbe() {
    RequestChannel open = probe;
    probe = null;
    if (open != null) {
      open.close();
    }
  }

  private void report(boolean isReachable) {
    if (isUnreachable == isReachable) {
      isUnreachable = !isReachable;
      onReachable.accept(isReachable);
    }
  }

  void close() {
    watched = null;
    stopProbing();
    report(true);
    timer.cancel();
  }
}
