package io.barnabas.record;

import io.barnabas.property.Draw;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Random records: null keys and values, empty ones, headers, records that compress well. */
public final class Samples {
  private Samples() {}

  public static List<Record> records(Draw draw) {
    return withConsecutiveOffsets(draw.list(1, 20, () -> record(draw)));
  }

  /** The records with the offsets 0, 1, 2 and so on. */
  public static List<Record> withConsecutiveOffsets(List<Record> records) {
    List<Record> numbered = new ArrayList<>();
    for (Record r : records) {
      numbered.add(new Record(numbered.size(), r.timestampMs(), r.key(), r.value(), r.headers()));
    }
    return numbered;
  }

  private static Record record(Draw draw) {
    return new Record(
        0, draw.longIn(-1, Long.MAX_VALUE / 4), bytes(draw), bytes(draw), headers(draw));
  }

  private static List<RecordHeader> headers(Draw draw) {
    return draw.list(
        0, 3, () -> new RecordHeader(draw.oneOf("", "trace", "trace", "ключ", "键"), bytes(draw)));
  }

  private static ByteBuffer bytes(Draw draw) {
    if (draw.chance(0.15)) {
      return null;
    }
    return ByteBuffer.wrap(
        draw.chance(0.9) ? draw.bytes(0, 100) : new byte[draw.intIn(0, 100_000)]);
  }
}
