package io.barnabas.quorum;

import io.barnabas.config.Listener;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.metadata.store.SharedStore;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import java.net.InetSocketAddress;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log that the controllers of a quorum agree on, by Kafka's own Raft library. Every node has a
 * copy on its disk: controllers vote, and brokers that are none follow. To be used on the home
 * shard.
 *
 * <p>A node whose disk fails takes no part until it can open its log again. The library then begins
 * anew, as after a restart, and the listener hears only what is news to it.
 */
public final class QuorumStore implements SharedStore {
  private static final Logger log = LoggerFactory.getLogger(QuorumStore.class);

  private static final int NO_LEADER = -1;
  private static final long REOPEN_MS = 1_000;
  private static final long STUCK_MS = 50;
  private static final long DEAF_MS = 1_000;

  private final Shard home;
  private final Tasks tasks;
  private final QuorumMember member;
  private final Transport transport;
  private final QuorumSurvey survey;
  private final ClockCheck clocks;
  private final RaftStatus status;
  private final OwedAnswers owed = new OwedAnswers();
  private final CompletableFuture<Void> opened = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private RaftThread thread;
  private volatile RaftNode node;
  private Runnable onOtherLeader = () -> {};
  private @Nullable Listener listener;
  private @Nullable InetSocketAddress leader;

  private volatile int leaderId = NO_LEADER;
  private int epoch;
  private int lastEpoch;
  private long bytesSinceSnapshot;

  /** Behind the last record that the listener has heard of. */
  private long nextOffset;

  /** From a failure until the log is opened again. */
  private boolean hasFailed;

  /** From a failure until the node has caught up. */
  private boolean isBehind;

  /** Until the library has resigned, which it can't while it waits for its disk. */
  private boolean isResigning;

  /** A store that takes part from {@link #open} on. */
  public QuorumStore(Shard home, Transport transport, QuorumMember member) {
    this.home = home;
    this.tasks = new Tasks(home);
    this.member = member;
    this.transport = transport;
    this.survey = new QuorumSurvey(home, transport, member);
    this.status = new RaftStatus(home.clock());
    this.clocks = new ClockCheck(home.clock());
    prepareLibrary();
  }

  private void prepareLibrary() {
    MonotonicTime time = new MonotonicTime(home.clock());
    Inbox inbox = new Inbox();
    Expirations expirations = new Expirations(time);
    this.thread = new RaftThread(home, inbox, expirations, this::onFailure);
    this.node =
        new RaftNode(
            member,
            new Peers(home, transport, thread, member, new PeerSigns()),
            inbox,
            expirations,
            time,
            home.randomness().nextInt(Integer.MAX_VALUE),
            new Committed());
  }

  /** Completes when a leader is known and all that it has committed is loaded. */
  @Override
  public CompletionStage<Void> open(Listener newListener) {
    return survey
        .requireOneQuorum()
        .thenCompose(
            _ -> {
              listener = newListener;
              startLibrary();
              survey.repeat(this::leader);
              return opened.thenRun(clocks::begin);
            });
  }

  private void startLibrary() {
    boolean isReopening = opened.isDone();
    thread.run(
        volume -> {
          thread.startPolling(node);
          // A new log in the mount point of a disk that is gone would forget all votes and records.
          if (isReopening && !volume.exists(member.folder()) && !volume.exists(ownerFile())) {
            throw new NoSuchFileException(member.folder().toString());
          }

          node.open(volume, status);
        });
  }

  /** A stage that fails if the library ends before it has answered. */
  private <T> CompletableFuture<T> expected() {
    CompletableFuture<T> stage = owed.add();
    if (hasFailed || isResigning || closed.isDone()) {
      stage.completeExceptionally(new NotLeaderException(epoch, epoch));
    }
    return stage;
  }

  @Override
  public CompletionStage<Long> append(int leaderEpoch, List<Message> records) {
    CompletableFuture<Long> stage = expected();
    thread.run(
        _ -> {
          try {
            long lastOffset = node.append(leaderEpoch, records);
            home.execute(() -> owed.onAppended(lastOffset, stage));
          } catch (RuntimeException e) {
            home.execute(() -> stage.completeExceptionally(refusal(leaderEpoch, e)));
          }
        });
    return stage;
  }

  private Throwable refusal(int leaderEpoch, RuntimeException cause) {
    return RaftNode.isNotLeader(cause) ? new NotLeaderException(leaderEpoch, epoch) : cause;
  }

