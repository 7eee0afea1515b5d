package io.barnabas.observability.status;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of a bucket's restore points. Sent in the same tagged field as {@link RemoteStatus}, if
 * the request's field says {@code points UNTIL_MS}. Times are by the brokers' clocks, and -1 means
 * none.
 *
 * @param points the restore points, newest first
 * @param gaps the gaps of the newest partial point; like {@code troubles}, they may name any topic
 */
public record BackupStatus(
    Summary summary, List<Point> points, List<String> gaps, List<String> troubles) {
  /**
   * A summary of all restore points.
   *
   * @param count -1 if the bucket could not be listed
   * @param completeMs the time of the newest complete point
   * @param partialMs the time of the newest partial point
   */
  public record Summary(long nowMs, long count, long oldestMs, long completeMs, long partialMs) {}

  public record Point(long timeMs, boolean isComplete) {}

  /** Returns empty if the broker has no bucket, or runs Apache Kafka. */
  public static Optional<BackupStatus> ask(Cluster cluster, long untilMs) {
    var request =
        new DescribeLogDirsRequest()
            .topics(List.of())
            .unknownTaggedFields(List.of(question(untilMs)));
    var response = cluster.askAny(request, DescribeLogDirsResponse.class);
    ServerErrorException.check(response.errorCode(), null);
    return decode(response.unknownTaggedFields());
  }

  public static RawTaggedField question(long untilMs) {
    return field("points " + Math.clamp(untilMs, 0, 999_999_999_999_999_999L));
  }

  /**
   * Returns the time up to which a request asks for restore points, or empty if it asks for none.
   */
  public static Optional<Long> askedIn(List<RawTaggedField> fields) {
    return lines(
            fields.stream().filter(it -> it.bytes().remaining() < 1024).toList(),
            "points (\\d{1,18})")
        .findFirst()
        .map(it -> number(it, 1));
  }

  public RawTaggedField encode() {
    StringBuilder lines =
        new StringBuilder(
            "points %s %s %s %s %s\n"
                .formatted(
                    summary.nowMs,
                    summary.count,
                    summary.oldestMs,
                    summary.completeMs,
                    summary.partialMs));
    points.forEach(
        it -> lines.append("point " + it.timeMs + (it.isComplete ? " complete\n" : " partial\n")));
    gaps.forEach(it -> lines.append("gap " + it.replaceAll("\\p{Cc}", " ") + "\n"));
    troubles.forEach(it -> lines.append("trouble  " + it.replaceAll("\\p{Cc}", " ") + "\n"));
    return field(lines.toString());
  }

  public static Optional<BackupStatus> decode(List<RawTaggedField> fields) {
    return lines(fields, "points" + " (-?\\d{1,18})".repeat(5))
        .findFirst()
        .map(
            all ->
                new BackupStatus(
                    new Summary(
                        number(all, 1),
                        number(all, 2),
                        number(all, 3),
                        number(all, 4),
                        number(all, 5)),
                    lines(fields, "point (\\d{1,18}) (\\w+)")
                        .map(it -> new Point(number(it, 1), it.group(2).equals("complete")))
                        .toList(),
                    lines(fields, "gap (.*)").map(it -> it.group(1)).toList(),
                    lines(fields, "trouble  (.*)").map(it -> it.group(1)).toList()));
  }

  private static RawTaggedField field(String text) {
    return TaggedFields.ofText(RemoteStatus.TAG, text);
  }

  private static Stream<Matcher> lines(List<RawTaggedField> fields, String form) {
    return TaggedFields.lines(fields, RemoteStatus.TAG)
        .map(Pattern.compile(form, Pattern.DOTALL)::matcher)
        .filter(Matcher::matches);
  }

  private static long number(Matcher line, int group) {
    return Long.parseLong(line.group(group));
  }
}
