package io.barnabas.mirrorsource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import io.barnabas.replication.FetchedBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourceBatchesTest {
  private static RecordBatch batch(long offset) {
    return RecordBatch.at(
        new RecordBatchBuilder().baseOffset(offset).add(1_000, null, null).build(), 0);
  }

  private static List<RecordBatch> split(ByteBuffer bytes) {
    List<RecordBatch> batches = new ArrayList<>();
    RecordBatches.whole(bytes).forEach(batches::add);
    return batches;
  }

  @Property(tries = 100)
  void markersAndBridgesCoverEveryOffsetBelowTheSourcesStart(Draw draw) {
    long endOffset = draw.longIn(0, 1L << 40);
    long firstOffset = endOffset + draw.longIn(1, 1L << 33);
    ByteBuffer abort = new EndTransactionMarker(false, 0).toBatch(7, (short) 0, 1_000);
    List<RecordBatch> markers = List.of(RecordBatch.at(abort, 0));

    List<RecordBatch> all =
        split(SourceBatches.bridged(markers, List.of(batch(firstOffset)), endOffset, firstOffset));

    long next = endOffset;
    for (RecordBatch batch : all) {
      assertThat(batch.baseOffset()).isEqualTo(next);
      assertThat(batch.lastOffsetDelta()).isLessThan(FetchedBatches.MAX_SPAN);
      next = batch.nextOffset();
    }
    assertThat(all.getFirst().isControl()).isTrue();
    assertThat(all.subList(1, all.size() - 1)).allMatch(SourceBatches::isBridge);
    assertThat(all.getLast().bytes()).isEqualTo(batch(firstOffset).bytes());
  }

  @Test
  void batchesThatNeedNoBridgeAreNotCopied() {
    ByteBuffer fetched =
        ByteBuffer.allocate(1_000).put(batch(5).bytes()).put(batch(90).bytes()).flip();

    ByteBuffer bridged = SourceBatches.bridged(List.of(), split(fetched), 5, 0);

    assertThat(bridged).isEqualTo(fetched);
    fetched.putLong(0, 6);
    assertThat(bridged.getLong(0)).as("the bytes are shared").isEqualTo(6);
  }

  @Test
  void anAbsurdJumpIsRefused() {
    List<RecordBatch> far = List.of(batch(SourceBatches.MAX_GAP + 1));

    assertThatThrownBy(() -> SourceBatches.bridged(List.of(), far, 0, 0))
        .isInstanceOfSatisfying(
            RefusedException.class,
            it -> assertThat(it.error()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE));
  }
}