  @Override
  public long bytesSinceSnapshot() {
    return bytesSinceSnapshot;
  }

  @Override
  public CompletionStage<Void> writeSnapshot(ClusterImage image) {
    CompletableFuture<Void> stage = expected();
    int snapshotEpoch = lastEpoch;
    bytesSinceSnapshot = 0;
    thread.run(
        _ -> {
          node.writeSnapshot(image, snapshotEpoch);
          home.execute(() -> stage.complete(null));
        });
    return stage;
  }

  @Override
  public CompletionStage<Message> answer(ApiKey api, Message request, short version) {
    CompletableFuture<Message> answer = expected();
    thread.run(
        _ -> {
          CompletionStage<Message> handled =
              node.handle(request, version)
                  .thenApply(it -> KafkaMessages.response(api, it, version));
          Stages.whenDone(handled, (_, _) -> home.execute(() -> Stages.forward(handled, answer)));
        });
    return answer;
  }

  /** Any thread. */
  @Override
  public short kraftVersion() {
    return node.kraftVersion();
  }

  @Override
  public boolean isVoter(int nodeId) {
    return node.isVoter(nodeId);
  }

  @Override
  public CompletionStage<Void> upgradeKraftVersion(boolean validateOnly) {
    CompletableFuture<Void> stage = expected();
    int leaderEpoch = epoch;
    thread.run(
        _ -> {
          try {
            node.upgradeKraftVersion(leaderEpoch, validateOnly);
            home.execute(() -> stage.complete(null));
          } catch (RuntimeException e) {
            home.execute(() -> stage.completeExceptionally(refusal(leaderEpoch, e)));
          }
        });
    return stage;
  }

  /** The name of the listener by which controllers are reached. */
  public String listenerName() {
    return member.settings().listener();
  }

  public RaftStatus status() {
    return status;
  }

  /** The id of the active controller, -1 where none is known. Any thread. */
  @Override
  public int leaderId() {
    return leaderId;
  }

  @Override
  public Optional<InetSocketAddress> leader() {
    return Optional.ofNullable(leader);
  }

  @Override
  public void onOtherLeader(Runnable told) {
    onOtherLeader = told;
  }

  @Override
  public void resign() {
    if (leaderId != member.nodeId() || hasFailed || node.isOnlyVoter()) {
      return;
    }
    log.warn("Node {} resigns as the active controller, because its disk has stalled", leaderId);
    int led = epoch;
    isResigning = true;
    thread.run(
        _ -> {
          node.resign(led);
          home.execute(() -> isResigning = false);
        });
    lead(new LeaderAndEpoch(OptionalInt.empty(), led), Optional.empty());
    owed.failAll(new NotLeaderException(epoch, epoch));
  }

  @Override
  public void lookForLeader() {
    if (missesElections()) {
      survey.findLeader(
          found -> {
            if (missesElections() && found.epoch() >= epoch && leaderId != member.nodeId()) {
              leaderId = found.leaderId();
              leader = found.leader();
              onOtherLeader.run();
            }
          });
    }
  }

  @Override
  public boolean isDeaf() {
    return opened.isDone() && (isBehind || thread.stuckMs() >= DEAF_MS);
  }

  private boolean missesElections() {
    return opened.isDone() && (hasFailed || thread.stuckMs() > STUCK_MS);
  }

  /** Hands leadership over, if this node has it, and ends. */
  @Override
  public CompletionStage<Void> close() {
    tasks.close();
    if (listener == null || hasFailed) {
      end();
      return closed;
    }
    thread.run(
        _ ->
            Stages.whenDone(
                node.shutDown(), (_, _) -> home.execute(() -> thread.run(_ -> finish()))));
    return closed;
  }

  private void finish() {
    node.close();
    home.execute(this::end);
  }

  private void end() {
    survey.close();
    endLibrary();
    closed.complete(null);
  }

  private void endLibrary() {
    thread.close();
    node.peers().disconnect();
    owed.failAll(new NotLeaderException(epoch, epoch));
  }

  private final class PeerSigns implements Peers.Signs {
    @Override
    public void onLeaderResponded() {
      status.onLeaderResponded();
    }

    @Override
    public boolean isRival(InetSocketAddress other) {
      return survey.isRival(other);
    }

    @Override
    public void onForeign(InetSocketAddress other) {
      survey.onForeign(other, ownerFile(), opened);
    }

