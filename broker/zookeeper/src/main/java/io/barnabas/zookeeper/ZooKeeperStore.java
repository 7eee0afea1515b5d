package io.barnabas.zookeeper;

import io.barnabas.config.Listener;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.store.SharedStore;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.zookeeper.feed.Feed;
import io.barnabas.zookeeper.feed.FeedReader;
import io.barnabas.zookeeper.feed.Leader;
import io.barnabas.zookeeper.layout.EpochOffsets;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the metadata in ZooKeeper. The broker that is elected there reads and writes the znodes,
 * and feeds the others. To be used on the home shard.
 *
 * <p>It differs from a log in two ways. Old tools write too, so an append that was decided without
 * their change is refused as if the epoch had ended. And a large append that fails may stay in
 * part; the next controller makes it whole.
 */
public final class ZooKeeperStore implements SharedStore {
  private static final Logger log = LoggerFactory.getLogger(ZooKeeperStore.class);
  private static final int NO_LEADER = -1;

  /** A ZooKeeper that is away ends the session by itself when it is back. */
  private static final long MAX_CLOSE_MS = 1_000;

  private final Shard home;
  private final Transport transport;
  private final String clusterId;
  private final int nodeId;
  private final Presence presence;
  private final SessionThread thread;
  private final CompletableFuture<Void> opened = new CompletableFuture<>();
  private final List<Runnable> leaderActions = new ArrayList<>();
  private @Nullable Listener listener;
  private @Nullable Feed feed;
  private @Nullable FeedReader reader;
  private long offset = -1;
  private volatile boolean isClosed;
  private volatile int controllerId = NO_LEADER;

  /**
   * @param transport to the other brokers
   */
  public ZooKeeperStore(Shard home, Transport transport, Candidate self) {
    this.home = home;
    this.transport = transport;
    this.clusterId = self.clusterId();
    this.nodeId = self.id();
    this.presence = new Presence(self);
    this.thread =
        new SessionThread(self, presence, new Roles(), failure -> atHome(() -> onFailure(failure)));
  }

  /** Completes when this broker leads, or knows all that the leader knows. */
  @Override
  public CompletionStage<Void> open(Listener newListener) {
    listener = newListener;
    thread.reviewSoon();
    return opened;
  }

  /** Shows the broker to tools and other brokers; completes when they can see it. */
  public CompletionStage<Void> announce(BrokerRegistration registration) {
    CompletableFuture<Void> shown = new CompletableFuture<>();
    thread.run(
        _ -> {
          Stages.runAfter(
              presence.announce(registration), () -> atHome(() -> shown.complete(null)));
          thread.reviewSoon();
        });
    return shown;
  }

  @Override
  public CompletionStage<Long> append(int epoch, List<Message> records) {
    CompletableFuture<Long> written = new CompletableFuture<>();
    long decidedAt = offset;
    thread.run(
        participant -> {
          try {
            participant.append(decidedAt, records);
            atHome(() -> written.complete(decidedAt + records.size()));
          } catch (RuntimeException e) {
            atHome(() -> written.completeExceptionally(e));
            thread.reviewSoon();
          }
        });
    return written;
  }

  @Override
  public long bytesSinceSnapshot() {
    return feed == null ? 0 : feed.bytesSinceImage();
  }

  @Override
  public CompletionStage<Void> writeSnapshot(ClusterImage image) {
    if (feed != null) {
      feed.beginAt(image);
    }
    return CompletableFuture.completedStage(null);
  }

  @Override
  public Optional<InetSocketAddress> leader() {
    return followed().map(Leader::address);
  }

  @Override
  public int leaderId() {
    return controllerId;
  }

  /** The id of the active controller, -1 where none is known. Any thread. */
  public int controllerId() {
    return controllerId;
  }

  /** How long ZooKeeper has left a probe unanswered; sends one if none is open. Any thread. */
  public long probeSilenceMs() {
    return thread.probeSilenceMs(home.clock().monotonicNs());
  }

  private Optional<Leader> followed() {
    return Optional.ofNullable(reader).map(FeedReader::leader);
  }

  @Override
  public void onOtherLeader(Runnable action) {
    leaderActions.add(action);
  }

  @Override
  public CompletionStage<Message> answer(ApiKey api, Message request, short version) {
    return feed == null
        ? CompletableFuture.completedStage(Feed.refusal(request))
        : feed.answer(request);
  }

  @Override
  public CompletionStage<Void> close() {
    isClosed = true;
    endRole();
    CompletableFuture<Void> closed = new CompletableFuture<>();
    home.timers().schedule(MAX_CLOSE_MS, () -> closed.complete(null));
    thread.close(() -> home.execute(() -> closed.complete(null)));
    return closed;
  }

  private void endRole() {
    if (feed != null) {
      feed.close();
      feed = null;
    }
    if (reader != null) {
      reader.close();
      reader = null;
    }
  }

  private void lead(ClusterImage image) {
    endRole();
    feed = new Feed(home, image);
    List<Message> records = new ArrayList<>();
    image.forEachRecord(records::add);
    load(image.offset(), records);
    tellOfLeader(nodeId);
    opened.complete(null);
  }

  private void follow(Optional<Leader> leader) {
    if (feed != null || !leader.equals(followed())) {
      endRole();
      reader =
          leader
              .map(it -> FeedReader.start(home, transport, clusterId, nodeId, it, new Fed()))
              .orElse(null);
      tellOfLeader(NO_LEADER);
    }
  }

  private void tellOfLeader(int id) {
    controllerId = followed().map(Leader::id).orElse(id);
    Objects.requireNonNull(listener).onLeaderChanged(id, EpochOffsets.epochOf(offset));
    leaderActions.forEach(Runnable::run);
  }

  private void load(long lastOffset, List<Message> records) {
    offset = lastOffset;
    Objects.requireNonNull(listener).onSnapshot(lastOffset, records);
  }

  private void replay(long baseOffset, List<Message> records) {
    offset = baseOffset + records.size() - 1;
    if (feed != null) {
      feed.add(baseOffset, records);
    }
    Objects.requireNonNull(listener).onCommitted(baseOffset, records);
  }

  private void onFailure(RuntimeException failure) {
    if (opened.completeExceptionally(failure)) {
      return;
    }
    if (failure instanceof MetadataStoreException) {
      log.error("{}", failure.getMessage());
    } else {
      Defects.report("ZooKeeper session", failure);
    }
  }

  private void atHome(Runnable task) {
    if (!isClosed) {
      home.execute(
          () -> {
            if (!isClosed) {
              task.run();
            }
          });
    }
  }

  /** Brings what ZooKeeper's thread tells to the home shard. */
  private final class Roles implements Participant.Sink {
    @Override
    public void onElected(ClusterImage image) {
      atHome(() -> lead(image));
    }

    @Override
    public void onWritten(long baseOffset, List<Message> records) {
      atHome(() -> replay(baseOffset, records));
    }

    @Override
    public void onFollowing(Optional<Leader> leader) {
      atHome(() -> follow(leader));
    }
  }

  private final class Fed implements FeedReader.Sink {
    @Override
    public long offset() {
      return offset;
    }

    @Override
    public void onImage(long lastOffset, List<Message> records) {
      load(lastOffset, records);
    }

    @Override
    public void onBatch(long baseOffset, List<Message> records) {
      replay(baseOffset, records);
    }

    @Override
    public void onCaughtUp() {
      opened.complete(null);
    }

    @Override
    public void onDead(Leader leader) {
      thread.run(
          participant -> {
            participant.onDead(leader);
            thread.reviewSoon();
          });
    }
  }
}
