package io.barnabas.simulator.cluster;

import io.barnabas.broker.Broker;
import io.barnabas.broker.security.Network;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedShard;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.NodeVolumes;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a controller, a broker or both on a machine of its own, from time to time. */
final class ClusterNode {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);

  static final Path ROOT = Path.of("/data");
  static final Path SECOND_DIRECTORY = Path.of("/data/.second");
  static final List<Path> DIRECTORIES = List.of(ROOT, SECOND_DIRECTORY, Path.of("/data/.third"));

  /** As whoever starts processes again does it. */
  private static final long RESTART_NS = 50_000_000;

  private final SimulatedWorld world;
  private final Watch watch;
  private final BrokerConfig config;
  private final boolean hasFixedShards;
  private final Consumer<ClusterImage> onImage;
  private final Supplier<SimulatedObjectStore> bucket;
  private final SeededRandomness chance;
  private final SimulatedVolume volume;
  private @Nullable Life life;
  private boolean hasMisleadingStamps;
  private boolean hasStartedAhead;
  private @Nullable Throwable lastFailure;
  private @Nullable ClusterImage imageAtEnd;
  private boolean isScrapped;
  private FaultPlan flaws = FaultPlan.NONE;
  private long pausedUntilNs;
  private long readyNs;

  /**
   * A machine that is still off.
   *
   * @param onImage told of all metadata that the node learns while it is ready
   */
  ClusterNode(
      SimulatedWorld world,
      Watch watch,
      Map<String, String> properties,
      Supplier<SimulatedObjectStore> bucket,
      Consumer<ClusterImage> onImage) {
    this.world = world;
    this.watch = watch;
    this.config = BrokerConfig.parse(properties, new HostDefaults(1, ROOT.toString()));
    this.hasFixedShards = properties.containsKey("num.worker.threads");
    this.onImage = onImage;
    this.bucket = bucket;
    this.chance = world.randomness().fork();
    this.volume = NodeVolumes.create(world, ROOT);
  }

  /** One run of the program. */
  private static final class Life {
    private final SimulatedProcess process;
    private @Nullable Broker broker;
    private @Nullable ClusterImage image;

    Life(SimulatedProcess process) {
      this.process = process;
    }
  }

  int id() {
    return config.nodeId();
  }

  /** Whether it is ready, and something is true of its metadata. */
  boolean knows(Predicate<ClusterImage> fact) {
    return isReady() && life != null && life.image != null && fact.test(life.image);
  }

  boolean wasDownWithin(long durationNs) {
    return !isReady() || world.nowNs() - readyNs < durationNs;
  }

  /** Its metadata now, if it has any. */
  Optional<ClusterImage> image() {
    return Optional.ofNullable(life).map(it -> it.image);
  }

  /** Its metadata when its process last ended. */
  Optional<ClusterImage> imageAtEnd() {
    return Optional.ofNullable(imageAtEnd);
  }

  BrokerConfig config() {
    return config;
  }

  SimulatedVolume volume() {
    return volume;
  }

  boolean isReady() {
    return life != null && life.broker != null;
  }

  /** Starts the program; does nothing while it runs. */
  void start() {
    if (life != null || isScrapped) {
      return;
    }
    int shards = hasFixedShards ? config.numWorkerThreads() : 1 + chance.nextInt(4);
    Life begun = new Life(world.start(volume, shards));
    life = begun;
    watch.when(
        Broker.start(
            config,
            begun.process.shards(),
            Network.plain(
                begun.process.transport(),
                it -> it.objectStore().map(_ -> bucket.get().connect(begun.process))),
            "127.0.0.1"),
        (broker, failure) -> {
          lastFailure = failure;
          LOG.info(failure == null ? "Started {}" : "Failed to start {}", this);
          // No simulated cluster loses all its metadata, and only a backup asks the store at a
          // start.
          if (failure != null && String.valueOf(failure.getMessage()).contains("bucket")) {
            throw new Violation("A healthy start is refused: " + this);
          }
          onStart(begun, broker);
        });
  }

  /** What keeps it from starting is a disk that fails, or a controller that nobody reaches. */
  private void onStart(Life begun, @Nullable Broker broker) {
    if (broker != null) {
      begun.broker = broker;
      readyNs = world.nowNs();
      broker.follow(
          image -> {
            begun.image = image;
            onImage.accept(image);
          });
    } else if (life == begun) {
      end(false);
      world.schedule(RESTART_NS, "restart", this::start);
    }
  }

  /** The machine loses its power, or the process is killed. */
  void end(boolean losesPower) {
    Life ended = life;
    if (ended != null) {
      life = null;
      imageAtEnd = ended.image == null ? imageAtEnd : ended.image;
      if (losesPower) {
        ended.process.crash();
      } else {
        ended.process.kill();
      }
    } else if (losesPower) {
      volume.crash();
    }
  }

  /** Ends it for good. */
  void scrap() {
    end(true);
    isScrapped = true;
  }

  /** Stops it in order and starts it again; does nothing unless it is ready. */
  void restartInOrder() {
    restartInOrder(() -> {});
  }

  /** The same, with something that happens while it is stopped. */
  void restartInOrder(Runnable meanwhile) {
    Life stopping = life;
    if (isReady()) {
      watch.when(
          stop(),
          (_, _) ->
              world.schedule(
                  0,
                  "restart",
                  () -> {
                    if (life == stopping) {
                      end(false);
                      meanwhile.run();
                      start();
                    }
                  }));
    }
  }

  /** Stops it in order; completes when its logs are closed. */
  CompletionStage<Void> stop() {
    Life stopping = Objects.requireNonNull(life);
    Broker broker = Objects.requireNonNull(stopping.broker);
    stopping.broker = null;
    return broker.stop();
  }

  void pause(long durationNs) {
    if (life != null) {
      life.process.pause(durationNs);
      pausedUntilNs = Math.max(pausedUntilNs, world.nowNs() + durationNs);
    }
  }

  boolean isPaused() {
    return world.nowNs() < pausedUntilNs;
  }

  void stallDisk(long durationNs) {
    if (life != null) {
      life.process.shards().forEach((SimulatedShard shard) -> shard.stallDisk(durationNs));
      life.process.stallSyncs(durationNs);
    }
  }

  /** What is always wrong with its disk. */
  void setFlaws(FaultPlan plan) {
    flaws = plan;
    volume.setFaults(plan);
  }

  void failNextJournalWrite() {
    volume.setFaults(
        operation -> {
          if (operation.kind() != FaultPlan.Kind.WRITE
              || !operation.path().toString().endsWith(".journal")) {
            return flaws.at(operation);
          }
          mendJournal();
          return chance.chance(500) ? FaultPlan.Fault.SHORT : FaultPlan.Fault.FAIL;
        });
  }

  void mendJournal() {
    volume.setFaults(flaws);
  }

  /**
   * Whether a time may come early on some broker, which can't know it. Another leader can't tell
   * that a stamp was behind.
   */
  boolean mayHasten(boolean isDelay) {
    return hasStartedAhead || (isDelay && hasMisleadingStamps);
  }

  void jumpClock(long byMs) {
    if (life != null) {
      life.process.jumpWallClock(byMs);
      hasMisleadingStamps |= byMs < 0;
      hasStartedAhead |= byMs > 0 && !isReady();
    }
  }

  /** There is room for so much more. */
  void fillDisk(long roomBytes) {

    volume.setCapacity(volume.usedBytes() + roomBytes);
  }

  void makeRoom() {
    volume.setCapacity(Long.MAX_VALUE);
  }

  @Override
  public String toString() {
    return "node " + id() + (lastFailure == null ? "" : " (" + lastFailure + ")");
  }
}
