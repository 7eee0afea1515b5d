package io.barnabas.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordHeader;
import java.util.StringJoiner;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A record that lists delivered offsets. The leader writes it to the schedule partition. */
final class Receipt {
  /** An empty range: a summary is a receipt for nothing. */
  private static final String NO_OFFSETS = "1-0";

  private static final int MAX_OFFSETS = 10_000;

  private Receipt() {}

  static RecordBatchBuilder of(LongStream delivered, long nowMs, RecordHeader... more) {
    long[] offsets = delivered.sorted().toArray();
    StringJoiner text = new StringJoiner(",");
    int first = 0;
    for (int last = 0; last < offsets.length; last++) {
      if (last + 1 == offsets.length || offsets[last + 1] != offsets[last] + 1) {
        text.add(offsets[first] + (first == last ? "" : "-" + offsets[last]));
        first = last + 1;
      }
    }
    var done =
        new RecordHeader(
            ScheduleHeaders.DONE, UTF_8.encode(text.setEmptyValue(NO_OFFSETS).toString()));
    return new RecordBatchBuilder()
        .add(nowMs, null, null, Stream.concat(Stream.of(done), Stream.of(more)).toList());
  }

  /** Names the partition for which a receipt counts. */
  static RecordHeader label(TopicImage topic, int partition) {
    return new RecordHeader(ScheduleHeaders.LOG, ScheduleHeaders.logName(topic.id(), partition));
  }

  /** Throws an {@link IllegalArgumentException} if the text is malformed. */
  static long[] offsetsIn(String text) {
    LongStream.Builder offsets = LongStream.builder();
    int count = 0;
    for (String range : text.split(",", -1)) {
      int dash = range.indexOf('-');
      long last = Long.parseLong(range.substring(dash + 1));
      for (long offset = dash < 0 ? last : Long.parseLong(range.substring(0, dash));
          offset <= last;
          offset++) {
        if (++count > MAX_OFFSETS) {
          throw new IllegalArgumentException("schedule-done names too many offsets");
        }
        offsets.add(offset);
      }
    }
    return offsets.build().toArray();
  }
}
