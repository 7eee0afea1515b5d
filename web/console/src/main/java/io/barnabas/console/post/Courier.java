package io.barnabas.console.post;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers an outbox's notices, at least once and in order. Each channel with pending notices has
 * its own thread, so a failing channel does not delay the others. Thread-safe.
 */
public final class Courier implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Courier.class);
  private static final Backoff RETRY = new Backoff(1_000, 30_000);

  /** A chat bot accepts 20 messages a minute, and three nodes may share one bot. */
  private static final long ROBOT_PACE_MS = 10_000;

  private static final long PACE_MS = 1_000;

  /** Enough retries for 15 minutes, which outlasts greylisting. */
  private static final int DEFERRED_ATTEMPTS = 30;

  /** After so many refusals in a row, a notice's text may be the cause. */
  private static final int REFUSALS = 3;

  private final Outbox outbox;
  private final String label;
  private final Runnable onDelivered;
  private final Pause pause;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Set<Channel> served = new HashSet<>();
  private final Map<Channel, String> failures = new HashMap<>();

  /**
   * The recipients that each channel's last email did not reach. Shown until an email reaches all
   * recipients.
   */
  private final Map<Channel, String> refusals = new HashMap<>();

  /** Waits between messages; ends early when the latch opens. */
  interface Pause {
    void await(CountDownLatch closed, long ms) throws InterruptedException;
  }

  /**
   * @param label the prefix of each message
   */
  public Courier(Outbox outbox, String label, Runnable onDelivered) {
    this(
        outbox,
        label,
        onDelivered,
        (latch, ms) -> {
          boolean _ = latch.await(ms, TimeUnit.MILLISECONDS);
        });
  }

  Courier(Outbox outbox, String label, Runnable onDelivered, Pause pause) {
    this.outbox = outbox;
    this.label = label;
    this.onDelivered = onDelivered;
    this.pause = pause;
  }

  /** To be called when the outbox has new notices or channels. */
  public synchronized void wake() {
    refusals.keySet().retainAll(outbox.channels());
    for (Channel channel : outbox.channels()) {
      if (outbox.waiting(channel) > 0 && served.add(channel)) {
        Thread.ofVirtual().name("alert").start(() -> serve(channel));
      }
    }
  }

  /** Why the last delivery attempt failed; empty if it succeeded. */
  public synchronized String failure(Channel channel) {
    return failures.getOrDefault(channel, refusals.getOrDefault(channel, ""));
  }

  /**
   * A refused message must not block those behind it. So it is halved until one notice is left, and
   * then alternates with a substitute. A channel that refuses both is itself at fault, and nothing
   * is dropped.
   */
  private void serve(Channel channel) {
    int failed = 0;
    int refused = 0;
    int maxNotices = Outbox.MAX_NOTICES;
    try {
      for (var next = next(channel, maxNotices);
          next.isPresent();
          next = next(channel, maxNotices)) {
        NoticeBatch batch = next.get();
        long waitMs;
        try {
          boolean substitutes =
              batch.notices().size() == 1 && refused >= REFUSALS && refused % 2 == 1;
          if (substitutes) {
            deliver(batch.substitute(label));
            offerAgain(batch);
          } else {
            deliver(batch);
          }
          failed = 0;
          refused = 0;
          maxNotices =
              substitutes ? Outbox.MAX_NOTICES : Math.min(Outbox.MAX_NOTICES, 2 * maxNotices);
          waitMs = paceMs(channel.kind());
        } catch (IOException | RuntimeException e) {
          note(channel, e);
          failed++;
          refused = e instanceof RefusedMessageException ? refused + 1 : 0;
          maxNotices = refused > 1 ? Math.ceilDiv(batch.notices().size(), 2) : maxNotices;
          waitMs =
              e instanceof RateLimitedException it ? it.retryAfterMs() : RETRY.nominalMs(failed);
        }
        pause.await(closed, waitMs);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error defect) {
      Defects.report("alert delivery", defect);
      synchronized (this) {
        served.remove(channel); // Lets the next wake() start a new thread.
      }
    }
  }

  /** The channel may have refused everything until just now. */
  private static void offerAgain(NoticeBatch batch) {
    try {
      Post.to(batch.channel(), batch.text(), batch.notices());
    } catch (IOException e) {
      log.warn("{} refuses an alert, and got a substitute: {}", batch.channel(), e.getMessage());
    }
  }

  /**
   * Shares the lock of {@link #wake}, so that a notice added as this thread exits still gets a
   * thread.
   */
  private synchronized Optional<NoticeBatch> next(Channel channel, int maxNotices) {
    Optional<NoticeBatch> next =
        closed.getCount() == 0
            ? Optional.empty()
            : outbox.next(channel, label, System.currentTimeMillis(), maxNotices);
    if (next.isEmpty()) {
      served.remove(channel);
      failures.remove(channel);
    }
    return next;
  }

  private void deliver(NoticeBatch bundle) throws IOException {
    String refusal = "";
    try {
      Post.to(bundle.channel(), bundle.text(), bundle.notices());
    } catch (PartialDeliveryException e) {
      refusal = String.valueOf(e.getMessage());
      Thread.ofVirtual().name("alert").start(() -> retry(bundle, e.deferred()));
    }
    outbox.delivered(bundle);
    synchronized (this) {
      if (!refusal.equals(refusals.put(bundle.channel(), refusal)) && !refusal.isEmpty()) {
        log.warn("Alert delivery to {}: {}", bundle.channel(), refusal);
      }
      if (failures.remove(bundle.channel()) != null) {
        log.info("Alert delivery to {} works again", bundle.channel());
      }
    }
    onDelivered.run();
  }

  /**
   * Retries deferred recipients on a separate thread, so that other recipients are not delayed. The
   * send rate bounds the number of these threads.
   */
  private void retry(NoticeBatch bundle, List<String> deferred) {
    List<String> left = deferred;
    try {
      for (int attempt = 0; attempt < DEFERRED_ATTEMPTS && !left.isEmpty(); attempt++) {
        pause.await(closed, RETRY.maxMs());
        if (closed.getCount() == 0 || !outbox.channels().contains(bundle.channel())) {
          return;
        }
        left = stillDeferred(bundle, left);
      }
      if (!left.isEmpty()) {
        log.warn("Alert delivery to {} has given up on {}", bundle.channel(), left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static List<String> stillDeferred(NoticeBatch bundle, List<String> receivers) {
    try {
      Post.toSome(bundle.channel(), receivers, bundle.text());
      return List.of();
    } catch (IOException e) {
      return e instanceof PartialDeliveryException partial ? partial.deferred() : receivers;
    }
  }

  /** Records a failed delivery. Only the first failure of an outage is logged. */
  private synchronized void note(Channel channel, Exception failure) {
    String reason =
        failure instanceof IOException
            ? String.valueOf(failure.getMessage())
            : failure.getClass().getName();
    if (Defects.isDefect(failure)) {
      // Drop the exception's message, which may quote the channel's secret URL.
      RuntimeException masked = new RuntimeException(reason);
      masked.setStackTrace(failure.getStackTrace());
      Defects.report("alert delivery", masked);
    }
    if (failures.put(channel, reason) == null) {
      log.warn("Alert delivery to {} failed, retrying: {}", channel, reason);
    }
  }

  private static long paceMs(Channel.Kind kind) {
    return switch (kind) {
      case DINGTALK, WECHAT, EMAIL -> ROBOT_PACE_MS;
      case WEBHOOK, SLACK -> PACE_MS;
    };
  }

  /** Undelivered notices stay in the outbox. */
  @Override
  public void close() {
    closed.countDown();
  }
}
