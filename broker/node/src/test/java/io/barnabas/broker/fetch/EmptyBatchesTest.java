package io.barnabas.broker.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.log.SegmentPaths;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.replication.Reader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fetches from logs with the empty batches that compaction, restores and salvages leave. */
class EmptyBatchesTest {
  private static final Path FOLDER = SimulatedBroker.LOG_DIR.resolve("orders-0");

  private final SimulatedBroker broker = SimulatedBroker.started(2);
  private Uuid topicId;

  /** Takes ten offsets. */
  private static ByteBuffer empty() {
    return new RecordBatchBuilder().endingAt(9, 1).build();
  }

  private static ByteBuffer record() {
    return Topics.batch(500);
  }

  private void startOn(List<List<ByteBuffer>> segments) throws IOException {
    topicId = new Topics(broker.connect()).create("orders", 1, Map.of("retention.ms", "-1"));
    broker.runForMs(1_000);
    broker.crash();
    broker.volume().restart();
    long offset = 0;
    for (List<ByteBuffer> batches : segments) {
      Path file = new SegmentPaths(FOLDER, offset).log();
      ByteBuffer content = ByteBuffer.allocate(4096);
      for (ByteBuffer bytes : batches) {
        RecordBatch batch = RecordBatch.at(bytes, 0);
        batch.assignOffset(offset);
        batch.assignPartitionLeaderEpoch(0);
        offset = batch.nextOffset();
        content.put(bytes);
      }
      broker.volume().replace(file, content.flip());
    }
    broker.start();
    broker.runForMs(100);
  }

  private PartitionData fetch(int version, FetchRequest request) {
    FetchResponse response = broker.connect().ask(version, request);
    return Fetching.only(response);
  }

  private List<Long> offsetsFrom(int version, long offset) {
    return Fetching.offsets(fetch(version, Fetching.of("orders", Fetching.from(0, offset))));
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 9999", "3, 0, 1", "4, 0, 9999", "12, 0, 200", "12, 1, 1", "12, 1, 9999"})
  void everyResponseStartsWithTheNextRecord(int version, byte isolation, int maxBytes)
      throws IOException {
    startOn(
        List.of(
            List.of(empty()),
            List.of(empty(), empty(), record(), empty()),
            List.of(empty()),
            List.of(record())));

    for (long offset = 0; offset <= 51; offset++) {
      FetchRequest request =
          Fetching.of("orders", Fetching.from(0, offset).partitionMaxBytes(maxBytes));
      assertThat(Fetching.offsets(fetch(version, request.isolationLevel(isolation))))
          .as("from %d", offset)
          .startsWith(offset <= 30 ? 30L : 51L);
    }
  }

  @Test
  void oneFetchCrossesManySegmentsAndLeavesNoFileOpen() throws IOException {
    startOn(
        IntStream.rangeClosed(0, 200)
            .mapToObj(i -> List.of(i < 200 ? empty() : record()))
            .toList());
    assertThat(offsetsFrom(12, 0)).containsExactly(2_000L);
    int open = broker.volume().openFiles();

    assertThat(offsetsFrom(12, 0)).containsExactly(2_000L);

    assertThat(broker.volume().openFiles()).isLessThanOrEqualTo(open);
  }

  @Test
  void theLastEmptyBatchTakesAConsumerToTheEndOfTheLog() throws IOException {
    startOn(List.of(List.of(record(), empty()), List.of(empty()), List.of(empty())));

    assertThat(offsetsFrom(12, 1)).containsExactly(21L);
    assertThat(offsetsFrom(4, 1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void anOldFormatAlsoSkipsMarkersAndTheRemovedEndOfABatch(int version) throws IOException {
    RecordBatchBuilder shortened = new RecordBatchBuilder().endingAt(9, 1);
    shortened.add(1, null, ByteBuffer.allocate(1));
    ByteBuffer marker = new EndTransactionMarker(true, 0).toBatch(7, (short) 0, 1);
    startOn(List.of(List.of(shortened.build()), List.of(marker), List.of(record())));

    assertThat(offsetsFrom(version, 0)).containsExactly(0L);
    assertThat(offsetsFrom(version, 1)).containsExactly(11L);
    assertThat(offsetsFrom(12, 10)).as("a current client needs the marker").containsExactly(10L);
  }

  @Test
  void skippingIntoALaterLeaderEpochIsNoDivergence() throws IOException {
    startOn(List.of(List.of(record(), empty())));
    new Topics(broker.connect()).produce("orders", 0, record());

    PartitionData data = fetch(12, Fetching.of("orders", Fetching.from(0, 1).lastFetchedEpoch(0)));

    assertThat(Fetching.offsets(data)).containsExactly(11L);
  }

  @Test
  void anEmptyBatchWithACorruptOffsetHidesNoRecord() throws IOException {
    startOn(List.of(List.of(empty(), record(), record(), record()), List.of(record())));
    broker.volume().flipBit(new SegmentPaths(FOLDER, 0).log(), 8 * 7 + 1);

    PartitionData data = fetch(12, Fetching.of("orders", Fetching.from(0, 0)));

    assertThat(Fetching.error(data)).isEqualTo(ErrorCode.CORRUPT_MESSAGE);
  }

  @Test
  void aReplicaGetsTheEmptyBatches() throws IOException {
    startOn(List.of(List.of(empty()), List.of(record())));
    FetchRequest request = Fetching.of("orders", Fetching.from(0, 0));
    request.topics().getFirst().topicId(topicId);
    request.replicaState(new FetchRequest.ReplicaState().replicaId(Reader.REPAIR.brokerId()));

    assertThat(Fetching.offsets(fetch(15, request))).containsExactly(0L);
  }
}
