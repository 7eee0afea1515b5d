package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupConfig;
import io.barnabas.client.group.Subscription;
import io.barnabas.client.network.ClientLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads records. For one thread; what has to go on while that thread is busy goes on.
 *
 * <pre>{@code
 * consumer.subscribe(Set.of("orders"));
 * while (running) {
 *   for (ConsumerRecord<String, Order> record : consumer.poll(Duration.ofSeconds(1))) {
 *     charge(record.value());
 *   }
 * }
 * }</pre>
 *
 * <p>What one {@code poll} gave counts as done with the next one, and is then committed every few
 * seconds. With {@code enable.auto.commit=false} you say when, with {@link #commit()}.
 */
public final class Consumer<K, V> implements AutoCloseable {
  /** A slow message throws no member out of its group, unless somebody wants that. */
  private static final ClientProperties PATIENT =
      ClientProperties.of("max.poll.interval.ms", Integer.toString(Integer.MAX_VALUE));

  private final ClientLoop loop;

  private final @Nullable GroupConfig group;
  private final Reader reader;
  private final FetchedRecords<K, V> fetched;
  private final Progress progress = new Progress();
  private final Set<TopicPartition> assignment = new TreeSet<>();
  private final Set<TopicPartition> paused = new TreeSet<>();
  private final List<ConsumerInterceptor<K, V>> interceptors = new CopyOnWriteArrayList<>();
  private RebalanceListener listener = new RebalanceListener() {};
  private @Nullable CompletableFuture<Step> question;
  private long lastCommitNs = System.nanoTime();
  private boolean isClosed;
  private long closedByNs;

  private Consumer(
      ClientLoop loop,
      ConsumerConfig config,
      @Nullable GroupConfig group,
      Reader reader,
      Deserializer<? extends K> keys,
      Deserializer<? extends V> values) {
    this.loop = loop;

    this.group = group;
    this.reader = reader;
    this.fetched = new FetchedRecords<>(config, keys, values, progress);
  }

  /**
   * Opens a consumer.
   *
   * @param settings with Kafka's names
   */
  public static <K, V> Consumer<K, V> open(
      Cluster cluster,
      ClientProperties settings,
      Deserializer<? extends K> keys,
      Deserializer<? extends V> values) {
    ConsumerConfig config = ConsumerConfig.from(settings);
    GroupConfig group =
        settings.text("group.id", "").isEmpty()
            ? null
            : GroupConfig.from(PATIENT.overriddenBy(settings.values()));
    ClientLoop loop = cluster.loop();
    Topics topics =
        new Topics(
            loop.shard(),
            cluster.brokers(),
            cluster.retries(),
            config.autoCreateTopics(),
            config.metadataMaxAgeMs());
    Reader reader = new Reader(loop.shard(), cluster.brokers(), topics, cluster.retries(), config);
    return new Consumer<>(loop, config, group, reader, keys, values);
  }

  /** Has somebody see what this consumer reads and commits, after those who do already. */
  public Consumer<K, V> intercepted(ConsumerInterceptor<K, V> interceptor) {
    interceptors.add(interceptor);
    return this;
  }

  /** Reads these topics, shared with the other members of the group. */
  public void subscribe(Collection<String> topics) {
    subscribe(topics, new RebalanceListener() {});
  }

  /** The same, and tells which partitions come and go. */
  public void subscribe(Collection<String> topics, RebalanceListener rebalanceListener) {
    join(new Subscription.Topics(Set.copyOf(topics)), rebalanceListener);
  }

  /**
   * Reads all topics whose names match, also those that are created later. With {@code
   * group.protocol=consumer} the brokers match, by the rules of RE2.
   */
  public void subscribe(Pattern topics, RebalanceListener rebalanceListener) {
    join(new Subscription.Matching(topics.pattern()), rebalanceListener);
  }

  /** Reads what a subscription means. */
  public void subscribe(Subscription subscription) {
    join(subscription, new RebalanceListener() {});
  }

  private void join(Subscription subscription, RebalanceListener rebalanceListener) {
    GroupConfig mine = group;
    if (mine == null) {
      throw new ClientException("group.id is missing: members of a group share its topics");
    }
    unsubscribe();
    listener = rebalanceListener;
    loop.tell(() -> reader.enter(mine, subscription));
  }

  /** All partitions of a topic. */
  public Set<TopicPartition> partitionsOf(String topic) {
    return loop.call(() -> reader.partitionsOf(topic));
  }

  /** Reads these partitions, whatever other consumers do, each from its place on. */
  public void assign(Map<TopicPartition, StartPosition> places) {
    take(Set.of());
    take(places.keySet());
    loop.call(() -> reader.assign(places)).forEach(progress::reached);
  }

  /**
   * Reads these partitions, whatever other consumers do. Begins where the group has stopped, if
   * there is one, else as {@code auto.offset.reset} says.
   */
  public void assign(Collection<TopicPartition> partitions) {
    Set<TopicPartition> wanted = take(partitions);
    GroupConfig mine = group;
    run(
        () -> {
          if (mine != null) {
            reader.enter(mine, null);
          }
          reader.assign(wanted);
          return CompletableFuture.completedStage(null);
        });
  }

  private Set<TopicPartition> take(Collection<TopicPartition> partitions) {
    Set<TopicPartition> wanted = new TreeSet<>(partitions);
    fetched.drop(partition -> !wanted.contains(partition));
    assignment.clear();
    assignment.addAll(wanted);
    progress.retain(wanted);
    paused.retainAll(wanted);
    return wanted;
  }

  /** Reads nothing more, and leaves the group. What was read is committed before, as in close. */
  public void unsubscribe() {
    if (!assignment.isEmpty()) {
      giveUp(assignment(), false);
    }
    fetched.drop(_ -> true);
    run(reader::leave);
  }

  private void run(Supplier<? extends CompletionStage<Void>> work) {
    Void _ = loop.call(work);
  }

  /** The partitions that this consumer reads at the moment. */
  public Set<TopicPartition> assignment() {
    return Set.copyOf(assignment);
  }

  /**
   * The next records, in the order of each partition; waits for some, at most so long.
   *
   * @return at most {@code max.poll.records}, perhaps none
   * @throws ClientException if a partition can't be read, or the group does not want this member
   */
  public List<ConsumerRecord<K, V>> poll(Duration timeout) {
    if (isClosed) {
      throw new ClientException("the consumer is closed");
    }
    long endNs = after(timeout);
    reader.polled();
    commitIfDue();
    while (true) {
      List<ConsumerRecord<K, V>> records = new ArrayList<>();
      if (!reader.hasNews() && fetched.take(records, paused)) {
        for (ConsumerInterceptor<K, V> interceptor : interceptors) {
          records = records.isEmpty() ? records : interceptor.onConsume(records);
        }
        return records;
      }

      if (!goOn(nextStep(msUntil(endNs)))) {
        return List.of();
      }
    }
  }

  /** People write "for ever" as more than nanoseconds can count. */
  private static long after(Duration time) {
    return System.nanoTime() + Math.min(TimeUnit.NANOSECONDS.convert(time), Long.MAX_VALUE / 4);
  }

  private static long msUntil(long timeNs) {
    return Math.max(0, TimeUnit.NANOSECONDS.toMillis(timeNs - System.nanoTime()));
  }

  /** An interrupt does not take back the question: what is answered then is for the next call. */
  private Step nextStep(long timeoutMs) {
    CompletableFuture<Step> asked =
        question == null ? loop.begin(() -> reader.poll(timeoutMs)) : question;
    question = asked;
    try {
      return ClientLoop.await(asked);
    } finally {
      question = asked.isDone() ? null : asked;
    }
  }

  /** Does what a step says; false if the time is over. */
  private boolean goOn(Step step) {
    switch (step) {
      case Step.Records(List<Chunk> chunks) -> chunks.forEach(fetched::add);
      case Step.Started(Map<TopicPartition, CommittedOffset> places) ->
          places.forEach(progress::reached);
      case Step.Take(Set<TopicPartition> partitions) -> {
        assignment.addAll(partitions);
        listener.onPartitionsAssigned(partitions);
      }
      case Step.GiveUp change -> {
        try {
          giveUp(change.partitions(), change.isLost());
        } finally {
          loop.tell(() -> change.done().complete(null));
        }
      }
      case Step.Woken() -> throw new WakeupException();
      case Step.Nothing() -> {
        return false;
      }
    }
    return true;
  }

  private void giveUp(Set<TopicPartition> partitions, boolean isLost) {
    fetched.drop(partitions::contains);
    try {
      if (isLost) {
        listener.onPartitionsLost(partitions);
      } else {
        commitIfPossible();
        listener.onPartitionsRevoked(partitions);
      }
    } finally {
      assignment.removeAll(partitions);
      paused.removeAll(partitions);
      progress.forget(partitions);
    }
  }

  private boolean isCommittedAutomatically() {
    return commitIntervalMs() != Integer.MAX_VALUE;
  }

  private int commitIntervalMs() {
    return group != null && group.autoCommit().enabled()
        ? group.autoCommit().intervalMs()
        : Integer.MAX_VALUE;
  }

  private void commitIfDue() {
    long sinceMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastCommitNs);
    if (sinceMs >= commitIntervalMs() && !progress.isCommitting()) {
      CompletableFuture<Void> _ = commitLater();
      lastCommitNs = System.nanoTime();
    }
  }

  /** What is not committed is read again: by this member later, or by the next one. */
  private void commitIfPossible() {
    if (isCommittedAutomatically()) {
      try {
        commit();
      } catch (ClientException e) {
        lastCommitNs = System.nanoTime();
      }
    }
  }

  /**
   * Commits how far all partitions are read, and returns when that is durable.
   *
   * @throws ClientException if the group does not take it, as from a member that it has given up
   */
  public void commit() {
    commit(progress.uncommitted());
  }

  /** Commits these offsets, each that of the next record to read. */
  public void commit(Map<TopicPartition, CommittedOffset> offsets) {
    CompletableFuture<Void> result = beginCommit(offsets);
    if (isClosed && !ClientLoop.awaitEnd(result, msUntil(closedByNs))) {
      throw new ClientException(
          "the group did not take the offsets before the consumer was closed");
    }
    ClientLoop.await(result);
    progress.committed(offsets);
  }

  private CompletableFuture<Void> beginCommit(Map<TopicPartition, CommittedOffset> offsets) {
    return loop.begin(
        () ->
            reader
                .commit(offsets)
                .thenRun(
                    () -> {
                      if (!offsets.isEmpty()) {
                        interceptors.forEach(one -> one.onCommit(offsets));
                      }
                    }));
  }

  /** As {@link #commit()}, and does not wait: the result tells when it is durable. */
  public CompletableFuture<Void> commitLater() {
    return commitLater(progress.uncommitted());
  }

  /** As {@link #commit(Map)}, and does not wait. */
  public CompletableFuture<Void> commitLater(Map<TopicPartition, CommittedOffset> offsets) {
    CompletableFuture<Void> result = beginCommit(offsets);
    progress.committing(offsets, result);
    return result;
  }

  /** What the group has committed, of those partitions that it has read. */
  public Map<TopicPartition, CommittedOffset> committed(Set<TopicPartition> partitions) {
    return loop.call(() -> reader.committed(partitions));
  }

  /** Goes on at another place: an offset, a time, the start or the end. */
  public void seek(Collection<TopicPartition> partitions, StartPosition place) {
    fetched.drop(partitions::contains);
    progress.forget(partitions);
    Map<TopicPartition, StartPosition> places = each(partitions, place);
    loop.call(() -> reader.seek(places)).forEach(progress::reached);
  }

  /** Goes on at an offset. */
  public void seek(TopicPartition partition, long offset) {
    seek(Set.of(partition), new StartPosition.AtOffset(offset));
  }

  private static Map<TopicPartition, StartPosition> each(
      Collection<TopicPartition> partitions, StartPosition place) {
    Map<TopicPartition, StartPosition> places = new HashMap<>();
    partitions.forEach(partition -> places.put(partition, place));
    return places;
  }

  /** The offset of the next record that {@link #poll} gives of the partition. */
  public long position(TopicPartition partition) {
    CommittedOffset known = progress.position(partition);
    return known == null ? loop.call(() -> reader.start(partition)) : known.offset();
  }

  /** The offsets at a place, as the end of each partition; changes nothing. */
  public Map<TopicPartition, Long> offsets(
      Collection<TopicPartition> partitions, StartPosition place) {
    Map<TopicPartition, StartPosition> places = each(partitions, place);
    return new TreeMap<>(loop.call(() -> reader.find(places)));
  }

  /** Those that are not read until {@link #resume}. */
  public Set<TopicPartition> paused() {
    return Set.copyOf(paused);
  }

  /** Who this consumer is to those that keep offsets, as a producer's transaction. */
  public Committer committer() {
    return loop.call(() -> CompletableFuture.completedStage(reader.committer()));
  }

  /** Reads nothing of these until {@link #resume}, and stays in the group. */
  public void pause(Collection<TopicPartition> partitions) {
    paused.addAll(partitions);
    pause(partitions, true);
  }

  /** Reads these again. */
  public void resume(Collection<TopicPartition> partitions) {
    paused.removeAll(partitions);
    pause(partitions, false);
  }

  private void pause(Collection<TopicPartition> partitions, boolean isPaused) {
    run(
        () -> {
          reader.pause(partitions, isPaused);
          return CompletableFuture.completedStage(null);
        });
  }

  /**
   * Makes {@link #poll} end at once with a {@link WakeupException}: the one that waits now, or the
   * next one. Any thread.
   */
  public void wakeUp() {
    loop.tell(reader::wakeUp);
  }

  /** Commits, if that is to be done automatically, and leaves the group. */
  @Override
  public void close() {
    close(Duration.ofSeconds(30));
  }

  /** The same, and waits at most so long for the group to hear of it. */
  public void close(Duration deadline) {
    if (!isClosed) {
      isClosed = true;
      closedByNs = after(deadline);
      try {
        if (!assignment.isEmpty()) {
          giveUp(assignment(), false);
        }
      } finally {
        ClientLoop.awaitEnd(loop.begin(reader::close), msUntil(closedByNs));
      }
    }
  }
}
