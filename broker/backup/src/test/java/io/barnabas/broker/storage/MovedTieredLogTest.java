package io.barnabas.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Volume;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.producer.ProducerSnapshot;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tiered log is moved from one log directory to another. */
class MovedTieredLogTest {
  private static final Path A = SimulatedBroker.ROOT.resolve("a");
  private static final Path B = SimulatedBroker.ROOT.resolve("b");
  private static final String TOPIC = "orders";
  private static final int MB = 1 << 20;

  private final SimulatedBroker broker = new SimulatedBroker(2).set("log.dirs", A + "," + B);

  /**
   * An upload may take the producer state from any snapshot, not only the snapshot at the log end.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everySnapshotOfAMovedLogHasTheProducersOfItsRemotePart(boolean isOvertaken)
      throws IOException {
    broker
        .set("remote.storage.url", "s3://bucket")
        .set("remote.log.manager.task.interval.ms", "500")
        .set("replica.alter.log.dirs.io.max.bytes.per.second", "200000")
        .start();
    topics()
        .create(
            TOPIC,
            1,
            Map.of(
                "remote.storage.enable",
                "true",
                "retention.ms",
                "-1",
                "local.retention.bytes",
                "" + 2 * MB,
                "segment.bytes",
                "" + MB));
    topics().produce(TOPIC, 0, Topics.batch(7, 0));
    IntStream.range(0, 14).forEach(_ -> produce());
    broker.runForMs(3_000);
    assertThat(broker.volume().exists(new SegmentPaths(A.resolve("orders-0"), 0).log())).isFalse();

    var partition = new AlterReplicaLogDirTopic().name(TOPIC).partitions(List.of(0));
    var target = new AlterReplicaLogDir().path(B.toString()).topics(List.of(partition));
    broker.connect().ask(2, new AlterReplicaLogDirsRequest().dirs(List.of(target)));
    IntStream.range(0, isOvertaken ? 12 : 0).forEach(_ -> produce());
    broker.runForMs(40_000);

    assertThat(foldersIn(B)).containsExactly("orders-0");
    assertThat(foldersIn(A)).isEmpty();
    assertThat(broker.volume().fileSizes().keySet())
        .filteredOn(
            it -> it.startsWith(B.resolve("orders-0")) && it.toString().endsWith(".snapshot"))
        .hasSizeGreaterThan(2)
        .allSatisfy(
            it ->
                assertThat(
                        ProducerSnapshot.decode(it, broker.volume().readFully(it))
                            .activeProducers())
                    .hasSize(1));
  }

  private Topics topics() {
    return new Topics(broker.connect());
  }

  private void produce() {
    assertThat(Topics.error(topics().produce(TOPIC, 0, Topics.batch(MB / 4))))
        .isEqualTo(ErrorCode.NONE);
  }

  private List<String> foldersIn(Path directory) throws IOException {
    return broker.volume().list(directory).stream()
        .map(Volume.Entry::name)
        .filter(name -> name.startsWith(TOPIC + "-0"))
        .toList();
  }
}
