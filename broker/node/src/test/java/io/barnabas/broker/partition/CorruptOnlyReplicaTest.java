package io.barnabas.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests corruption on a single broker, which has no peer to repair from. */
class CorruptOnlyReplicaTest {
  private static final Path SEGMENT =
      SimulatedBroker.LOG_DIR.resolve("bad-0/00000000000000000000.log");

  private final SimulatedBroker broker =
      new SimulatedBroker(1)
          .set("log.journal.file.bytes", "1048576")
          .set("log.journal.files", "2")
          .set("log.journal.bypass.bytes", "2000000");

  private PartitionProduceResponse produce(String topic, int bytes) {
    return new Topics(broker.connect()).produce(topic, 0, Topics.batch(bytes));
  }

  @BeforeEach
  void leaveThreeRecordsInTheSegmentAndOneInTheJournal() {
    broker.start();
    new Topics(broker.connect()).create("bad", 1);
    IntStream.range(0, 3).forEach(_ -> produce("bad", 10));
    broker.stop();
    broker.crash();
    broker.start();
    produce("bad", 10);
    broker.crash();
    broker.volume().restart();
  }

  @Test
  void aCorruptJournalHeaderCostsNothing() throws IOException {
    broker.volume().flipBit(SimulatedBroker.LOG_DIR.resolve("1.journal"), 12 * 8);
    broker.start();

    assertThat(produce("bad", 10).baseOffset()).isEqualTo(4);
  }

  @Test
  void aMissingJournalIsAnError() throws IOException {
    broker.volume().delete(SimulatedBroker.LOG_DIR.resolve("1.journal"));
    try (Warnings warnings = new Warnings()) {
      broker.start();
      assertThat(warnings.with("1 of 1 journal files are missing")).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"5, NOT_LEADER_OR_FOLLOWER", "6, KAFKA_STORAGE_ERROR"})
  void aConsumerGetsAnErrorThatItKnows(int version, ErrorCode expected) throws IOException {
    broker.volume().flipBit(SEGMENT, 70 * 8);
    broker.start();
    FetchTopic wanted = new FetchTopic().topic("bad").partitions(List.of(new FetchPartition()));

    FetchResponse answer =
        broker.connect().ask(version, new FetchRequest().topics(List.of(wanted)));

    assertThat(answer.responses().getFirst().partitions().getFirst().errorCode())
        .isEqualTo(expected.code());
  }

  @Test
  void aLogThatDoesNotOpenKeepsItsRecordsWithoutGrowingTheJournal() throws IOException {
    broker.volume().flipBit(SEGMENT, 70 * 8);
    broker.start();
    assertThat(Topics.error(produce("bad", 10))).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
    new Topics(broker.connect()).create("good", 1);
    for (int i = 0; i < 8; i++) {
      produce("good", 600_000);
      broker.runForMs(500);
    }
    assertThat(broker.volume().list(SimulatedBroker.LOG_DIR))
        .filteredOn(it -> it.name().endsWith(".journal"))
        .hasSize(2);

    broker.volume().flipBit(SEGMENT, 70 * 8);
    broker.crash();
    broker.start();

    assertThat(produce("bad", 10).baseOffset()).isEqualTo(4);
  }
}
