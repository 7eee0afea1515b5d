package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Internal;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Place.Origin;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupConfig;
import io.barnabas.client.group.GroupMember;
import io.barnabas.client.group.Subscription;
import io.barnabas.client.group.assignor.Assignor;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.environment.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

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
 * seconds. Closing commits it too, but only up to the record at which a loop over it stopped early.
 * With {@code enable.auto.commit=false} you say when, with {@link #commit()}.
 */
public final class Consumer<K, V> implements AutoCloseable {
  private static final long LEAVE_WITH_CLIENT_MS = 5_000;

  private final ClientLoop loop;

  private final @Nullable GroupConfig group;
  private final Reader reader;
  private final BlockingCalls calls;
  private final Runnable deregister;
  private final AutoCommitSchedule autoCommit;
  private final FetchedRecords<K, V> fetched;
  private final Progress progress = new Progress();
  private final Set<TopicPartition> assignment = new TreeSet<>();
  private final Set<TopicPartition> paused = new TreeSet<>();
  private final List<ConsumerInterceptor<K, V>> interceptors = new CopyOnWriteArrayList<>();
  private RebalanceListener listener = new RebalanceListener() {};

  private boolean isClosed;

  private Consumer(
      ConsumerParts parts, Deserializer<? extends K> keys, Deserializer<? extends V> values) {
    this.loop = parts.cluster().loop();
    this.group = parts.group();
    this.reader = parts.reader();
    this.autoCommit = new AutoCommitSchedule(group);
    this.calls = new BlockingCalls(loop);
    this.fetched = new FetchedRecords<>(parts.config(), keys, values, progress);
    this.deregister =
        parts.cluster().beforeClose(() -> leave(GroupMember::leave, LEAVE_WITH_CLIENT_MS));
  }

  /** Opens a consumer. The settings have Kafka's names. */
  @Internal
  public static <K, V> Consumer<K, V> open(
      Cluster cluster,
      ClientProperties settings,
      Deserializer<? extends K> keys,
      Deserializer<? extends V> values) {
    return new Consumer<>(ConsumerParts.of(cluster, settings), keys, values);
  }

  /**
   * Opens a consumer that has Kafka's poll interval, and looks positions up only when it needs
   * them.
   *
   * @param assignors empty for those that the settings name
   */
  @Internal
  public static Consumer<byte[], byte[]> openLikeKafka(
      Cluster cluster, ClientProperties settings, List<Assignor> assignors) {
    return new Consumer<>(
        ConsumerParts.of(cluster, settings, Reader.Mode.KAFKA, assignors),
        Deserializer.bytes(),
        Deserializer.bytes());
  }

  /** Limits how long this consumer's calls wait. */
  @Internal
  public BlockingCalls calls() {
    return calls;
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
    subscribe(new Subscription.Topics(Set.copyOf(topics)), rebalanceListener);
  }

  /**
   * Reads all topics whose names match, also those that are created later. With {@code
   * group.protocol=consumer} the brokers match, by the rules of RE2.
   */
  public void subscribe(Pattern topics, RebalanceListener rebalanceListener) {
    subscribe(Subscription.Matching.of(topics), rebalanceListener);
  }

  /** Reads what a subscription means. */
  public void subscribe(Subscription subscription) {
    subscribe(subscription, new RebalanceListener() {});
  }

  /** The same, and tells which partitions come and go. */
  public void subscribe(Subscription subscription, RebalanceListener rebalanceListener) {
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
    Set<TopicPartition> wanted = assignment();
    loop.tell(() -> reader.assignUnread(wanted));
    lookUp(forget(places));
  }

  /**
   * Reads these partitions, whatever other consumers do. Begins where the group has stopped, if
   * there is one, else as {@code auto.offset.reset} says.
   */
  public void assign(Collection<TopicPartition> partitions) {
    Set<TopicPartition> wanted = take(partitions);
    loop.tell(() -> reader.assign(wanted));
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
    try {
      giveUp(assignment(), false);
    } finally {
      calls.call(() -> reader.leave(GroupMember::leave));
    }
  }

  /** Has the group share out its partitions again. */
  public void rebalance() {
    loop.tell(reader::rebalance);
  }

  /** The partitions that this consumer reads at the moment. */
  public Set<TopicPartition> assignment() {
    return PartitionCopies.of(assignment);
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
    long endNs = BlockingCalls.after(timeout);
    reader.polled();
    progress.finishPoll();
    commitIfDue();
    while (true) {
      calls.throwIfWoken();
      List<ConsumerRecord<K, V>> records = new ArrayList<>();
      if (!reader.hasNews() && fetched.take(records, paused)) {
        for (ConsumerInterceptor<K, V> interceptor : interceptors) {
          records = records.isEmpty() ? records : interceptor.onConsume(records);
        }
        return progress.polled(records);
      }

      if (!goOn(calls.nextStep(reader, endNs))) {
        return new ArrayList<>();
      }
    }
  }

  /** Does what a step says; false if the time is over. */
  private boolean goOn(Step step) {
    switch (step) {
      case Step.Records(List<Chunk> chunks) -> chunks.forEach(fetched::add);
      case Step.Started(Map<TopicPartition, CommittedOffset> places) ->
          places.forEach(this::started);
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
      case Step.Woken() -> calls.throwIfWoken();
      case Step.Nothing() -> {
        return false;
      }
    }
    return true;
  }

  /** Records from before a reset that are still to be polled come first. */
  private void started(TopicPartition partition, CommittedOffset position) {
    if (assignment.contains(partition) && !fetched.has(partition)) {
      progress.reached(partition, position);
    }
  }

  private void giveUp(Set<TopicPartition> partitions, boolean isLost) {
    if (partitions.isEmpty()) {
      return;
    }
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

  /** Also unchanged offsets: those of a group without members expire. */
  private void commitIfDue() {
    if (!progress.isCommitting() && autoCommit.tick()) {
      Stages.watch(commitLater());
    }
  }

  /** What is not committed is read again: by this member later, or by the next one. */
  private void commitIfPossible() {
    if (autoCommit.isEnabled()) {
      try {
        commit(progress.uncommitted());
      } catch (ClientException e) {
        LoggerFactory.getLogger(Consumer.class).warn("Auto-commit failed: {}", e.getMessage());
      }
    }
  }

  /**
   * Commits how far all partitions are read, and returns when that is durable.
   *
   * @throws ClientException if the group does not take it, as from a member that it has given up
   */
  public void commit() {
    commit(positions());
  }

  /** Commits these offsets, each that of the next record to read. */
  public void commit(Map<TopicPartition, CommittedOffset> offsets) {
    calls.call(committing(PartitionCopies.of(offsets)));
    progress.committed(offsets);
  }

  private Supplier<CompletionStage<Void>> committing(Map<TopicPartition, CommittedOffset> offsets) {
    return () ->
        reader
            .commit(offsets)
            .thenRun(
                () -> {
                  if (!offsets.isEmpty()) {
                    interceptors.forEach(one -> one.onCommit(offsets));
                  }
                });
  }

  /** As {@link #commit()}, and does not wait: the result tells when it is durable. */
  public CompletableFuture<Void> commitLater() {
    return commitLater(positions());
  }

  /** As {@link #commit(Map)}, and does not wait. */
  public CompletableFuture<Void> commitLater(Map<TopicPartition, CommittedOffset> offsets) {
    CompletableFuture<Void> result = loop.begin(committing(PartitionCopies.of(offsets)));
    progress.committing(PartitionCopies.of(offsets), result);
    return result;
  }

  /** What the group has committed, of those partitions that it has read. */
  public Map<TopicPartition, CommittedOffset> committed(Set<TopicPartition> partitions) {
    return calls.call(() -> reader.committed(partitions));
  }

  /** Goes on at another place: an offset, a time, the start or the end. */
  public void seek(Collection<TopicPartition> partitions, StartPosition place) {
    lookUp(forget(each(partitions, place)));
  }

  /** The same without waiting: the place is looked up by the next poll or {@link #position}. */
  public void seekLater(Collection<TopicPartition> partitions, StartPosition place) {
    forget(each(partitions, place));
    if (place instanceof StartPosition.AtOffset(long offset)) {
      partitions.forEach(partition -> progress.reached(partition, CommittedOffset.at(offset)));
    }
  }

  private Map<TopicPartition, Origin> forget(Map<TopicPartition, StartPosition> places) {
    requireAssigned(places.keySet());
    fetched.drop(places::containsKey);
    progress.forget(places.keySet());
    Map<TopicPartition, Origin> origins = new HashMap<>();
    places.forEach((partition, place) -> origins.put(partition, new Origin.Sought(place)));
    loop.tell(() -> origins.forEach(reader.positions()::forget));
    return origins;
  }

  private void lookUp(Map<TopicPartition, Origin> origins) {
    calls.call(() -> reader.positions().of(origins)).forEach(progress::reached);
  }

  private void requireAssigned(Collection<TopicPartition> partitions) {
    for (TopicPartition partition : partitions) {
      if (!assignment.contains(partition)) {
        throw new ClientException(
            ClientException.Kind.ILLEGAL_STATE, partition + " is not assigned to this consumer");
      }
    }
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
    requireAssigned(Set.of(partition));
    if (progress.position(partition) == null) {
      lookUp(Map.of(partition, new Origin.Committed()));
    }
    return Objects.requireNonNull(progress.position(partition)).offset();
  }

  /** The positions that are known without asking: what {@link #commit()} commits. */
  public Map<TopicPartition, CommittedOffset> positions() {
    return progress.positions();
  }

  /** How many offsets were left to read at the last fetch; empty before the first. */
  public OptionalLong lag(TopicPartition partition) {
    requireAssigned(Set.of(partition));
    CommittedOffset position = progress.position(partition);
    Long end = reader.endOffset(partition);
    return position == null || end == null
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, end - position.offset()));
  }

  /** The offsets at a place, as the end of each partition; changes nothing. */
  public Map<TopicPartition, Long> offsets(
      Collection<TopicPartition> partitions, StartPosition place) {
    Map<TopicPartition, StartPosition> places = each(partitions, place);
    return new TreeMap<>(calls.call(() -> reader.positions().find(places)));
  }

  /** Those that are not read until {@link #resume}. */
  public Set<TopicPartition> paused() {
    return PartitionCopies.of(paused);
  }

  /** Who this consumer is to those that keep offsets, as a producer's transaction. */
  public Committer committer() {
    return loop.call(() -> CompletableFuture.completedStage(reader.committer()));
  }

  /** Reads nothing of these until {@link #resume}, and stays in the group. */
  public void pause(Collection<TopicPartition> partitions) {
    pause(PartitionCopies.of(partitions), true);
    paused.addAll(partitions);
  }

  /** Reads these again. */
  public void resume(Collection<TopicPartition> partitions) {
    pause(PartitionCopies.of(partitions), false);
    paused.removeAll(partitions);
  }

  private void pause(Collection<TopicPartition> partitions, boolean isPaused) {
    requireAssigned(partitions);
    loop.tell(() -> reader.pause(partitions, isPaused));
  }

  /**
   * Makes {@link #poll} end at once with a {@link WakeupException}: the one that waits now, or the
   * next one. Any thread.
   */
  public void wakeUp() {
    calls.wakeUp();
    loop.tell(reader::wakeUp);
  }

  /** Commits, if that is to be done automatically, and leaves the group. */
  @Override
  public void close() {
    close(Duration.ofSeconds(30));
  }

  /** The same, and waits at most so long for the group to hear of it. */
  public void close(Duration deadline) {
    close(deadline, GroupMember::leave);
  }

  /** The same, and says whether the group keeps this member's partitions until its session ends. */
  public void close(Duration deadline, boolean keepsPartitions) {
    close(deadline, member -> member.leave(keepsPartitions));
  }

  private void close(Duration deadline, Function<GroupMember, CompletionStage<Void>> how) {
    if (!isClosed) {
      isClosed = true;
      long endNs = BlockingCalls.after(deadline);
      calls.closeBy(endNs);
      try {
        giveUp(assignment(), false);
      } finally {
        deregister.run();
        leave(how, BlockingCalls.msUntil(endNs));
      }
    }
  }

  private void leave(Function<GroupMember, CompletionStage<Void>> how, long timeoutMs) {
    ClientLoop.awaitEnd(loop.begin(() -> reader.close(how)), timeoutMs);
  }
}
