package io.barnabas.zookeeper;

import io.barnabas.environment.Defects;
import io.barnabas.zookeeper.session.ZnodeException;
import io.barnabas.zookeeper.session.Znodes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link Participant} on a thread of its own, so that no shard waits for ZooKeeper. Any
 * thread may call.
 */
final class SessionThread {
  private static final Logger log = LoggerFactory.getLogger(SessionThread.class);
  private static final long RETRY_MS = 200;

  /** After a failure that only an operator can mend. */
  private static final long PAUSE_MS = 5_000;

  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().name("zookeeper").daemon().factory(),
          new ThreadPoolExecutor.DiscardPolicy());
  private final Set<String> changed = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isReviewDue = new AtomicBoolean();
  private final AtomicReference<@Nullable Long> probedNs = new AtomicReference<>();
  private final Participant participant;
  private final Consumer<RuntimeException> onFailure;
  private boolean isPausing;
  private String lastComplaint = "";

  /**
   * @param onFailure hears, on this thread, of what no further try will mend
   */
  SessionThread(
      Candidate self,
      Presence presence,
      Participant.Sink sink,
      Consumer<RuntimeException> onFailure) {
    this.participant =
        new Participant(self, () -> Znodes.connect(self.settings(), this::onWatch), presence, sink);
    this.onFailure = onFailure;
  }

  private void onWatch(String path) {
    changed.add(path);
    reviewSoon();
  }

  void run(Consumer<Participant> task) {
    execute(() -> task.accept(participant));
  }

  /** The executor would keep what the work throws to itself. */
  private void execute(Runnable work) {
    thread.execute(() -> Defects.guard(work));
  }

  /** One review serves all who ask before it begins. */
  void reviewSoon() {
    if (!isReviewDue.getAndSet(true)) {
      execute(this::review);
    }
  }

  /** A review is the probe: it reads from ZooKeeper. */
  long probeSilenceMs(long nowNs) {
    Long sinceNs = probedNs.compareAndExchange(null, nowNs);
    reviewSoon();
    return sinceNs == null ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNs - sinceNs);
  }

  private void review() {
    isReviewDue.set(false);
    if (isPausing) {
      return;
    }
    List<String> paths = List.copyOf(changed);
    paths.forEach(changed::remove);
    try {
      boolean isSettled = participant.review(paths);
      probedNs.set(null);
      if (!isSettled) {
        pause(RETRY_MS);
      } else if (!lastComplaint.isEmpty()) {
        lastComplaint = "";
        log.info("ZooKeeper serves this broker again");
      }
    } catch (ZnodeException.Conflict e) {
      pause(RETRY_MS / 10);
    } catch (ZnodeException.Unanswered e) {
      if (isNews(e)) {
        log.warn(
            "{}. Brokers keep running, but nothing about the cluster can be changed",
            e.getMessage());
      }
      pause(RETRY_MS);
    } catch (RuntimeException e) {
      Defects.check(e);
      if (isNews(e)) {
        onFailure.accept(e);
      }
      pause(PAUSE_MS);
    }
  }

  /** One line for an outage, however long it is. */
  private boolean isNews(RuntimeException failure) {
    boolean isNews = !failure.toString().equals(lastComplaint);
    lastComplaint = failure.toString();
    return isNews;
  }

  private void pause(long delayMs) {
    isPausing = true;
    var _ =
        thread.schedule(
            () -> {
              isPausing = false;
              Defects.guard(this::review);
            },
            delayMs,
            TimeUnit.MILLISECONDS);
  }

  /** Ends the session and the thread; what is asked for later is dropped. */
  void close(Runnable then) {
    thread.execute(
        () -> {
          Defects.guard(participant::close);
          then.run();
          thread.shutdownNow();
        });
  }
}
