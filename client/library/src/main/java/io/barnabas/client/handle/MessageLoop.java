package io.barnabas.client.handle;

import io.barnabas.client.ClientException;
import io.barnabas.client.Handling;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.RebalanceListener;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.consume.WakeupException;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.protocol.ErrorCode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a topic's messages and has them dealt with, until it is stopped or one fails for good. What
 * is done is committed every second, and before a partition goes to another member.
 *
 * <p>Internal: applications have no use for it.
 */
public final class MessageLoop implements HandlerLoop {
  private static final Logger LOG = LoggerFactory.getLogger(MessageLoop.class);
  private static final Duration WARN_AFTER = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final long COMMIT_MS = 1_000;
  private static final Duration LAST_COMMIT = Duration.ofSeconds(5);

  /** Reading pauses above this. */
  private static final long MAX_HELD_BYTES = 32 << 20;

  /** Close to the limit, or one slow key's backlog would stop all other keys for long. */
  private static final long RESUME_BELOW_BYTES = MAX_HELD_BYTES * 7 / 8;

  private final Consumer<ByteBuffer, ByteBuffer> consumer;
  private final Handling how;
  private final Attempts attempts;
  private final OrderedWork work;
  private final Runnable onAssigned;
  private final Map<TopicPartition, OffsetTracker> trackers = new HashMap<>();

  /** Partitions that are paused until their trackers have room for the message at this offset. */
  private final Map<TopicPartition, Long> crowded = new HashMap<>();

