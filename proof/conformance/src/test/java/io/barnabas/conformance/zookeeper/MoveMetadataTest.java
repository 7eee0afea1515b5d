package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster moves from ZooKeeper to Kafka's Raft and back, with all that it has. */
@Tag("long")
@Timeout(400)
class MoveMetadataTest {
  @TempDir Path folder;
  private final int firstPort = Ports.free(3);

  @Test
  void toFixedVoters() throws Exception {
    String voters =
        IntStream.range(0, 3)
            .mapToObj(id -> id + "@127.0.0.1:" + (firstPort + id))
            .collect(Collectors.joining(","));
    thereAndBack(3, it -> combined(it).with("controller.quorum.voters", voters));
  }

  @Test
  void toVotersThatJoinTheFirst() throws Exception {
    thereAndBack(
        2,
        it ->
            combined(it)
                .with("controller.quorum.bootstrap.servers", "127.0.0.1:" + firstPort)
                .with("controller.quorum.auto.join.enable", "true"));
  }

  @Test
  void toANodeByItself() throws Exception {
    thereAndBack(1, it -> it);
  }

  private BrokerSettings combined(BrokerSettings broker) {
    int port = firstPort + Integer.parseInt(broker.configs().get("broker.id"));
    return broker
        .with("process.roles", "broker,controller")
        .with("controller.listener.names", "CONTROLLER")
        .with("listeners", broker.configs().get("listeners") + ",CONTROLLER://127.0.0.1:" + port);
  }

  private void thereAndBack(int size, UnaryOperator<BrokerSettings> edit) throws Exception {
    try (Installation cluster = new Installation(folder, Ensemble.of(folder, 1), size)) {
      List<BrokerSettings> nodes =
          IntStream.range(0, size)
              .mapToObj(id -> edit.apply(cluster.settings(id).with("zookeeper.connect", "")))
              .toList();
      Shop shop = new Shop(cluster, size);
      cluster.start(Make.barnabas());
      shop.trade("monday");
      assertThat(move(cluster, "--from-zookeeper", nodes.getFirst()).errors())
          .contains("stop it first");
      cluster.stop();

      moveAll(cluster, "--from-zookeeper", nodes);
      for (int id = 0; id < size; id++) {
        cluster.launch(id, nodes.get(id));
      }
      shop.trade("tuesday");
      cluster.stop();

      moveAll(cluster, "--to-zookeeper", nodes);
      cluster.start(Make.barnabas());
      shop.trade("wednesday");
    }
  }

  private static void moveAll(Installation cluster, String way, List<BrokerSettings> nodes)
      throws IOException {
    for (BrokerSettings node : nodes) {
      Command moved = move(cluster, way, node);
      assertThat(moved.exitCode()).as("%s", moved).isZero();
    }
  }

  private static Command move(Installation cluster, String way, BrokerSettings node)
      throws IOException {
    return Installation.barnabas(
        "metadata",
        "move",
        way,
        cluster.ensemble().address(),
        "--config",
        Installation.fileOf(node).toString());
  }
}
