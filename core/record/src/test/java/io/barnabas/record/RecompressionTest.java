package io.barnabas.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class RecompressionTest {
  @Property(tries = 200)
  void onlyTheCodecChanges(Draw draw) {
    List<Record> records = Samples.records(draw);
    CompressionType from = draw.oneOf(CompressionType.values());
    CompressionType to = draw.oneOf(CompressionType.values());
    ByteBuffer sent =
        MemoryRecords.withTransactionalRecords(
                Peer.compression(from), 7, (short) 1, 40, Peer.toKafka(records))
            .buffer();
    ByteBuffer bytes =
        Recompression.recompress(RecordBatch.at(sent, 0), to, to.defaultLevel(), 10_000_000);

    RecordBatch batch = RecordBatch.at(bytes, 0);
    assertThat(batch.compression()).isEqualTo(to);
    assertThat(batch.isTransactional()).isTrue();
    assertThat(batch.producerId()).isEqualTo(7);
    assertThat(batch.baseSequence()).isEqualTo(40);
    assertThat(batch.sizeBytes()).isEqualTo(bytes.limit());
    assertThat(Peer.read(bytes)).isEqualTo(records);
  }

  @Test
  void theBoundHoldsHereToo() {
    ByteBuffer bytes =
        new RecordBatchBuilder(CompressionType.LZ4, 9)
            .add(0, null, ByteBuffer.allocate(1000))
            .build();
    RecordBatch batch = RecordBatch.at(bytes, 0);
    assertThatThrownBy(() -> Recompression.recompress(batch, CompressionType.NONE, 0, 999))
        .isInstanceOf(InvalidBatchException.class);
  }
}
