package io.barnabas.console.history;

import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;

/** Groups whose names and lags are random, and so compress badly. */
final class BusyGroups {
  static final long SPIKE = 1_000_000_000;

  final List<String> names;
  private final int partitions;
  private final SplittableRandom random = new SplittableRandom(1);

  BusyGroups(int groups, int partitions) {
    this.names =
        IntStream.range(0, groups)
            .mapToObj(it -> UUID.nameUUIDFromBytes(("" + it).getBytes(StandardCharsets.UTF_8)))
            .map(it -> "app-" + it)
            .toList();
    this.partitions = partitions;
  }

  /** In a spike, the lag of every partition is {@link #SPIKE}. */
  List<GroupLag> sample(boolean isSpike) {
    List<GroupLag> groups = new ArrayList<>();
    for (String name : names) {
      List<PartitionLag> lags = new ArrayList<>(partitions);
      for (int partition = 0; partition < partitions; partition++) {
        long lag = isSpike ? SPIKE : random.nextInt(10_000);
        lags.add(new PartitionLag("orders", partition, 0, lag, lag, random.nextInt(60_000), null));
      }
      groups.add(new GroupLag(name, "Stable", "classic", List.of(), lags));
    }
    return groups;
  }
}
