package io.barnabas.client.cluster;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.MetadataReading;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.MetadataRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows the topics in use: their partitions, and who leads them. Asks again when that is old, or
 * has turned out to be wrong. One shard, but for {@link #known}.
 *
 * <p>Internal: applications have no use for it.
 */
public final class Topics {
  private final Shard shard;
  private final Brokers brokers;
  private final Retries retries;
  private final StallWarning stall;
  private final boolean autoCreate;
  private final int maxAgeMs;
  private final Set<String> inUse = new TreeSet<>();
  private volatile Map<String, TopicView> known = Map.of();

  /**
   * Those in use that stay so when they are refused or deleted: somebody waits for their return.
   */
  private final Set<String> watched = new HashSet<>();

  private Map<String, ClientException> refusals = Map.of();
  private volatile @Nullable ClientException lastFailure;
  private boolean asking;
  private @Nullable CompletableFuture<Void> next;
  private @Nullable Timer timer;
  private boolean renewing;
  private boolean closed;
  private Runnable onNews = () -> {};

  /**
   * @param autoCreate whether asking for a topic may create it, if the broker is configured so
   * @param maxAgeMs how often to look for new partitions ({@code metadata.max.age.ms})
   */
  public Topics(Shard shard, Brokers brokers, Retries retries, boolean autoCreate, int maxAgeMs) {
    this.shard = shard;
    this.brokers = brokers;
    this.retries = retries;
    this.stall = new StallWarning(retries);
    this.autoCreate = autoCreate;
    this.maxAgeMs = maxAgeMs;
  }

  /** Has somebody told whenever something new is known. */
  public void onNews(Runnable listener) {
    onNews = listener;
  }

  /** What is known of a topic, null if nothing is. Any thread. */
  public @Nullable TopicView known(String topic) {
    return known.get(topic);
  }

  /**
   * A topic; waits a little for one that is just being created. The stage fails with a {@link
   * ClientException} that says what is wrong with it.
   */
  public CompletionStage<TopicView> topic(String name, long patienceMs) {
    return topicWith(new TopicPartition(name, -1), patienceMs);
  }

  /** As {@link #topic}, and waits until the topic has this partition. */
  public CompletionStage<TopicView> topicWith(TopicPartition partition, long patienceMs) {
    String name = partition.topic();
    TopicView view = known.get(name);
    if (view != null && partition.partition() < view.partitions().size()) {
      return CompletableFuture.completedStage(view);
    }
    return retries
        .repeat(
            patienceMs,
            () -> {
              inUse.add(name);
              return refresh().thenApply(ignored -> foundWith(partition));
            })
        .whenComplete(
            (ignored, ignored2) -> {
              if (!watched.contains(name)) {
                inUse.remove(name);
              }
            });
  }

  private TopicView foundWith(TopicPartition partition) {
    TopicView view = found(partition.topic());
    if (partition.partition() >= view.partitions().size()) {
      throw ServerErrorException.of(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(), "there is no partition " + partition);
    }
    return view;
  }

  /** Keeps these topics up to date; completes after one attempt, whatever came of it. */
  public CompletionStage<Void> watch(Collection<String> names) {
    watched.addAll(names);
    inUse.addAll(names);
    return known.keySet().containsAll(names)
        ? CompletableFuture.completedStage(null)
        : refresh()
            .exceptionally(
                ignored -> {
                  renew();
                  return null;
                });
  }

  /** Why waiting for the topic is of no use, null if nothing says so. */
  public @Nullable ClientException refusal(String name) {
    ClientException failure = lastFailure;
    return failure != null && !failure.isRetriable() ? failure : refusals.get(name);
  }

  /** Why the last metadata request failed, if it did. Any thread. */
  public Optional<ClientException> lastFailure() {
    return Optional.ofNullable(lastFailure);
  }

  /** A topic that is known; throws a failure that may pass if it is not. */
  TopicView found(String name) {
    ClientException refusal = refusals.get(name);
    if (refusal != null) {
      throw refusal;
    }
    TopicView view = known.get(name);
    if (view == null) {
      throw ServerErrorException.of(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
          "there is no topic '" + name + "'; check its name, or create it");
    }
    return view;
  }

  /** The broker that leads a partition, -1 if there is none or it is not known. */
  public int leaderOf(TopicPartition partition) {
    PartitionView view = partition(partition);
    return view == null ? -1 : view.leaderId();
  }

  /** What is known of a partition, null if nothing is. */
  public @Nullable PartitionView partition(TopicPartition partition) {
    TopicView topic = known.get(partition.topic());
    return topic == null
            || partition.partition() < 0
            || partition.partition() >= topic.partitions().size()
        ? null
        : topic.partitions().get(partition.partition());
  }

  /** Something known is wrong: asks again after a moment, until there is an answer. */
  public void renew() {
    if (!renewing && !closed) {
      renewing = true;
      shard.timers().schedule(retries.pauseMs(1) / 2, this::renewNow);
    }
  }

  /** Logs the cause if retries go on for seconds. */
  public void onRetry(long attemptStartNs, Supplier<String> cause) {
    stall.onRetry(attemptStartNs, cause);
  }

  private void renewNow() {
    renewing = false;
    Stages.onFailure(
        refresh(),
        failure -> {
          if (ClientException.of(failure).isRetriable()) {
            renew();
          }
        });
  }

  /** Asks now; whoever asks meanwhile shares the next answer. */
  public CompletionStage<Void> refresh() {
    if (closed) {
      return CompletableFuture.failedStage(new ClientException("the client has been closed"));
    }
    if (asking) {
      next = next == null ? new CompletableFuture<>() : next;
      return next;
    }
    return ask(new CompletableFuture<>());
  }

  private CompletableFuture<Void> ask(CompletableFuture<Void> done) {
    asking = true;
    long startNs = shard.clock().monotonicNs();
    MetadataRequest request = MetadataReading.of(inUse, autoCreate);
    Stages.whenDone(
        brokers.describe(request).thenAccept(this::learn),
        (ignored2, failure) -> {
          lastFailure = failure == null ? null : ClientException.of(failure);
          lastFailure()
              .filter(it -> it.isRetriable() && !closed)
              .ifPresent(it -> stall.onRetry(startNs, () -> String.valueOf(it.getMessage())));
          onNews.run();
          asking = false;
          CompletableFuture<Void> waiting = next;
          next = null;
          if (waiting != null) {
            Stages.watch(ask(waiting));
          }
          if (failure == null) {
            done.complete(null);
          } else {
            done.completeExceptionally(ClientException.of(failure));
          }
        });
    return done;
  }

  private void learn(ClusterView view) {
    Map<String, TopicView> topics = new HashMap<>();
    Map<String, ClientException> refused = new HashMap<>();
    for (TopicView topic : view.allTopics()) {
      if (topic.error() == ErrorCode.NONE) {
        topics.put(topic.name(), newest(topic, known.get(topic.name())));
        warnIfOffline(topic);
      } else if (!topic.error().isRetriable()) {
        refused.put(topic.name(), refusalOf(topic));
      }
    }
    known = Map.copyOf(topics);
    refusals = refused;
    watched.addAll(topics.keySet());
    inUse.addAll(topics.keySet());
    if (!closed) {
      renewWhenOld();
    }
  }

  private void warnIfOffline(TopicView topic) {
    for (PartitionView partition : topic.partitions()) {
      if (!partition.hasLeader()) {
        stall.onRetry(
            () ->
                "%s-%d has no leader. Check the brokers with its replicas: %s"
                    .formatted(topic.name(), partition.index(), partition.replicas()));
        return;
      }
    }
  }

  private static ServerErrorException refusalOf(TopicView topic) {
    return ServerErrorException.ofTopic(
        topic.error(),
        topic.name(),
        "topic '%s': %s"
            .formatted(
                topic.name(),
                topic.error() == ErrorCode.INVALID_REPLICATION_FACTOR
                    ? "it can't be created automatically, because there are fewer brokers than default.replication.factor. Start more brokers, or create it with fewer replicas"
                    : ServerErrorException.explain(
                        topic.error().code(),
                        "DESCRIBE",
                        "this topic, or CREATE if it does not exist")));
  }

  /** A broker that is behind must not bring back a leader that has been replaced (KIP-320). */
  private static TopicView newest(TopicView told, @Nullable TopicView before) {
    if (before == null || !before.id().equals(told.id())) {
      return told;
    }
    List<PartitionView> partitions = new ArrayList<>();
    for (PartitionView partition : told.partitions()) {
      PartitionView known =
          partition.index() < before.partitions().size()
              ? before.partitions().get(partition.index())
              : partition;
      partitions.add(known.leaderEpoch() > partition.leaderEpoch() ? known : partition);
    }
    return new TopicView(told.name(), told.id(), told.internal(), told.error(), partitions);
  }

  private void renewWhenOld() {
    if (timer != null) {
      timer.cancel();
    }
    timer = shard.timers().schedule(maxAgeMs, this::renew);
  }

  /** Asks nobody any more. */
  public void close() {
    closed = true;
    if (timer != null) {
      timer.cancel();
    }
  }
}
