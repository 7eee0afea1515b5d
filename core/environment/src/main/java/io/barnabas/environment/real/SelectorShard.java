package io.barnabas.environment.real;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Disk;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** A shard for clients, which runs on a daemon thread with an NIO selector and has no disk. */
public final class SelectorShard implements Shard, AutoCloseable {
  private final Inbox<Runnable> inbox = new Inbox<>();
  private final Clock clock = new SystemClock();
  private final Randomness randomness = new SystemRandomness();
  private final TimerQueue timers = new TimerQueue(clock);
  private final AtomicBoolean needsWakeup = new AtomicBoolean();
  private final Selector selector;
  private final Thread thread;
  private volatile boolean finishing;

  /** Starts the thread. */
  public SelectorShard(String threadName) {
    try {
      selector = Selector.open();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    thread = Thread.ofPlatform().name(threadName).daemon().unstarted(this::run);
    thread.start();
  }

  /** Runs a task whenever the channel is ready. The shard closes the channel when it ends. */
  public SelectionKey register(SelectableChannel channel, int operations, Runnable onReady)
      throws IOException {
    return channel.register(selector, operations, onReady);
  }

  private void run() {
    try (selector) {
      while (!finishing || !inbox.closeIfEmpty()) {
        turn();
      }
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void turn() throws IOException {
    // Set before draining the inbox, so that a task added just before select still wakes it up.
    needsWakeup.set(true);
    boolean worked = inbox.drain(this::runTask);
    worked |= timers.runDue(this::runTask);
    Thread.interrupted(); // a flag set by a user's callback would make every select return at once
    if (worked || finishing) {
      selector.selectNow(this::onReady);
    } else {
      selector.select(this::onReady, Math.max(1, Math.ceilDiv(timers.nextInNs(), 1_000_000)));
    }
  }

  private void onReady(SelectionKey key) {
    runTask((Runnable) key.attachment());
  }

  private void runTask(Runnable task) {
    needsWakeup.lazySet(false);
    Defects.guard(task);
  }

  @Override
  public void execute(Runnable task) {
    if (!inbox.put(task)) {
      throw new RejectedExecutionException(thread.getName() + " has ended");
    }
    if (needsWakeup.compareAndSet(true, false)) {
      selector.wakeup();
    }
  }

  @Override
  public boolean isCurrent() {
    return Thread.currentThread() == thread;
  }

  @Override
  public int index() {
    return 0;
  }

  @Override
  public Timers timers() {
    return timers;
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public Randomness randomness() {
    return randomness;
  }

  @Override
  public Disk disk() {
    throw new UnsupportedOperationException("a client has no disk");
  }

  /** Runs the queued tasks, closes the channels and stops the thread. */
  @Override
  public void close() {
    finishing = true;
    selector.wakeup();
    if (!isCurrent()) {
      Threads.joinUninterrupted(thread);
    }
  }
}
