package io.barnabas.observability.status;

import io.barnabas.environment.Supervisor.Trouble;
import io.barnabas.environment.real.ProcessTasks;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The status of a node's process and background tasks. Sent as a tagged field of DescribeCluster,
 * because controllers serve that API too. The request's field holds the node's id.
 *
 * @param lines one sentence per finding, prefixed with {@link #PAST} if the problem is over, or
 *     with {@link #RISK}
 */
public record TaskStatus(List<String> lines) {
  public static final String PAST = "past ";

  /** The prefix of a line that reports a risky setting rather than a failure. */
  public static final String RISK = "risk: ";

  public static final String KEPT_OPEN =
      RISK + "it still serves clients without a login. End that with barnabas secure --finish.";

  /** The prefix of a line that names such a client. */
  public static final String OPEN_CLIENT = RISK + "still without a login: ";

  public static final String PAST_OPEN_CLIENT = RISK + "earlier without a login: ";

  private static final int TAG = 10_000;

  /** Collects this process's status, and adds the node's other lines. */
  public static TaskStatus ofThisProcess(List<String> others) {
    return new TaskStatus(
        Stream.of(
                ProcessTasks.troubles().stream().map(TaskStatus::line),
                ProcessTasks.defects().stream().map(TaskStatus::line),
                OpenJmxPort.warning(System.getProperties()).map(RISK::concat).stream(),
                others.stream())
            .flatMap(lines -> lines)
            .toList());
  }

  private static String line(Trouble it) {
    return it.hasStopped()
        ? "task '%s' has stopped: it is overdue by %d s.".formatted(it.task(), it.forMs() / 1000)
        : "task '%s' keeps failing, %d times in %d s: %.300s"
            .formatted(it.task(), it.failures(), it.forMs() / 1000, it.error())
            .replaceAll("\\p{Cc}", " ");
  }

  private static String line(ProcessTasks.Seen it) {
    return "%sunexpected failures in '%s': %d, the last about %d s ago. Its log has the stack."
        .formatted(it.isRecent() ? "" : PAST, it.task(), it.count(), it.secondsAgo());
  }

  public static DescribeClusterRequest request(int node) {
    return new DescribeClusterRequest()
        .unknownTaggedFields(
            List.of(new RawTaggedField(TAG, ByteBuffer.allocate(Integer.BYTES).putInt(0, node))));
  }

  /** Empty for an ordinary DescribeCluster. */
  public static OptionalInt nodeAskedIn(DescribeClusterRequest request) {
    return TaggedFields.find(request.unknownTaggedFields(), TAG)
        .filter(it -> it.remaining() == Integer.BYTES)
        .map(it -> OptionalInt.of(it.getInt()))
        .orElse(OptionalInt.empty());
  }

  public DescribeClusterResponse response() {
    return new DescribeClusterResponse()
        .unknownTaggedFields(List.of(TaggedFields.ofText(TAG, String.join("\n", lines))));
  }

  /** Returns empty for responses from Kafka and from releases before 0.4.0. */
  public static Optional<TaskStatus> in(DescribeClusterResponse response) {
    return TaggedFields.findText(response.unknownTaggedFields(), TAG)
        .map(it -> new TaskStatus(it.lines().toList()));
  }
}
