package io.barnabas.quorum;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.environment.CommitLane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Volume;
import io.barnabas.metadata.MetadataStoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives the Raft library a thread of its own, because it waits for the disk whenever it is polled:
 * a lane that does the work it is given, and then polls until nothing is left to do. The home shard
 * wakes it when the library wants to be polled again.
 */
final class RaftThread {
  private final Shard home;
  private final Inbox inbox;
  private final Expirations expirations;
  private final Consumer<Throwable> onFailure;
  private final CommitLane<Work, Long> lane;
  private final Task nextPoll;

  /** Closed by the first failure too: later ones only follow from that. */
  private final Tasks tasks;

  private int unfinished;
  private long progressNs;

  /** Of the lane's thread. */
  private @Nullable Pollable client;

  private @Nullable MetadataStoreException broken;

  /** Something to do on the thread, before the library is polled. */
  interface Work {
    void run(Volume volume) throws IOException;
  }

  /** The library, and what is to be done behind each round of polls. */
  interface Pollable {
    void poll();

    boolean isRunning();

    void afterPolls();

    /** Lets go of its files: it has failed, and is not polled again. */
    void abandon();
  }

  /**
   * Starts the thread.
   *
   * @param onFailure told once on the home shard if the library can't go on, as its disk has failed
   */
  RaftThread(Shard home, Inbox inbox, Expirations expirations, Consumer<Throwable> onFailure) {
    this.home = home;
    this.inbox = inbox;
    this.expirations = expirations;
    this.onFailure = onFailure;
    this.tasks = new Tasks(home);
    this.nextPoll = tasks.timer("quorum poll", () -> run(_ -> {}));
    this.lane = home.disk().commitLane(this::work);
  }

  /** Has something done on the thread. To be called on the home shard. */
  void run(Work work) {
    if (unfinished++ == 0) {
      progressNs = home.clock().monotonicNs();
    }
    Stages.whenDone(
        lane.submit(home, work),
        (waitMs, failure) -> {
          unfinished--;
          progressNs = home.clock().monotonicNs();
          if (failure == null) {
            nextPoll.runIn(waitMs);
          } else if (!tasks.isClosed()) {
            tasks.close();
            onFailure.accept(failure);
          }
        });
  }

  /** How long the thread has waited for its disk. To be called on the home shard. */
  long stuckMs() {
    return unfinished > 0 ? NANOSECONDS.toMillis(home.clock().monotonicNs() - progressNs) : 0;
  }

  /** Polls this from now on. To be called by work of this thread. */
  void startPolling(Pollable newClient) {
    client = newClient;
  }

  private List<Long> work(Volume volume, List<Work> works) throws IOException {
    if (broken != null) {
      throw broken;
    }
    try {
      for (Work work : works) {
        work.run(volume);
      }
      return new ArrayList<>(Collections.nCopies(works.size(), pollUntilIdle()));
    } catch (IOException | RuntimeException e) {
      broken = new MetadataStoreException("The quorum's log can't go on: " + e.getMessage(), e);
      if (client != null) {
        client.abandon();
      }
      throw e;
    }
  }

  /** Returns how long the thread may rest. */
  private long pollUntilIdle() {
    expirations.expire();
    Pollable polled = client;
    if (polled == null) {
      return Task.IDLE;
    }
    do {
      polled.poll();
    } while (polled.isRunning() && !inbox.isIdle());
    polled.afterPolls();
    return polled.isRunning()
        ? Math.max(1, Math.min(inbox.waitMs(), expirations.nextMs()))
        : Task.IDLE;
  }

  /** Ends the thread when what was given to it is done. */
  void close() {
    tasks.close();
    lane.close();
  }
}
