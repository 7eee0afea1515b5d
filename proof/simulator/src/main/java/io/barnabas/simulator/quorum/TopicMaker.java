package io.barnabas.simulator.quorum;

import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Watch;
import java.util.List;

/** Creates one topic after the other, by whichever controller says that it leads. */
final class TopicMaker {
  private static final int MAX_PAUSE_NS = 200_000_000;
  private static final int BROKER = 1;

  private final SimulatedWorld world;
  private final List<ControllerNode> nodes;
  private final MetadataHistory history;
  private final Watch watch;
  private final SeededRandomness chance;
  private int topics;

  TopicMaker(
      SimulatedWorld world, List<ControllerNode> nodes, MetadataHistory history, Watch watch) {
    this.world = world;
    this.nodes = nodes;
    this.history = history;
    this.watch = watch;
    this.chance = world.randomness().fork();
  }

  void start() {
    world.schedule(chance.nextInt(MAX_PAUSE_NS), "topic", this::act);
  }

  /** Two may believe that they lead; what the wrong one is asked must come to nothing. */
  private void act() {
    for (ControllerNode node : nodes) {
      node.active().ifPresent(active -> node.home().execute(() -> ask(active)));
    }
    start();
  }

  private void ask(Controller controller) {
    if (!controller.image().brokers().containsKey(BROKER)) {
      controller.submit(
          new Command.RegisterBroker(
              new BrokerRegistrationRequest()
                  .brokerId(BROKER)
                  .clusterId(controller.image().clusterId())
                  .incarnationId(new Uuid(1, 1))));
    } else if (!controller.image().brokers().get(BROKER).isInService()) {
      controller.submit(
          new Command.BrokerHeartbeat(
              new BrokerHeartbeatRequest()
                  .brokerId(BROKER)
                  .brokerEpoch(controller.image().brokers().get(BROKER).epoch())
                  .currentMetadataOffset(Long.MAX_VALUE)));
    } else {
      create(controller, "topic-" + topics++);
    }
  }

  private void create(Controller controller, String name) {
    CreatableTopic topic =
        new CreatableTopic().name(name).numPartitions(1).replicationFactor((short) 1);
    watch.when(
        controller.submit(
            new Command.CreateTopics(new CreateTopicsRequest().topics(List.of(topic)))),
        (answer, _) -> {
          if (answer != null && answer.topics().getFirst().errorCode() == ErrorCode.NONE.code()) {
            history.onAcknowledged(name);
          }
        });
  }
}
