package io.barnabas.cli.groups;

import io.barnabas.cli.TextTable;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.GroupDescription;
import io.barnabas.client.admin.GroupMember;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints what --members and --state show of a group, in the layout of Kafka's tool. */
record GroupViews(boolean verbose) {

  TextTable<GroupDescription> state(GroupDescription group) {
    String coordinator = group.coordinator().address() + "  (" + group.coordinator().id() + ")";
    TextTable<GroupDescription> table =
        new TextTable<>(List.of(group))
            .column("GROUP", 15, GroupDescription::id)
            .column("COORDINATOR (ID)", 25, _ -> coordinator)
            .column("ASSIGNMENT-STRATEGY", 20, it -> unlessEmpty(it.assignor()))
            .column("STATE", 20, GroupDescription::state);
    if (verbose) {
      GroupDescription.Epochs epochs = group.epochs();
      table.column("GROUP-EPOCH", 15, _ -> epochs == null ? null : epochs.group());
      table.column("TARGET-ASSIGNMENT-EPOCH", 25, _ -> epochs == null ? null : epochs.assignment());
    }
    return table.column("#MEMBERS", 0, it -> it.members().size());
  }

  TextTable<GroupMember> members(GroupDescription group) {
    TextTable<GroupMember> table =
        new TextTable<>(group.members())
            .column("GROUP", 15, _ -> group.id())
            .column("CONSUMER-ID", 15, GroupMember::id);
    if (group.members().stream().anyMatch(member -> member.instanceId() != null)) {
      table.column("GROUP-INSTANCE-ID", 17, GroupMember::instanceId);
    }
    table
        .column("HOST", 15, GroupMember::host)
        .column("CLIENT-ID", 15, GroupMember::clientId)
        .column("#PARTITIONS", verbose ? 15 : 16, it -> it.assigned().size());
    if (verbose) {
      GroupDescription.Epochs epochs = group.epochs();
      table
          .column("CURRENT-EPOCH", 15, it -> it.progress() == null ? null : it.progress().epoch())
          .column("CURRENT-ASSIGNMENT", 20, it -> text(it.assigned()))
          .column("TARGET-EPOCH", 15, _ -> epochs == null ? null : epochs.assignment())
          .column(
              "TARGET-ASSIGNMENT",
              20,
              it -> it.progress() == null ? null : text(it.progress().target()));
    }
    return table;
  }

  /** As {@code orders:0,1;payments:0}. */
  private static @Nullable String text(List<TopicPartition> partitions) {
    Map<String, String> byTopic =
        partitions.stream()
            .collect(
                Collectors.groupingBy(
                    TopicPartition::topic,
                    TreeMap::new,
                    Collectors.mapping(
                        partition -> Integer.toString(partition.partition()),
                        Collectors.joining(","))));
    return unlessEmpty(
        byTopic.entrySet().stream()
            .map(topic -> topic.getKey() + ":" + topic.getValue())
            .collect(Collectors.joining(";")));
  }

  private static @Nullable String unlessEmpty(String text) {
    return text.isEmpty() ? null : text;
  }
}
