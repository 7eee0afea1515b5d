package io.barnabas.cli.groups;

import io.barnabas.cli.TextTable;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.CommittedOffset;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Prints what --offsets shows of a group: Kafka's columns, and after them the lag in time if it is
 * asked for, so that scripts find the others where they were.
 */
record OffsetsView(boolean verbose, boolean withLagTime) {

  /**
   * The table.
   *
   * @param ages of the oldest unread record of each partition that has one
   */
  TextTable<PartitionLag> table(
      String groupId, List<PartitionLag> lags, Map<TopicPartition, Duration> ages) {
    TextTable<PartitionLag> table =
        new TextTable<>(lags)
            .column("GROUP", 15, _ -> groupId)
            .column("TOPIC", 15, it -> it.partition() == null ? null : it.partition().topic())
            .column(
                "PARTITION", 10, it -> it.partition() == null ? null : it.partition().partition());
    if (verbose) {
      table.column("LEADER-EPOCH", 15, it -> leaderEpoch(it.committed()));
    }
    table
        .column("CURRENT-OFFSET", 15, it -> it.committed() == null ? null : it.committed().offset())
        .column("LOG-END-OFFSET", 15, PartitionLag::endOffset)
        .column("LAG", 15, PartitionLag::lag)
        .column("CONSUMER-ID", 15, it -> it.member() == null ? null : it.member().id())
        .column("HOST", 15, it -> it.member() == null ? null : it.member().host())
        .column(
            "CLIENT-ID",
            withLagTime ? 15 : 0,
            it -> it.member() == null ? null : it.member().clientId());
    return withLagTime ? table.column("LAG-TIME", 0, it -> lagTime(it, ages)) : table;
  }

  private static @Nullable Integer leaderEpoch(@Nullable CommittedOffset committed) {
    return committed == null || committed.leaderEpoch() < 0 ? null : committed.leaderEpoch();
  }

  private static @Nullable String lagTime(PartitionLag lag, Map<TopicPartition, Duration> ages) {
    Duration age = lag.partition() == null ? null : ages.get(lag.partition());
    if (age != null) {
      return text(age);
    }
    return Objects.equals(lag.lag(), 0L) ? text(Duration.ZERO) : null;
  }

  /** The two largest units: {@code 3d4h}, {@code 5m12s}, {@code 1.250s}. */
  static String text(Duration age) {
    if (age.toDays() > 0) {
      return age.toDays() + "d" + age.toHoursPart() + "h";
    }
    if (age.toHours() > 0) {
      return age.toHours() + "h" + age.toMinutesPart() + "m";
    }
    return age.toMinutes() > 0
        ? age.toMinutes() + "m" + age.toSecondsPart() + "s"
        : "%d.%03ds".formatted(age.toSeconds(), age.toMillisPart());
  }
}
