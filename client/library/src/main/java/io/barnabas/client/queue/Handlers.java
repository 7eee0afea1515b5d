package io.barnabas.client.queue;

import io.barnabas.client.Handler;
import io.barnabas.client.consume.ConsumerRecord;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a handler for each record on a virtual thread, with bounded concurrency. Thread-safe. */
final class Handlers {
  private static final Logger LOG = LoggerFactory.getLogger(Handlers.class);

  private final Handler<ConsumerRecord<ByteBuffer, ByteBuffer>> handler;
  private final int atOnce;
  private final Semaphore turns;
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

  Handlers(Handler<ConsumerRecord<ByteBuffer, ByteBuffer>> handler, int atOnce) {
    this.handler = handler;
    this.atOnce = atOnce;
    this.turns = new Semaphore(atOnce, true);
  }

  int atOnce() {
    return atOnce;
  }

  boolean isOwnThread() {
    return threads.contains(Thread.currentThread());
  }

  /**
   * Schedules the handler without blocking.
   *
   * @param isWanted checked just before the handler would run
   * @param onEnd receives whether the handler returned normally
   */
  void start(
      ConsumerRecord<ByteBuffer, ByteBuffer> record,
      BooleanSupplier isWanted,
      Consumer<Boolean> onEnd) {
    Thread.startVirtualThread(
        () -> {
          turns.acquireUninterruptibly();
          boolean isDone = false;
          try {
            isDone = isWanted.getAsBoolean() && handle(record);
          } finally {
            turns.release();
            onEnd.accept(isDone);
          }
        });
  }

  private boolean handle(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    threads.add(Thread.currentThread());
    try {
      handler.handle(record);
      return true;
    } catch (Throwable e) {
      LOG.warn(
          "Handling {} at offset {} failed; releasing the record",
          record.partition(),
          record.offset(),
          e);
      return false;
    } finally {
      threads.remove(Thread.currentThread());
    }
  }
}
