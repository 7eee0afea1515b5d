package io.barnabas.broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Volume;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker starts without its log start offset checkpoint. Its partition has three records. */
class LostLogStartTest {
  private static final Path STARTS = SimulatedBroker.LOG_DIR.resolve("log-start-offset-checkpoint");
  private static final Path EPOCHS = SimulatedBroker.LOG_DIR.resolve("t-0/leader-epoch-checkpoint");

  private final SimulatedBroker broker = SimulatedBroker.started(2);

  @BeforeEach
  void fill() {
    Topics topics = new Topics(broker.connect());
    topics.create("t", 1);
    for (int i = 0; i < 3; i++) {
      topics.produce("t", 0, Topics.batch(10));
    }
  }

  private void deleteBefore(long offset) {
    var partitions = List.of(new DeleteRecordsPartition().offset(offset));
    var topics = List.of(new DeleteRecordsTopic().name("t").partitions(partitions));
    broker.connect().ask(2, new DeleteRecordsRequest().topics(topics));
  }

  private long logStartOffset() {
    return new Topics(broker.connect()).produce("t", 0, Topics.batch(10)).logStartOffset();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 2, 3})
  void deletedRecordsStayDeleted(long offset) throws IOException {
    deleteBefore(offset);
    broker.stop();
    broker.volume().delete(STARTS);

    for (int start = 0; start < 2; start++) {
      broker.start();
      assertThat(logStartOffset()).isEqualTo(offset);
      broker.stop();
    }
  }

  @Test
  void aMalformedCheckpointCountsAsLost() throws IOException {
    deleteBefore(2);
    broker.stop();
    broker.volume().shorten(STARTS, 5);
    broker.start();

    assertThat(logStartOffset()).isEqualTo(2);
  }

  @Test
  void aCorruptEpochCheckpointAloneDeletesNothing() throws IOException {
    broker.stop();
    startWithFirstEpochAt(2);

    assertThat(logStartOffset()).isZero();
  }

  @Test
  void anEpochBeyondTheSegmentDeletesNothing() throws IOException {
    broker.stop();
    broker.volume().delete(STARTS);
    startWithFirstEpochAt(4);

    assertThat(logStartOffset()).isZero();
  }

  @Test
  void epochsThatKafkaBeganAnewDeleteNothing() throws IOException {
    broker.stop();
    for (Volume.Entry entry : broker.volume().list(SimulatedBroker.LOG_DIR)) {
      if (entry.name().matches("generation.*|log-start.*")) {
        broker.volume().delete(SimulatedBroker.LOG_DIR.resolve(entry.name()));
      }
    }
    startWithFirstEpochAt(2);

    assertThat(logStartOffset()).isZero();
  }

  private void startWithFirstEpochAt(long offset) throws IOException {
    broker.volume().replace(EPOCHS, UTF_8.encode("0\n1\n0 " + offset + "\n"));
    broker.start();
  }
}