  private final Set<Thread> handlerThreads = ConcurrentHashMap.newKeySet();
  private final AtomicLong heldBytes = new AtomicLong();
  private final CountDownLatch end = new CountDownLatch(1);
  private volatile boolean isStopped;
  private boolean isPaused;
  private boolean wasInterrupted;
  private volatile boolean isMetadataRefused;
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
  @Override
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
    wasInterrupted |= Thread.interrupted();
    isStopped = true;
    try {
      consumer.close(how.deadline().plus(LAST_COMMIT));
    } finally {
      end.countDown();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void turn() {
    try {
      consumer.poll(crowded.isEmpty() ? POLL : POLL.dividedBy(20)).forEach(this::begin);
      consumer.positions().forEach(this::reached);
    } catch (WakeupException e) {
      // There is room for more messages again, or it is the end.
    } catch (ClientException e) {
      if (!e.isRetriable()) {
        throw e;
      }
      LOG.warn("Reading has to wait: {}", e.getMessage());
    }
    applyBackpressure();
    if (lastCommit.isDone()
        && System.nanoTime() - lastCommitNs >= TimeUnit.MILLISECONDS.toNanos(COMMIT_MS)) {
      lastCommit =
          consumer
              .commitLater(committable())
              .exceptionally(
                  why -> {
                    onCommitFailure(why);
                    return null;
                  });
      lastCommitNs = System.nanoTime();
    }
  }

  private void applyBackpressure() {
    boolean wasPaused = isPaused;
    isPaused = heldBytes.get() >= (wasPaused ? RESUME_BELOW_BYTES : MAX_HELD_BYTES);
    boolean hasRoom =
        crowded
            .entrySet()
            .removeIf(
                one ->
                    Objects.requireNonNull(trackers.get(one.getKey()))
                        .hasRoomAgain(one.getValue()));
    if (isPaused && !wasPaused) {
      consumer.pause(consumer.assignment());
    } else if (!isPaused && (wasPaused || hasRoom)) {
      consumer.resume(
          consumer.assignment().stream().filter(one -> !crowded.containsKey(one)).toList());
    }
  }

  private void onCommitFailure(Throwable why) {
    if (ServerErrorException.isAmong(why, ErrorCode.OFFSET_METADATA_TOO_LARGE)) {
      isMetadataRefused = true;
      LOG.warn(
          "offset.metadata.max.bytes is below 4096: messages that finish out of order are repeated after a restart");
    } else {
      LOG.warn(
          "Offset commit failed, so messages may be repeated: {}",
          ClientException.of(why).getMessage());
    }
  }

  private Map<TopicPartition, CommittedOffset> committable() {
    Map<TopicPartition, CommittedOffset> offsets = new TreeMap<>();
    trackers.forEach(
        (partition, tracker) ->
            tracker
                .committable()
                .ifPresent(
                    offset ->
                        offsets.put(
                            partition,
                            isMetadataRefused ? CommittedOffset.at(offset.offset()) : offset)));
    return offsets;
  }

  private void begin(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    OffsetTracker tracker = trackers.get(record.partition());
    if (tracker == null || crowded.containsKey(record.partition())) {
      return;
    }
    switch (tracker.admit(record.offset())) {
      case HANDLE -> {
        Held message = new Held(record);
        heldBytes.addAndGet(message.sizeBytes());
        work.add(
            message.lane(how.order()),
            () -> {
              if (tracker.start()) {
                deal(message, tracker);
              }
              release(message.sizeBytes());
            });
      }
      case NO_ROOM -> {
        crowded.put(record.partition(), record.offset());
        consumer.pause(Set.of(record.partition()));
        consumer.seekLater(Set.of(record.partition()), new StartPosition.AtOffset(record.offset()));
      }
      case DONE_BEFORE -> {}
    }
  }

  private void reached(TopicPartition partition, CommittedOffset position) {
    OffsetTracker tracker = trackers.get(partition);
    if (tracker != null) {
      tracker.reached(position.offset());
    }
  }

  private void deal(Held message, OffsetTracker tracker) {
    boolean isDone = false;
    handlerThreads.add(Thread.currentThread());
    try {
      isDone = attempts.deal(message, () -> !isStopped && !tracker.isRevoked());
    } catch (RuntimeException | Error e) {
      failure = failure == null ? ClientException.of(e) : failure;
      stop();
    } finally {
      handlerThreads.remove(Thread.currentThread());
      tracker.finish(message.offset(), isDone);
    }
  }

  @Override
  public boolean isHandlerThread() {
    return handlerThreads.contains(Thread.currentThread());
  }

  private void release(long bytes) {
    long left = heldBytes.addAndGet(-bytes);
    if (left < RESUME_BELOW_BYTES && left + bytes >= RESUME_BELOW_BYTES) {
      consumer.wakeUp();
    }
  }

  /** Has it end soon; what is begun is finished first. Any thread. */
  @Override
  public void stop() {
    isStopped = true;
    consumer.wakeUp();
  }

  @Override
  public void awaitEnd() {
    try {
      end.await(how.deadline().plus(LAST_COMMIT).toMillis(), TimeUnit.MILLISECONDS);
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
      while (!isStopped && !tryToTrack(partitions)) {
        LockSupport.parkNanos(POLL.toNanos() / 10);
      }
    }

    private boolean tryToTrack(Set<TopicPartition> partitions) {
      try {
        var committed = consumer.calls().within(WARN_AFTER, () -> consumer.committed(partitions));
        if (!isStopped) {
          onAssigned.run();
        }
        partitions.forEach(
            one ->
                trackers.put(
                    one, new OffsetTracker(committed.getOrDefault(one, CommittedOffset.at(0)))));
        return true;
      } catch (WakeupException e) {
        return false;
      } catch (ClientException e) {
        if (!e.isRetriable()) {
          throw new ClientException("can't begin with " + partitions + ": " + e.getMessage(), e);
        }
        LOG.warn("Reading {} has to wait: {}", partitions, e.getMessage());
        return false;
      }
    }

    @Override
    public void onPartitionsRevoked(Set<TopicPartition> partitions) {
      long deadlineNs = System.nanoTime() + how.deadline().toNanos();
      for (OffsetTracker tracker : revoke(partitions)) {
        if (!awaitIdle(tracker, deadlineNs)) {
          LOG.warn(
              "Handlers for {} still run after {}: their messages will be repeated",
              partitions,
              how.deadline());
        }
      }
      commit();
      onPartitionsLost(partitions);
    }

    /** An interrupt asks for a clean stop, which needs this wait. */
    private boolean awaitIdle(OffsetTracker tracker, long deadlineNs) {
      while (true) {
        try {
          return tracker.awaitIdle(deadlineNs);
        } catch (InterruptedException e) {
          wasInterrupted = true;
          stop();
        }
      }
    }

    private void commit() {
      boolean hadMetadata = !isMetadataRefused;
      try {
        consumer.commit(committable());
      } catch (ClientException e) {
        onCommitFailure(e);
        if (hadMetadata && isMetadataRefused) {
          commit();
        }
      }
    }

    @Override
    public void onPartitionsLost(Set<TopicPartition> partitions) {
      revoke(partitions);
      trackers.keySet().removeAll(partitions);
      crowded.keySet().removeAll(partitions);
    }

    private List<OffsetTracker> revoke(Set<TopicPartition> partitions) {
      List<OffsetTracker> ending =
          partitions.stream().map(trackers::get).filter(Objects::nonNull).toList();
      ending.forEach(OffsetTracker::revoke);
      return ending;
    }
  }
}
