package io.barnabas.observability.topics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import io.barnabas.protocol.schedule.ScheduleDetailsRequest;
import io.barnabas.protocol.schedule.ScheduleDetailsResponse;
import io.barnabas.protocol.schedule.ScheduleStatusRequest;
import io.barnabas.protocol.schedule.ScheduleStatusResponse;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The pending records of one partition of a schedule topic. The leader returns this status when a
 * DescribeProducers request asks for it in a tagged field.
 *
 * @param overdue the number of records that have been due for more than a second
 * @param problem why delivery is blocked; empty if it is not
 * @param next the earliest records due at or after the requested time, sorted by due time
 */
public record ScheduleStatus(
    long pending, long overdue, boolean isLoading, String problem, List<Entry> next) {
  public static final int MAX_LISTED = 1_000;
  private static final int TAG = 10_001;
  private static final int DETAILS_TAG = 10_002;
  private static final short VERSION = 0;

  public record Entry(long dueMs, long offset) {
    public static final Comparator<Entry> ORDER =
        Comparator.comparingLong(Entry::dueMs).thenComparingLong(Entry::offset);
  }

  /**
   * Selects the record at {@code offset} if it is pending. Otherwise selects the earliest {@code
   * count} records due at or after {@code fromMs}. Pass the offset -1 to select by time only.
   */
  public record Query(long fromMs, int count, long offset) {
    private static final int BYTES = 20;

    public Query(long fromMs, int count) {
      this(fromMs, count, -1);
    }

    public static Query ofOffset(long offset) {
      return new Query(0, 0, offset);
    }

    public List<RawTaggedField> toTags() {
      return List.of(
          new RawTaggedField(
              TAG,
              bytesOf(new ScheduleStatusRequest().fromMs(fromMs).count(count).offset(offset))));
    }

    public static Optional<Query> in(List<RawTaggedField> tags) {
      return TaggedFields.find(tags, TAG)
          .filter(it -> it.remaining() >= BYTES)
          .map(it -> ScheduleStatusRequest.read(it, VERSION))
          .map(it -> new Query(it.fromMs(), Math.clamp(it.count(), 0, MAX_LISTED), it.offset()));
    }
  }

  public List<RawTaggedField> toTags() {
    byte[] text = problem.getBytes(UTF_8);
    ByteBuffer fields =
        bytesOf(
            new ScheduleStatusResponse()
                .pending(pending)
                .overdue(overdue)
                .isLoading(isLoading)
                .next(
                    next.stream()
                        .map(
                            it ->
                                new ScheduleStatusResponse.EntryData()
                                    .dueMs(it.dueMs())
                                    .offset(it.offset()))
                        .toList()));
    return List.of(
        new RawTaggedField(
            TAG,
            ByteBuffer.allocate(fields.remaining() + text.length).put(fields).put(text).flip()));
  }

  public static Optional<ScheduleStatus> in(List<RawTaggedField> tags) {
    return TaggedFields.find(tags, TAG).map(ScheduleStatus::read);
  }

  private static ScheduleStatus read(ByteBuffer bytes) {
    var fields = ScheduleStatusResponse.read(bytes, VERSION);
    return new ScheduleStatus(
        fields.pending(),
        fields.overdue(),
        fields.isLoading(),
        UTF_8.decode(bytes).toString(),
        fields.next().stream().map(it -> new Entry(it.dueMs(), it.offset())).toList());
  }

  /** Wraps a request for details, or its response. */
  public static RawTaggedField detailsTag(Message details) {
    return new RawTaggedField(DETAILS_TAG, bytesOf(details));
  }

  public static Optional<ScheduleDetailsRequest> detailsAskedIn(List<RawTaggedField> tags) {
    return TaggedFields.find(tags, DETAILS_TAG).map(it -> ScheduleDetailsRequest.read(it, VERSION));
  }

  public static Optional<ScheduleDetailsResponse> detailsIn(List<RawTaggedField> tags) {
    return TaggedFields.find(tags, DETAILS_TAG)
        .map(it -> ScheduleDetailsResponse.read(it, VERSION));
  }

  private static ByteBuffer bytesOf(Message message) {
    MessageWriter out = new MessageWriter();
    message.write(out, VERSION);
    return out.toOutbound().bytes();
  }
}
