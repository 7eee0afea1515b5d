package io.barnabas.metadata.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.metadata.RegisterBrokerRecord;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** A target of {@code proof/fuzz/run}: the batches of a metadata snapshot are read or refused. */
public class MetadataSnapshotJazzerTest {

  public static List<ByteBuffer> seeds() throws IOException {
    List<ByteBuffer> seeds = new ArrayList<>();
    SnapshotBatches.write(ClusterImage.empty("cluster"), 1, 1, seeds::add);
    for (Message record :
        List.of(
            new TopicRecord().name("topic"),
            new PartitionRecord(),
            new RegisterBrokerRecord(),
            new ConfigRecord())) {
      seeds.add(CommittedBatch.encode(0, 1, 1, List.of(record)));
    }
    return seeds;
  }

  private static boolean accepts(ByteBuffer input) {
    if (input.limit() >= RecordBatch.HEADER_BYTES) {
      CRC32C crc = new CRC32C();
      crc.update(input.duplicate().position(21));
      input
          .putInt(8, input.limit() - RecordBatch.LOG_OVERHEAD_BYTES)
          .putInt(17, (int) crc.getValue());
    }
    try {
      return !BatchScan.of(input).batches().isEmpty();
    } catch (MetadataStoreException e) {
      return false;
    }
  }

  @Test
  void theSeedsAreAccepted() throws IOException {
    for (ByteBuffer seed : seeds()) {
      assertThat(accepts(seed)).isTrue();
    }
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    accepts(ByteBuffer.wrap(input));
  }
}
