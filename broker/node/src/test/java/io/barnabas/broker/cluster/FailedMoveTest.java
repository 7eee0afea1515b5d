package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.barnabas.protocol.message.AlterReplicaLogDirsResponse;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes a disk fail briefly at successive steps of a move between log directories. */
@Tag("slow")
class FailedMoveTest {
  private static final List<Path> BOTH =
      List.of(SimulatedBroker.LOG_DIR, SimulatedBroker.ROOT.resolve("second"));

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theReplicaRejoinsTheIsr(boolean isSource) {
    ReplicatedTopic topic =
        new ReplicatedTopic(Map.of(), Map.of("log.dirs", BOTH.getFirst() + "," + BOTH.getLast()));
    topic.produce(3);
    for (int step = 0; step < 150; step += 5) {
      List<Path> way = topic.disk(2).exists(ReplicatedTopic.FOLDER) ? BOTH : BOTH.reversed();
      Path failing = isSource ? way.getFirst() : way.getLast();
      long from = topic.disk(2).operations() + step;
      topic
          .disk(2)
          .setFaults(
              it -> it.number() > from && it.path().startsWith(failing) ? Fault.FAIL : Fault.NONE);
      topic.cluster.connect(2).ask(2, moveTo(way.getLast()));
      topic.pass(1);
      topic.disk(2).setFaults(FaultPlan.NONE);

      topic.assertHealed();
    }
  }

  @Test
  void aMoveIntoAFullDirectoryIsRefused() {
    ReplicatedTopic topic =
        new ReplicatedTopic(Map.of(), Map.of("log.dirs", BOTH.getFirst() + "," + BOTH.getLast()));
    topic.produce(3);
    List<Path> way = topic.disk(2).exists(ReplicatedTopic.FOLDER) ? BOTH : BOTH.reversed();
    topic.disk(2).setCapacity(0);
    topic.pass(2);

    assertThat(errorOfMove(topic, way.getLast())).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

    topic.disk(2).setCapacity(1L << 40);
    topic.assertHealed();
    assertThat(errorOfMove(topic, way.getLast())).isEqualTo(ErrorCode.NONE);
    topic.pass(2);
    assertThat(topic.disk(2).exists(way.getLast().resolve("t-0"))).isTrue();
  }

  private static ErrorCode errorOfMove(ReplicatedTopic topic, Path directory) {
    AlterReplicaLogDirsResponse response = topic.cluster.connect(2).ask(2, moveTo(directory));
    return ErrorCode.forCode(response.results().getFirst().partitions().getFirst().errorCode());
  }

  private static AlterReplicaLogDirsRequest moveTo(Path directory) {
    var topic = new AlterReplicaLogDirTopic().name("t").partitions(List.of(0));
    return new AlterReplicaLogDirsRequest()
        .dirs(List.of(new AlterReplicaLogDir().path(directory.toString()).topics(List.of(topic))));
  }
}
