package io.barnabas.quorum;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;

/**
 * Holds what the Raft library is to work on. It never waits, but remembers how long the library
 * would have waited. One thread.
 */
final class Inbox implements RaftMessageQueue {
  private final ArrayDeque<Entry> entries = new ArrayDeque<>();
  private boolean isIdle;
  private long waitMs;

  private record Entry(RaftMessage message, CompletableFuture<RaftMessage> future)
      implements QueueEntry {}

  @Override
  public Optional<QueueEntry> poll(long timeoutMs) {
    Optional<QueueEntry> next = Optional.ofNullable(entries.poll());
    isIdle = next.isEmpty();
    waitMs = timeoutMs;
    return next;
  }

  /** Whether the last poll found nothing, and nothing has come since. */
  boolean isIdle() {
    return isIdle;
  }

  /** When the library wants to be polled again if nothing comes. */
  long waitMs() {
    return waitMs;
  }

  @Override
  public CompletionStage<RaftMessage> add(RaftMessage message) {
    Entry entry = new Entry(message, new CompletableFuture<>());
    entries.add(entry);
    isIdle = false;
    return entry.future();
  }

  @Override
  public boolean isEmpty() {
    return entries.isEmpty();
  }

  @Override
  public void wakeup() {
    isIdle = false;
  }
}
