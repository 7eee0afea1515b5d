package io.barnabas.simulator.quorum;

import io.barnabas.broker.controller.QuorumHandler;
import io.barnabas.broker.handler.ApiVersionsHandler;
import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.broker.request.ApiTable;
import io.barnabas.broker.request.RequestDispatcher;
import io.barnabas.broker.request.ServedApi;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.acl.Operation;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.QuorumMember;
import io.barnabas.quorum.QuorumStore;
import io.barnabas.simulated.SimulatedNetwork;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.NodeVolumes;
import io.barnabas.simulator.Watch;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one member of the quorum on a machine of its own, from time to time. */
final class ControllerNode {
  private static final Path ROOT = Path.of("/data");
  private static final int FIRST_PORT = 9_000;

  private final SimulatedWorld world;
  private final MetadataHistory history;
  private final Watch watch;
  private final BrokerConfig config;
  private final SimulatedVolume volume;
  private @Nullable Life life;

  /**
   * @param voters the controllers are nodes 1 up to this one; nodes behind it follow only
   */
  ControllerNode(SimulatedWorld world, MetadataHistory history, Watch watch, int id, int voters) {
    this.world = world;
    this.history = history;
    this.watch = watch;
    this.config = config(id, voters);
    this.volume = NodeVolumes.create(world, ROOT);
  }

  private static BrokerConfig config(int id, int voters) {
    boolean isVoter = id <= voters;
    String named =
        IntStream.rangeClosed(1, voters)
            .mapToObj(voter -> voter + "@127.0.0.1:" + (FIRST_PORT + voter))
            .collect(Collectors.joining(","));
    return BrokerConfig.parse(
        Map.of(
            "node.id",
            Integer.toString(id),
            "process.roles",
            isVoter ? "broker,controller" : "broker",
            "controller.listener.names",
            "CONTROLLER",
            "controller.quorum.voters",
            named,
            "listeners",
            "PLAINTEXT://:9092" + (isVoter ? ",CONTROLLER://:" + (FIRST_PORT + id) : ""),
            // A few records are enough for one.
            "metadata.log.max.record.bytes.between.snapshots",
            "1000"),
        new HostDefaults(1, ROOT.toString()));
  }

  int id() {
    return config.nodeId();
  }

  SimulatedVolume volume() {
    return volume;
  }

  /** Starts it; does nothing while it runs. */
  void start() {
    if (life == null) {
      Life next = new Life(world.start(volume, 1));
      life = next;
      next.home.execute(() -> watch.guard(next::open));
    }
  }

  /** The machine loses its power, or the process is killed. */
  void end(boolean losesPower) {
    Life ended = life;
    if (ended != null) {
      life = null;
      if (losesPower) {
        ended.process.crash();
      } else {
        ended.process.kill();
      }
    }
  }

  void stallDisk(long durationNs) {
    if (life != null) {
      life.process.shards().forEach(shard -> shard.stallDisk(durationNs));
    }
  }

  void jumpClock(long byMs) {
    if (life != null) {
      life.process.jumpWallClock(byMs);
    }
  }

  /** The controller, where it is the active one. */
  Optional<Controller> active() {
    return Optional.ofNullable(life).map(it -> it.controller).filter(Controller::isLeading);
  }

  /** The shard of the controller; of a node that runs. */
  Shard home() {
    if (life == null) {
      throw new IllegalStateException("The node does not run");
    }
    return life.home;
  }

  /** What it knows; empty while it does not run. */
  Optional<ClusterImage> image() {
    return Optional.ofNullable(life).map(it -> it.controller.image());
  }

  /** One run of the process. */
  private final class Life {
    private final SimulatedProcess process;
    private final Shard home;
    private final QuorumStore store;
    private final Controller controller;

    Life(SimulatedProcess process) {
      this.process = process;
      this.home = process.shards().getFirst();
      this.store =
          new QuorumStore(
              home,
              process.transport(),
              new QuorumMember(
                  id(),
                  new Uuid(id(), id()),
                  "simulated",
                  ROOT.resolve("__cluster_metadata-0"),
                  SimulatedNetwork.address(FIRST_PORT + id()),
                  config.cluster().quorum()));
      this.controller = new Controller(home, store, config, "simulated");
    }

    void open() {
      controller.addListener((_, after, _) -> watch.guard(() -> history.onImage(id(), after)));
      controller.addLeadershipListener(
          isLeading -> {
            if (isLeading) {
              watch.guard(() -> history.onLeading(controller.epoch(), id()));
            }
          });
      ApiTable apis = apis();
      watch.when(
          process
              .transport()
              .listen(
                  SimulatedNetwork.address(FIRST_PORT + id()),
                  connection ->
                      new RequestDispatcher(
                          apis,
                          connection,
                          Principal.ANONYMOUS,
                          new ShardMetrics(connection.shard())))
              .thenCompose(_ -> controller.open()),
          (_, failure) -> {
            if (failure != null) {
              throw new IllegalStateException("The controller does not open", failure);
            }
          });
    }

    private ApiTable apis() {
      return new ApiTable(
          Stream.concat(
                  Stream.of(
                      ServedApi.of(
                          ApiKey.API_VERSIONS,
                          new ApiVersionsHandler(controller::image, Optional.empty()))),
                  Stream.of(
                          ApiKey.FETCH,
                          ApiKey.FETCH_SNAPSHOT,
                          ApiKey.VOTE,
                          ApiKey.BEGIN_QUORUM_EPOCH,
                          ApiKey.END_QUORUM_EPOCH)
                      .map(
                          api ->
                              ServedApi.of(
                                  api,
                                  new QuorumHandler<>(
                                      home,
                                      store,
                                      Operation.CLUSTER_ACTION,
                                      error -> new FetchResponse().errorCode(error)))))
              .toList());
    }
  }
}
