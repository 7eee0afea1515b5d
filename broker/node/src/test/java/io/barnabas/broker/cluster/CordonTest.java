package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.barnabas.protocol.message.AlterReplicaLogDirsResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A single node with two log directories. */
class CordonTest {
  private static final String CORDONED = "cordoned.log.dirs";

  private final SimulatedBroker node = new SimulatedBroker(1).set("log.dirs", "/disk/a,/disk/b");

  @Test
  void aCordonedDirectoryTakesNoPartitionAlsoAfterARestart() {
    node.start();
    assertThat(cordon("/disk/c")).contains("entries of log.dirs");
    assertThat(cordon("*,/disk/a")).contains("* alone");
    assertThat(cordon("/disk/a")).isNull();
    node.stop();
    node.start();
    assertThat(create()).isEqualTo(ErrorCode.NONE);
    node.runForMs(500);
    DescribeLogDirsResponse described =
        node.connect().ask(5, new DescribeLogDirsRequest().topics(null));
    assertThat(described.results())
        .map(it -> it.logDir() + " " + it.isCordoned() + " " + it.topics().size())
        .containsExactly("/disk/a true 0", "/disk/b false 1");
    assertThat(moveToFirst()).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    cordon("");
    assertThat(moveToFirst()).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aCordonInTheFileRefusesTopicsUntilItIsLifted() {
    node.set(CORDONED, "*").start();
    assertThat(create()).isEqualTo(ErrorCode.INVALID_REPLICATION_FACTOR);
    cordon("");
    assertThat(create()).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aFileThatCordonsAnUnknownDirectoryStopsTheStart() {
    BrokerConfig config =
        BrokerConfig.parse(Map.of(CORDONED, "/disk/c"), new HostDefaults(1, "/disk/a"));
    assertThatThrownBy(() -> BrokerConfig.checkStart(config))
        .hasMessageContaining("entries of log.dirs [/disk/a]");
  }

  private String cordon(String value) {
    String error = BrokerSetting.set(node.connect(), "1", CORDONED, value);
    node.runForMs(100);
    return error;
  }

  private ErrorCode create() {
    var topic = new CreatableTopic().name("t").numPartitions(4).replicationFactor((short) 1);
    CreateTopicsResponse response =
        node.connect().ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    return ErrorCode.forCode(response.topics().getFirst().errorCode());
  }

  private ErrorCode moveToFirst() {
    var target =
        new AlterReplicaLogDir()
            .path("/disk/a")
            .topics(List.of(new AlterReplicaLogDirTopic().name("t").partitions(List.of(0))));
    AlterReplicaLogDirsResponse response =
        node.connect().ask(2, new AlterReplicaLogDirsRequest().dirs(List.of(target)));
    return ErrorCode.forCode(response.results().getFirst().partitions().getFirst().errorCode());
  }
}
