package io.barnabas.console.group;

import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Csv;
import io.barnabas.observability.group.GroupLag;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Exports group lag as CSV, with one row per partition. Unknown values are empty cells. */
public final class LagCsv {
  private LagCsv() {}

  public static Answer of(List<GroupLag> groups) {
    return Csv.of(
        "groups",
        List.of(
            "group", "state", "topic", "partition", "committed offset", "log end offset", "lag"),
        groups.stream().flatMap(LagCsv::rowsOf));
  }

  private static Stream<List<?>> rowsOf(GroupLag group) {
    if (group.partitions().isEmpty()) {
      return Stream.of(Arrays.asList(group.id(), group.state(), null, null, null, null, null));
    }
    return group.partitions().stream()
        .map(
            it ->
                Arrays.asList(
                    group.id(),
                    group.state(),
                    it.topic(),
                    it.partition(),
                    known(it.committed()),
                    known(it.end()),
                    known(it.lag())));
  }

  private static @Nullable Long known(long number) {
    return number < 0 ? null : number;
  }
}
