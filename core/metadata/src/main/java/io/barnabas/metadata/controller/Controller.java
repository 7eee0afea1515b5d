package io.barnabas.metadata.controller;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.controller.node.QuorumFeatures;
import io.barnabas.metadata.election.BrokerReports;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.ImageDifference;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataReplayException;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.image.SchemaIdGaps;
import io.barnabas.metadata.image.UncleanElections;
import io.barnabas.metadata.mirror.TopicTransitions;
import io.barnabas.metadata.policy.ChangePolicy;
import io.barnabas.metadata.policy.PolicyReview;
import io.barnabas.metadata.store.MetadataStore;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.metadata.AbortTransactionRecord;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the state machine: commits in groups what commands come to, and replays what was
 * committed, whoever led then. To be used on one shard.
 *
 * <p>One group is on its way to the store at a time. Commands that arrive meanwhile wait, and make
 * the next group: each is decided on the committed image and the records of those before it in the
 * group, so that it sees them, but no image that may still be lost is ever shown to anybody.
 */
public final class Controller implements ControllerLink {
  private static final Logger LOG = LoggerFactory.getLogger(Controller.class);

  private static final int NOT_LEADING = -1;

  private final Shard shard;
  private final MetadataStore store;
  private final CommandHandler handler;
  private final Optional<ChangePolicy> policy;
  private final int nodeId;
  private final long snapshotBytes;
  private RecordTransactions transactions = new RecordTransactions();
  private final List<ImageListener> listeners = new ArrayList<>();
  private final List<Consumer<Boolean>> leadershipListeners = new ArrayList<>();
  private List<Waiting<?>> waiting = new ArrayList<>();
  private List<Message> bootstrap = List.of();
  private ClusterImage image;
  private ControllerObserver observer = ControllerObserver.NONE;
  private int epoch = NOT_LEADING;
  private boolean opened;
  private boolean committing;

  /** Why no more records are replayed: the image would lack those that were refused. */
  private @Nullable MetadataStoreException unreadable;

  /** No change overtakes one that waits for the policy. Heartbeats and elections do. */
  private CompletionStage<?> lastChange = CompletableFuture.completedStage(true);

  /**
   * @param shard where it is used
   * @param store not opened yet
   * @param broker this process's configs: defaults of topics, and what may be done
   */
  public Controller(Shard shard, MetadataStore store, BrokerConfig broker, String clusterId) {
    this(shard, store, broker, clusterId, Optional.empty());
  }

  /** A controller whose new topics and config changes a policy may refuse. */
  public Controller(
      Shard shard,
      MetadataStore store,
      BrokerConfig broker,
      String clusterId,
      Optional<ChangePolicy> policy) {
    this.policy = policy;
    this.shard = shard;
    this.store = store;
    this.handler =
        new CommandHandler(
            broker,
            shard.randomness(),
            shard.clock(),
            shard.budget(),
            shard.stateMemory(),
            store::isVoter,
            new BrokerReports(shard.clock()));
    this.nodeId = broker.nodeId();
    this.snapshotBytes = broker.storage().metadataSnapshotBytes();
    this.image = ClusterImage.empty(clusterId);
  }

  /**
   * Loads what was committed, and finalizes the features of a new cluster. Completes with the
   * image, or fails with {@link MetadataStoreException}.
   */
  @Override
  public CompletionStage<ClusterImage> open() {
    return store
        .open(new StoreListener())
        .thenAccept(_ -> requireKnownFeatures())
        .thenCompose(_ -> beginLeading().exceptionallyCompose(recovery(this::unlessDeposed)))
        .thenApply(_ -> image);
  }

  /** A node that loses the lead while it starts goes on as a follower. */
  private CompletionStage<Long> unlessDeposed(Throwable failure) {
    return failure instanceof NotLeaderException
        ? CompletableFuture.completedStage(image.offset())
        : CompletableFuture.failedStage(failure);
  }