    /** Another leader is elected at once, and not after the time-out for machines that vanish. */
    @Override
    public void onGone(InetSocketAddress other) {
      if (other.equals(leader)) {
        thread.run(_ -> node.giveUpLeader());
      }
    }
  }

  private Path ownerFile() {
    return member.folder().resolveSibling("meta.properties");
  }

  private void onFailure(Throwable failure) {
    hasFailed = true;
    isResigning = false;
    status.onFailure();
    if (!isBehind || leaderId == member.nodeId()) {
      leaderId = NO_LEADER;
      leader = null;
    }
    onOtherLeader.run();
    Objects.requireNonNull(listener).onLeaderChanged(NO_LEADER, epoch);
    // A repair that breaks off begins anew.
    boolean isFinal = tasks.isClosed() || !node.wasRepairing();
    if ((isFinal && opened.completeExceptionally(told(failure))) || tasks.isClosed()) {
      end();
      return;
    }
    endLibrary();
    if (!isBehind) {
      isBehind = true;
      log.error(
          "{}; this node gets no metadata updates until that is fixed", told(failure).getMessage());
    }
    log.debug("The Raft library has ended", failure);
    tasks.timer("metadata log reopening", this::reopen).runIn(REOPEN_MS);
  }

  private MetadataStoreException told(Throwable failure) {
    return failure instanceof MetadataStoreException known
        ? known
        : new MetadataStoreException(
            "The metadata log in %s can't be used: %s".formatted(member.folder(), failure),
            failure);
  }

  private void reopen() {
    hasFailed = false;
    owed.failAppends(new NotLeaderException(epoch, epoch));
    prepareLibrary();
    startLibrary();
  }

  /** Brings what the library tells from its thread to the home shard. */
  private final class Committed implements RaftNode.Sink {
    @Override
    public void onSnapshot(long endOffset, int snapshotEpoch, List<Message> records) {
      home.execute(
          () -> {
            if (nextOffset > 0 && endOffset <= nextOffset) {
              return;
            }
            nextOffset = endOffset;
            lastEpoch = snapshotEpoch;
            bytesSinceSnapshot = 0;
            Objects.requireNonNull(listener).onSnapshot(endOffset - 1, records);
          });
    }

    @Override
    public void onBootstrap(List<Message> records) {
      home.execute(() -> Objects.requireNonNull(listener).onBootstrap(records));
    }

    @Override
    public void onBatch(Batch<Message> batch) {
      home.execute(
          () -> {
            if (batch.lastOffset() < nextOffset) {
              return;
            }
            nextOffset = batch.lastOffset() + 1;
            lastEpoch = batch.epoch();
            clocks.onRecord(batch.appendTimestamp());
            bytesSinceSnapshot += batch.sizeInBytes();
            Objects.requireNonNull(listener).onCommitted(batch.baseOffset(), batch.records());
            owed.onCommitted(batch.lastOffset());
          });
    }

    @Override
    public void onLeader(LeaderAndEpoch newLeader) {
      Optional<InetSocketAddress> address = node.leaderAddress();
      home.execute(() -> lead(newLeader, address));
    }

    @Override
    public void onLeaderAddress(LeaderAndEpoch known, InetSocketAddress address) {
      home.execute(
          () -> {
            if (!hasFailed && leaderId != member.nodeId() && known.isLeader(leaderId)) {
              leader = address;
              onOtherLeader.run();
            }
          });
    }

    @Override
    public void onCaughtUp() {
      home.execute(
          () -> {
            if (isBehind) {
              isBehind = false;
              log.info("The metadata log in {} can be used again", member.folder());
            }
            opened.complete(null);
          });
    }
  }

  private void lead(LeaderAndEpoch newLeader, Optional<InetSocketAddress> address) {
    if (hasFailed) {
      return;
    }
    leaderId = newLeader.leaderId().orElse(NO_LEADER);
    if (newLeader.epoch() != epoch) {
      owed.failAppends(new NotLeaderException(epoch, newLeader.epoch()));
    }
    epoch = newLeader.epoch();
    if (leaderId != NO_LEADER) {
      log.info("Node {} is the active controller in epoch {}", leaderId, epoch);
    }
    leader = leaderId == member.nodeId() ? null : address.orElse(null);
    onOtherLeader.run();
    Objects.requireNonNull(listener).onLeaderChanged(leaderId, epoch);
  }
}
