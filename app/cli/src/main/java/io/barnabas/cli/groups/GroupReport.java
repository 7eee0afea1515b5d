package io.barnabas.cli.groups;

import io.barnabas.cli.Console;
import io.barnabas.cli.TextTable;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.GroupDescriber;
import io.barnabas.client.admin.GroupDescription;
import io.barnabas.client.group.UnreadAges;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Prints what --describe shows of groups. */
record GroupReport(Cluster cluster, ViewOptions options, Console console) {
  void print(List<String> groupIds) {
    groupIds.stream().map(new GroupDescriber(cluster)::describe).forEach(this::print);
  }

  private void print(GroupDescription group) {
    GroupViews views = new GroupViews(options.isVerbose());
    TextTable<?> table =
        switch (options.view()) {
          case OFFSETS -> offsets(group);
          case MEMBERS -> views.members(group);
          case STATE -> views.state(group);
        };
    console.out().println();
    table.print(console.out());
    console.out().flush();
    warn(group);
  }

  private TextTable<PartitionLag> offsets(GroupDescription group) {
    List<PartitionLag> found = PartitionLag.of(cluster, group);
    UnreadAges ages = new UnreadAges(cluster, InstantSource.system());
    Map<TopicPartition, Duration> unread =
        options.withLagTime() ? ages.of(unread(found)) : Map.of();
    return new OffsetsView(options.isVerbose(), options.withLagTime())
        .table(group.id(), found, unread);
  }

  private static Map<TopicPartition, UnreadAges.Unread> unread(List<PartitionLag> lags) {
    Map<TopicPartition, UnreadAges.Unread> unread = new HashMap<>();
    for (PartitionLag lag : lags) {
      if (lag.partition() != null && lag.committed() != null && lag.endOffset() != null) {
        unread.put(
            lag.partition(), new UnreadAges.Unread(lag.committed().offset(), lag.endOffset()));
      }
    }
    return unread;
  }

  private void warn(GroupDescription group) {
    if (group.isEmpty()) {
      console.err().println("\nConsumer group '" + group.id() + "' has no active members.");
    } else if (group.isRebalancing()) {
      console.err().println("\nWarning: Consumer group '" + group.id() + "' is rebalancing.");
    }
  }
}