  private void requireKnownFeatures() {
    if (unreadable != null) {
      throw unreadable;
    }
    short metadataLevel = KnownFeature.METADATA_VERSION.levelIn(image);
    if (metadataLevel > 0 && !MetadataVersion.OLDEST.isReachedBy(image)) {
      throw new MetadataStoreException(
          "The cluster has metadata.version=%d, and this node needs %s or later: raise it with Kafka's kafka-features.sh upgrade first"
              .formatted(metadataLevel, MetadataVersion.OLDEST));
    }
    image
        .features()
        .forEach(
            (name, level) ->
                KnownFeature.obstacle(name, level)
                    .ifPresent(
                        obstacle -> {
                          throw new MetadataStoreException(
                              "The metadata were written by a newer version: %s. Start that version"
                                  .formatted(obstacle));
                        }));
  }

  /** Decides nothing before what a new leader has to commit is committed. */
  private CompletionStage<Long> beginLeading() {
    opened = true;
    committing = true;
    return takeOver().whenComplete((_, failure) -> onCommitted(List.of(), failure));
  }

  /** What a leader commits before anything else. */
  private CompletionStage<Long> takeOver() {
    List<Message> records = new ArrayList<>();
    if (transactions.isOpen()) {
      records.add(new AbortTransactionRecord().reason("Its controller is gone."));
    }
    if (KnownFeature.METADATA_VERSION.levelIn(image) == 0) {
      // Later on only the operator changes levels: other nodes may be of an earlier release.
      records.addAll(
          bootstrap.isEmpty() ? KnownFeature.recordsAt(MetadataVersion.NEWEST) : bootstrap);
    }
    records.addAll(TopicTransitions.completeCuts(image));
    return epoch == NOT_LEADING || records.isEmpty()
        ? CompletableFuture.completedFuture(image.offset())
        : store.append(epoch, records);
  }

  /**
   * Begins new leader epochs for what only this node has, because it starts after a crash. To be
   * called before anything is submitted.
   */
  public CompletionStage<Long> beginEpochs() {
    List<Message> records = NewEpochs.of(image, nodeId);
    return epoch == NOT_LEADING || records.isEmpty()
        ? CompletableFuture.completedFuture(image.offset())
        : store.append(epoch, records);
  }

  /** What has been committed, as far as this node knows. */
  @Override
  public ClusterImage image() {
    return image;
  }

  /** What elections go by, beside the image. */
  public BrokerReports reports() {
    return handler.reports();
  }

  /** Tells of every image from now on. */
  @Override
  public void addListener(ImageListener listener) {
    listeners.add(listener);
  }

  /** Tells whether this controller leads, each time that changes. */
  public void addLeadershipListener(Consumer<Boolean> listener) {
    leadershipListeners.add(listener);
  }

  /** Replaces the observer. */
  public void observe(ControllerObserver newObserver) {
    observer = newObserver;
  }

  /** Whether this is the active controller, and knows all that is committed. */
  public boolean isLeading() {
    return opened && epoch != NOT_LEADING;
  }

  /** Whether a command that is submitted now is decided on {@link #image} as it is. */
  public boolean isIdle() {
    return !committing && waiting.isEmpty();
  }

  /** The epoch under which this controller leads, -1 where it does not. */
  public int epoch() {
    return epoch;
  }

  /**
   * Decides a command and answers when its records are committed and the image has them. Errors
   * that are the client's are in the response. The stage fails with {@link NotLeaderException}
   * where another node leads, and with {@link MetadataStoreException} where the store fails.
   */
  @Override
  @SuppressWarnings("unchecked") // the response is that of the command
  public <R> CompletionStage<R> submit(Command<R> command) {
    if (policy.isPresent() && changesTopicsOrConfigs(command)) {
      long sinceNs = shard.clock().monotonicNs();
      CompletionStage<R> response =
          lastChange
              .handle(
                  outcome(
                      (_, _) -> new PolicyReview(policy, shard.clock().monotonicNs() - sinceNs)))
              .thenCompose(review -> enqueue(command, review));
      lastChange = response;
      return response;
    }
    CompletionStage<?> response =
        switch (command) {
          case Command.UpdateFeatures update ->
              new QuorumFeatures(store, it -> submitUnreviewed(new Command.UpdateFeatures(it)))
                  .update(update.request());
          case Command.ElectLeaders election -> HandOvers.elect(shard, this, election);
          default -> submitUnreviewed(command);
        };
    return (CompletionStage<R>) response;
  }

