package io.barnabas.console.message;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PartitionReaderTest {
  private static final TopicPartition PARTITION = new TopicPartition("t", 0);

  /**
   * Reads from a fake fetcher that returns the responses in order and then repeats the last one.
   */
  private static void read(PartitionData... responses) {
    AtomicInteger fetches = new AtomicInteger();
    new PartitionReader(
            (_, _, _) -> responses[Math.min(fetches.getAndIncrement(), responses.length - 1)],
            Isolation.READ_COMMITTED,
            Duration.ZERO)
        .read(PARTITION, 5, 10, (_, _) -> true);
  }

  @Test
  void anEmptyFetchIsNotTheEnd() {
    assertThatThrownBy(() -> read(new PartitionData().highWatermark(5).lastStableOffset(5)))
        .isInstanceOf(ClientException.class)
        .hasMessageContainingAll("incomplete", "t-0", "offset 5", "end offset 10");
  }

  @Test
  void aLogThatWasTruncatedMeanwhileFailsTheRead() {
    assertThatThrownBy(() -> read(outOfRange(0))).hasMessageContaining("incomplete");
  }

  @Test
  void whatRetentionDeletedMeanwhileIsPassedOver() {
    assertThatThrownBy(() -> read(new PartitionData(), outOfRange(8)))
        .hasMessageContaining("from offset 8");
  }

  private static PartitionData outOfRange(long logStartOffset) {
    return new PartitionData()
        .errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code())
        .logStartOffset(logStartOffset);
  }
}
