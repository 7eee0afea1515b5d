package io.barnabas.client.queue;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.Handler;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.handle.HandlerLoop;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.queue.HeldRecords.Partition;
import io.barnabas.protocol.ErrorCode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A share group member, which sends heartbeats and keeps a share session with each leader of its
 * partitions. It keeps retrying during outages.
 *
 * <p>Internal: applications have no use for it.
 */
public final class QueueLoop implements HandlerLoop {
  private static final Logger LOG = LoggerFactory.getLogger(QueueLoop.class);
  private static final long TURN_MS = 200;
  private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

  /** How long stopping waits for running handlers. */
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  private record Running(ShareSession session, Thread thread) {}

  private final Cluster cluster;
  private final ShareMembership member;
  private final Handlers handlers;
  private final Map<BrokerAddress, Running> sessions = new ConcurrentHashMap<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile @Nullable ClientException failure;
  private volatile long nextWarningNs = System.nanoTime();
  private boolean needsRoutes;

  public QueueLoop(
      Cluster cluster,
      String group,
      Handler<ConsumerRecord<ByteBuffer, ByteBuffer>> handler,
      int atOnce) {
    if (atOnce < 1) {
      throw new ClientException("atOnce is " + atOnce + ": at least one message has to be allowed");
    }
    this.cluster = cluster;
    this.member = new ShareMembership(cluster, group);
    this.handlers = new Handlers(handler, atOnce);
  }

  @Override
  public void run(String topic) {
    try {
      while (stopped.getCount() > 0) {
        turn(topic);
        stopped.await(TURN_MS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      close();
    }
    ClientException why = failure;
    if (why != null) {
      throw why;
    }
  }

  private void turn(String topic) {
    needsRoutes |= sessions.values().removeIf(it -> !it.thread().isAlive());
    needsRoutes |= sessions.values().stream().anyMatch(it -> it.session().isMisdirected());
    if (member.isDue()) {
      attempt(() -> member.heartbeat(topic));
      needsRoutes = true;
    }
    if (needsRoutes && stopped.getCount() > 0) {
      attempt(() -> route(topic));
    }
  }

  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (ClientException e) {
      onFailure(e);
    }
  }

  private void onFailure(ClientException e) {
    if (Thread.currentThread().isInterrupted()) {
      return;
    }
    if (!e.isRetriable()
        && !ServerErrorException.isAmong(
            e,
            ErrorCode.SHARE_SESSION_NOT_FOUND,
            ErrorCode.INVALID_SHARE_SESSION_EPOCH,
            ErrorCode.SHARE_SESSION_LIMIT_REACHED)) {
      failure = failure == null ? e : failure;
      stop();
    } else if (System.nanoTime() - nextWarningNs >= 0) {
      nextWarningNs = System.nanoTime() + WARNING_INTERVAL_NS;
      LOG.warn("Share group {} has to wait: {}", member.groupId(), e.getMessage());
    }
  }

  private void route(String name) {
    ClusterView view = cluster.describeTopics(Set.of(name), false);
    TopicView topic = topicIn(view, name);
    Map<BrokerAddress, Set<Partition>> byLeader = new HashMap<>();
    needsRoutes = false;
    for (var assigned : member.assignment()) {
      for (int index : assigned.partitions()) {
        PartitionView it = index < topic.partitions().size() ? topic.partition(index) : null;
        if (it != null && it.hasLeader() && view.nodes().containsKey(it.leaderId())) {
          byLeader
              .computeIfAbsent(view.node(it.leaderId()).address(), absent -> new HashSet<>())
              .add(new Partition(assigned.topicId(), new TopicPartition(name, index)));
        } else {
          needsRoutes = true;
        }
      }
    }
    byLeader.keySet().forEach(leader -> sessions.computeIfAbsent(leader, this::open));
    sessions.forEach((leader, it) -> it.session().want(byLeader.getOrDefault(leader, Set.of())));
  }

  /**
   * A missing topic is a retriable error: it may be created later, or the broker's metadata may be
   * stale.
   */
  private static TopicView topicIn(ClusterView view, String name) {
    TopicView topic = view.topic(name);
    if (topic == null || topic.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
      throw ServerErrorException.ofTopic(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, name, "there is no topic '" + name + "'");
    }
    return view.existing(name);
  }

  private Running open(BrokerAddress leader) {
    ShareSession session = new ShareSession(cluster.newConnection(leader), member, handlers);
    return new Running(session, Thread.startVirtualThread(() -> serve(session)));
  }

  private void serve(ShareSession session) {
    try {
      session.run();
    } catch (InterruptedException e) {
      LOG.warn("Handlers still run after {}: their messages will be delivered again", DEADLINE);
    } catch (RuntimeException e) {
      onFailure(ClientException.of(e));
    }
  }

  private void close() {
    boolean wasInterrupted = Thread.interrupted();
    sessions.values().forEach(it -> it.session().stop());
    long endNs = System.nanoTime() + DEADLINE.toNanos();
    try {
      for (Running it : sessions.values()) {
        it.thread().join(Duration.ofNanos(endNs - System.nanoTime()));
      }
    } catch (InterruptedException e) {
      wasInterrupted = true;
    } finally {
      sessions.values().forEach(it -> it.thread().interrupt());
      member.leave();
      ended.countDown();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void stop() {
    stopped.countDown();
    sessions.values().forEach(it -> it.session().stop());
  }

  @Override
  public void awaitEnd() {
    try {
      ended.await(DEADLINE.toSeconds() + 5, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean isHandlerThread() {
    return handlers.isOwnThread();
  }
}