  private static boolean changesTopicsOrConfigs(Command<?> command) {
    return switch (command) {
      case Command.CreateTopics _,
          Command.DeleteTopics _,
          Command.CreatePartitions _,
          Command.AlterConfigs _,
          Command.IncrementalAlterConfigs _ ->
          true;
      default -> false;
    };
  }

  /** Submits past the policy, which is there to judge clients and not the controller's upkeep. */
  public <R> CompletionStage<R> submitUnreviewed(Command<R> command) {
    return enqueue(command, new PolicyReview(Optional.empty(), 0));
  }

  private <R> CompletionStage<R> enqueue(Command<R> command, PolicyReview review) {
    Waiting<R> asked = new Waiting<>(command, shard.clock().monotonicNs(), review);
    queue(asked);
    return asked.response;
  }

  private void queue(Waiting<?> asked) {
    waiting.add(asked);
    if (!committing && waiting.size() == 1) {
      shard.execute(this::commitWaiting);
    }
  }

  private void commitWaiting() {
    if (committing || waiting.isEmpty()) {
      return;
    }
    List<Waiting<?>> group = waiting;
    waiting = new ArrayList<>();
    if (!isLeading()) {
      group.forEach(asked -> asked.fail(new NotLeaderException(NOT_LEADING, NOT_LEADING)));
      return;
    }
    List<Message> records = decide(group);
    List<Waiting<?>> unreviewed = group.stream().filter(it -> it.review.isOpen()).toList();
    group.removeIf(it -> it.review.isOpen());
    unreviewed.forEach(it -> it.review.settle(shard, () -> queue(it)));
    if (records.isEmpty()) {
      group.forEach(it -> it.complete(image.offset()));
      return;
    }
    committing = true;
    Stages.whenDone(store.append(epoch, records), (offset, failure) -> onCommitted(group, failure));
  }

  /** Decides one after the other, each on what the ones before it will have done. */
  private List<Message> decide(List<Waiting<?>> group) {
    ClusterImage seen = image;
    List<Message> records = new ArrayList<>();
    for (Waiting<?> asked : group) {
      long startNs = shard.clock().monotonicNs();
      List<Message> own =
          SchemaIdGaps.addTo(
              UncleanElections.addTo(asked.decide(handler, seen, startNs), seen),
              seen,
              shard.clock().wallMs());
      observer.onDecided(startNs - asked.queuedNs, shard.clock().monotonicNs() - startNs);
      noteIfError(asked.fault);
      if (!own.isEmpty()) {
        ImageDelta delta = new ImageDelta(seen);
        own.forEach(delta::replay);
        seen = delta.apply();
        records.addAll(own);
      }
    }
    return List.copyOf(records);
  }

  private void noteIfError(@Nullable Throwable failure) {
    Throwable cause = failure == null ? null : Defects.check(failure);
    if (cause != null
        && !(cause instanceof NotLeaderException || cause instanceof RefusedException)) {
      observer.onMetadataError();
    }
  }

  private void onCommitted(List<Waiting<?>> group, @Nullable Throwable failure) {
    noteIfError(failure);
    committing = false;
    if (failure == null) {
      group.forEach(it -> it.complete(image.offset()));
    } else {
      group.forEach(asked -> asked.fail(failure));
    }
    if (!waiting.isEmpty()) {
      shard.execute(this::commitWaiting);
    }
  }

  /** Whoever has a copy of the log keeps it short. */
  private void snapshotWhenDue() {
    if (!opened || transactions.isOpen() || store.bytesSinceSnapshot() < snapshotBytes) {
      return;
    }
    Stages.onFailure(
        store.writeSnapshot(image),
        it -> LOG.warn("Writing a metadata snapshot failed: {}", it.getMessage()));
  }

