package io.barnabas.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.Listener;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.store.MetadataStore;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.zookeeper.feed.Leader;
import io.barnabas.zookeeper.layout.EpochOffsets;
import io.barnabas.zookeeper.session.ZnodeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs a real controller on a real participant, in the test's thread. It learns of ZooKeeper only
 * when it is told to look.
 */
final class SteppedBroker implements MetadataStore, Participant.Sink {
  static final String CLUSTER = "castle";

  private final SimulatedWorld world;
  private final int id;
  private final Participant participant;
  private final Controller controller;
  private MemoryEnsemble.Client session;
  private Listener listener;

  SteppedBroker(MemoryEnsemble ensemble, int id, long seed) {
    this.id = id;
    this.world = new SimulatedWorld(seed + id);
    Candidate self = new Candidate(config(id), CLUSTER, "mark-" + id);
    this.session = ensemble.connect();
    Admission.found(session, CLUSTER);
    this.participant =
        new Participant(self, () -> session = ensemble.connect(), new Presence(self), this);
    this.controller =
        new Controller(
            world.start(world.newVolume(Path.of("/")), 1).shards().getFirst(),
            this,
            self.config(),
            CLUSTER);
    var _ = controller.open();
  }

  static BrokerConfig config(int id) {
    return BrokerConfig.parse(
        Map.of("broker.id", "" + id, "zookeeper.connect", "zoo:2181"),
        new HostDefaults(1, "/data"));
  }

  Controller controller() {
    return controller;
  }

  MemoryEnsemble.Client session() {
    return session;
  }

  /** Looks at ZooKeeper; returns whether that went through. */
  boolean review() {
    try {
      return participant.review(session.takeFired());
    } catch (ZnodeException e) {
      return false;
    }
  }

  /** Submits commands as one group; returns whether they were answered. */
  boolean submit(Command<?>... commands) {
    CompletableFuture<Void> all =
        CompletableFuture.allOf(
            Stream.of(commands)
                .map(it -> controller.submit(it).toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    assertThat(world.runUntil(all::isDone, TimeUnit.MINUTES.toNanos(1))).isTrue();
    if (all.isCompletedExceptionally() && all.exceptionNow() instanceof NotLeaderException) {
      return false;
    }
    all.join();
    return true;
  }

  /** Puts brokers 0 to 2 into service. */
  void admitBrokers() {
    for (int broker = 0; broker < 3; broker++) {
      submit(
          new Command.RegisterBroker(
              new BrokerRegistrationRequest().brokerId(broker).clusterId(CLUSTER)));
      submit(Wishes.heartbeat(controller.image(), broker, false));
    }
  }

  @Override
  public void onElected(ClusterImage image) {
    List<Message> records = new ArrayList<>();
    image.forEachRecord(records::add);
    listener.onSnapshot(image.offset(), records);
    listener.onLeaderChanged(id, EpochOffsets.epochOf(image.offset()));
  }

  @Override
  public void onWritten(long baseOffset, List<Message> records) {
    listener.onCommitted(baseOffset, records);
  }

  @Override
  public void onFollowing(Optional<Leader> leader) {
    listener.onLeaderChanged(-1, -1);
  }

  @Override
  public CompletionStage<Void> open(Listener newListener) {
    listener = newListener;
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Long> append(int epoch, List<Message> records) {
    return CompletableFuture.completedStage(controller.image().offset())
        .thenApply(
            decidedAt -> {
              participant.append(decidedAt, records);
              return decidedAt + records.size();
            });
  }

  @Override
  public long bytesSinceSnapshot() {
    return 0;
  }

  @Override
  public CompletionStage<Void> writeSnapshot(ClusterImage image) {
    throw new AssertionError("none is due");
  }

  @Override
  public CompletionStage<Void> close() {
    participant.close();
    return CompletableFuture.completedStage(null);
  }
}
