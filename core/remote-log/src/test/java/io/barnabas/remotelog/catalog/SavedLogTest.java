package io.barnabas.remotelog.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.protocol.primitive.Uuid;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class SavedLogTest {
  private static Attempt attempt(Draw draw) {
    return new Attempt(draw.anyLong(), draw.anyLong());
  }

  private static SavedLog any(Draw draw) {
    return new SavedLog(
        draw.anyLong(),
        draw.anyLong(),
        draw.anyLong(),
        new SavedLog.Merged(attempt(draw), draw.anyLong(), draw.anyLong()),
        draw.list(
            0,
            4,
            () ->
                new SavedLog.Piece(
                    attempt(draw), draw.anyInt(), draw.anyInt(), draw.anyInt(), draw.anyLong())),
        draw.list(0, 4, draw::anyLong));
  }

  @Property(tries = 200)
  void anEntryAndItsKeyAreReadAsWritten(Draw draw) {
    SavedLog saved = any(draw);
    var key =
        new SavedLog.Key(draw.text(50), new Uuid(draw.anyLong(), draw.anyLong()), draw.anyInt());

    assertThat(Fields.read(Fields.write(saved::write), SavedLog::read)).isEqualTo(saved);
    assertThat(Fields.read(Fields.write(key::write), SavedLog.Key::read)).isEqualTo(key);
  }

  @Property(tries = 200)
  void aTruncatedEntryIsRefused(Draw draw) {
    byte[] whole = Fields.write(any(draw)::write);
    byte[] part = Arrays.copyOf(whole, draw.index(whole.length));

    assertThatThrownBy(() -> Fields.read(part, SavedLog::read))
        .isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void aHugeCountIsRefusedWithoutItsMemory() {
    byte[] bytes = Fields.write(out -> out.writeInt(Integer.MAX_VALUE));

    assertThatThrownBy(() -> Fields.read(bytes, in -> Fields.readList(in, SavedLog::read)))
        .isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void aCatalogWithoutSegmentsCoversNoOffset() {
    assertThat(SavedLog.Merged.of(Catalog.EMPTY.emptyAt(50, 0)).endOffset()).isZero();
  }

  @Test
  void anEarlierEndLimitsTheCatalogToo() {
    var merged = new SavedLog.Merged(new Attempt(1, 1), 10, 0);
    SavedLog saved = new SavedLog(0, 0, 20, merged, List.of(), List.of());

    assertThat(saved.endingAt(15).merged()).isEqualTo(merged);
    assertThat(saved.endingAt(5).merged().endOffset()).isEqualTo(5);
    assertThat(saved.endingAt(5).endOffset()).isEqualTo(5);
  }
}