  private void publish(ImageDelta delta, long lastOffset) {
    ClusterImage before = image;
    image = delta.applyUpTo(lastOffset);
    // A listener that fails must not keep the change from the others.
    Defects.guardEach(listeners, it -> it.onImage(before, image, delta));
  }

  /** Takes no more commands; completes when those under way are answered and the store is shut. */
  @Override
  public CompletionStage<Void> close() {
    epoch = NOT_LEADING;
    return store.close();
  }

  /** Replays what the store says was committed: the one place where the image changes. */
  private final class StoreListener implements MetadataStore.Listener {
    @Override
    public void onSnapshot(long lastOffset, List<Message> records) {
      ImageDelta whole = new ImageDelta(ClusterImage.empty(image.clusterId()));
      if (replay(records, whole)) {
        transactions = new RecordTransactions();
        publish(ImageDifference.between(image, whole.applyUpTo(lastOffset)), lastOffset);
      }
    }

    private void stopReplay(MetadataStoreException why) {
      unreadable = why;
      if (opened) {
        LOG.error("This node gets no more metadata updates. {}", why.getMessage());
        onLeaderChanged(NOT_LEADING, epoch);
      }
    }

    private boolean replay(List<Message> records, ImageDelta delta) {
      if (unreadable == null) {
        try {
          records.forEach(delta::replay);
        } catch (MetadataStoreException e) {
          stopReplay(e);
        } catch (MetadataReplayException e) {
          stopReplay(
              new MetadataStoreException(
                  "The metadata log contradicts itself: " + e.getMessage(), e));
          throw e; // a defect of the controller that wrote it
        }
      }
      return unreadable == null;
    }

    @Override
    public void onBootstrap(List<Message> records) {
      bootstrap = records;
    }

    @Override
    public void onCommitted(long baseOffset, List<Message> records) {
      ImageDelta delta = new ImageDelta(image);
      if (replay(transactions.replayable(records), delta)) {
        publish(delta, baseOffset + records.size() - 1);
        snapshotWhenDue();
      }
    }

    @Override
    public void onLeaderChanged(int leaderId, int newEpoch) {
      if (leaderId >= 0) {
        observer.onActiveController(newEpoch);
      }
      boolean wasLeading = epoch != NOT_LEADING;
      epoch = leaderId == nodeId && unreadable == null ? newEpoch : NOT_LEADING;
      boolean isLeading = epoch != NOT_LEADING;
      if (opened && isLeading) {
        Stages.watch(beginLeading());
      }
      if (isLeading != wasLeading) {
        leadershipListeners.forEach(listener -> listener.accept(isLeading));
      }
    }
  }

  /** A command and the answer that is waited for. */
  private static final class Waiting<R> {
    private final Command<R> command;
    private final long queuedNs;
    private final PolicyReview review;
    private final CompletableFuture<R> response = new CompletableFuture<>();
    private @Nullable R decided;
    private @Nullable RuntimeException fault;

    Waiting(Command<R> command, long queuedNs, PolicyReview review) {
      this.review = review;
      this.queuedNs = queuedNs;
      this.command = command;
    }

    /** A fault of the controller's own ends this command only. */
    List<Message> decide(CommandHandler handler, ClusterImage seen, long nowNs) {
      fault = null;
      try {
        CommandTimeout.check(command, nowNs - queuedNs);
        ControllerResult<R> result = handler.decide(seen, command, review);
        decided = result.response();
        return review.isOpen() ? List.of() : result.records();
      } catch (RuntimeException e) {
        fault = e;
        return List.of();
      }
    }

    void complete(long offset) {
      if (decided instanceof IncrementalAlterConfigsResponse configs) {
        MirrorWire.noteOffset(configs, offset);
      }
      if (fault != null) {
        response.completeExceptionally(fault);
      } else {
        response.complete(decided);
      }
    }

    void fail(Throwable failure) {
      response.completeExceptionally(Stages.causeOf(failure));
    }
  }
}
