package io.barnabas.client.handle;

import io.barnabas.client.ClientException;
import io.barnabas.client.Handling;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.RebalanceListener;
import io.barnabas.client.consume.WakeupException;
import io.barnabas.client.group.CommittedOffset;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reads a topic's messages and has them dealt with, until it is stopped or one fails for good. What
 * is done is committed every second, and before a partition goes to another member.
 *
 * <p>Internal: applications have no use for it.
 */
public final class MessageLoop {
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final long COMMIT_MS = 1_000;
  private static final Duration LAST_COMMIT = Duration.ofSeconds(5);

  /** Reading pauses above this, and goes on at half of it. */
  private static final long MAX_HELD_BYTES = 32 << 20;

  private final Consumer<ByteBuffer, ByteBuffer> consumer;
  private final Handling how;
  private final Attempts attempts;
  private final OrderedWork work;
  private final Runnable onAssigned;
  private final Map<TopicPartition, Tenure> tenures = new HashMap<>();
  private final AtomicLong heldBytes = new AtomicLong();
  private final CountDownLatch end = new CountDownLatch(1);
  private volatile boolean isStopped;
  private boolean isPaused;
  private volatile @Nullable ClientException failure;
  private CompletableFuture<Void> lastCommit = CompletableFuture.completedFuture(null);
  private long lastCommitNs = System.nanoTime();

  /**
   * @param consumer that commits nothing by itself
   * @param onAssigned runs before the first message of new partitions
   */
  public MessageLoop(
      Consumer<ByteBuffer, ByteBuffer> consumer,
      Handling how,
      Attempts attempts,
      Runnable onAssigned) {
    this.onAssigned = onAssigned;
    this.consumer = consumer;
    this.how = how;
    this.attempts = attempts;
    this.work = new OrderedWork(how.atOnce());
  }

  /**
   * Deals with messages until {@link #stop}, an interrupt, or a failure.
   *
   * @throws ClientException if a message failed for good and there is no place to put it aside
   */
  public void run(String topic) {

    try {
      consumer.subscribe(Set.of(topic), new Handover());
      while (!isStopped && !Thread.currentThread().isInterrupted()) {
        turn();
      }
    } catch (ClientException e) {
      if (!Thread.currentThread().isInterrupted()) {
        throw e;
      }
    } finally {
      close();
    }
    ClientException why = failure;
    if (why != null) {
      throw why;
    }
  }

  private void close() {
    boolean isInterrupted = Thread.interrupted();
    isStopped = true;
    try {
      consumer.close(how.deadline().plus(LAST_COMMIT));
    } finally {
      end.countDown();
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void turn() {
    try {
      consumer.poll(POLL).forEach(this::begin);
    } catch (WakeupException e) {
      // There is room for more messages again, or it is the end.
    } catch (ClientException e) {
      if (!e.isRetriable()) {
        throw e;
      }
      LoggerFactory.getLogger(MessageLoop.class).warn("Reading has to wait: {}", e.getMessage());
    }
    if (isPaused && heldBytes.get() < MAX_HELD_BYTES / 2) {
      isPaused = false;
      consumer.resume(consumer.assignment());
    } else if (!isPaused && heldBytes.get() >= MAX_HELD_BYTES) {
      isPaused = true;
      consumer.pause(consumer.assignment());
    }
    if (lastCommit.isDone()
        && System.nanoTime() - lastCommitNs >= TimeUnit.MILLISECONDS.toNanos(COMMIT_MS)) {
      lastCommit = consumer.commitLater(committable());
      lastCommitNs = System.nanoTime();
    }
  }

  private Map<TopicPartition, CommittedOffset> committable() {
    Map<TopicPartition, CommittedOffset> offsets = new TreeMap<>();
    tenures.forEach((partition, tenure) -> offsets.put(partition, tenure.committable()));
    return offsets;
  }

  private void begin(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    Held message = new Held(record);
    Tenure tenure = tenures.computeIfAbsent(record.partition(), _ -> new Tenure());
    tenure.begin(message.offset());
    heldBytes.addAndGet(message.sizeBytes());
    work.add(message.lane(how.order()), () -> deal(message, tenure));
  }

  private void deal(Held message, Tenure tenure) {
    boolean isDone = false;
    try {
      isDone = attempts.deal(message, () -> !isStopped && !tenure.isOver());
    } catch (RuntimeException | Error e) {
      failure = failure == null ? ClientException.of(e) : failure;
      stop();
    } finally {
      tenure.finish(message.offset(), isDone);
      release(message.sizeBytes());
    }
  }

  private void release(long bytes) {
    long left = heldBytes.addAndGet(-bytes);
    if (left < MAX_HELD_BYTES / 2 && left + bytes >= MAX_HELD_BYTES / 2) {
      consumer.wakeUp();
    }
  }

  /** Has it end soon; what is begun is finished first. Any thread. */
  public void stop() {
    isStopped = true;
    consumer.wakeUp();
  }

  /** Waits for the end, as long as the messages in hand may take. */
  public void awaitEnd() {
    try {
      boolean _ = end.await(how.deadline().plus(LAST_COMMIT).toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Finishes what is in hand before a partition goes to another member. */
  private final class Handover implements RebalanceListener {
    @Override
    public void onPartitionsAssigned(Set<TopicPartition> partitions) {

      if (isPaused) {
        consumer.pause(partitions);
      }
      try {
        onAssigned.run();
      } catch (ClientException e) {
        throw new ClientException("can't begin with " + partitions + ": " + e.getMessage(), e);
      }
    }

    @Override
    public void onPartitionsRevoked(Set<TopicPartition> partitions) {
      long deadlineNs = System.nanoTime() + how.deadline().toNanos();
      try {
        for (Tenure tenure : end(partitions)) {
          tenure.awaitRest(deadlineNs);
        }
        consumer.commit(committable());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (ClientException e) {
        LoggerFactory.getLogger(MessageLoop.class)
            .warn("The last messages of {} will be read again: {}", partitions, e.getMessage());
      } finally {
        tenures.keySet().removeAll(partitions);
      }
    }

    @Override
    public void onPartitionsLost(Set<TopicPartition> partitions) {
      end(partitions);
      tenures.keySet().removeAll(partitions);
    }

    private List<Tenure> end(Set<TopicPartition> partitions) {
      List<Tenure> ending = partitions.stream().map(tenures::get).filter(Objects::nonNull).toList();
      ending.forEach(Tenure::end);
      return ending;
    }
  }
}
