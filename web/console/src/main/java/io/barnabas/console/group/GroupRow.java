package io.barnabas.console.group;

import io.barnabas.console.web.Paging;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A group in a list, without its partitions.
 *
 * @param lag -1 if the group has no committed offset
 * @param isComplete false if the end offset of a partition is unknown
 */
public record GroupRow(
    String id,
    String state,
    String protocol,
    int members,
    long lag,
    long lagMs,
    boolean isComplete,
    LagTrend trend) {
  private static final Map<String, Comparator<GroupRow>> COLUMNS =
      Map.of(
          "id", Comparator.comparing(GroupRow::id),
          "state", Comparator.comparing(GroupRow::state),
          "members", Comparator.comparingInt(GroupRow::members),
          "lag", Comparator.comparingLong(GroupRow::lag),
          "lagMs", Comparator.comparingLong(GroupRow::lagMs));

  public static GroupRow of(GroupLag group, LagTrend trend) {
    long lag = -1;
    long lagMs = 0;
    boolean isComplete = true;
    for (PartitionLag it : group.partitions()) {
      lag = it.lag() < 0 ? lag : Math.max(0, lag) + it.lag();
      lagMs = Math.max(lagMs, it.lagMs());
      isComplete &= it.end() >= 0;
    }
    // The trend is a few seconds older than the lag, so ignore it once the lag is gone.
    return new GroupRow(
        group.id(),
        group.state(),
        group.protocol(),
        group.members().size(),
        lag,
        lagMs,
        isComplete,
        lag > 0 ? trend : LagTrend.STEADY);
  }

  public static Paging.Page<GroupRow> page(Paging paging, Stream<GroupRow> rows) {
    return paging.page(rows, GroupRow::id, COLUMNS);
  }
}
