package io.barnabas.cli.groups;

import io.barnabas.cli.TextTable;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.protocol.ErrorCode;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Deletes groups, or their offsets of some topics, and says what became of each. */
record Deletions(Cluster cluster, PrintStream out) {
  /**
   * Deletes groups.
   *
   * @return whether all of them are gone
   */
  boolean delete(List<String> groups) {
    Map<String, String> failures = new LinkedHashMap<>();
    for (String group : groups) {
      try {
        new GroupAdmin(cluster).delete(group);
      } catch (ServerErrorException e) {
        failures.put(group, e.getMessage());
      }
    }
    String deleted = quoted(groups.stream().filter(group -> !failures.containsKey(group)).toList());
    if (failures.isEmpty()) {
      out.println("Deletion of requested consumer groups (" + deleted + ") was successful.");
      return true;
    }
    out.println("\nError: Deletion of some consumer groups failed:");
    failures.forEach(
        (group, reason) ->
            out.println("* Group '" + group + "' could not be deleted due to: " + reason));
    if (!deleted.isEmpty()) {
      out.println("\nThese consumer groups were deleted successfully: " + deleted);
    }
    return false;
  }

  private static String quoted(List<String> groups) {
    return groups.stream().map(group -> "'" + group + "'").collect(Collectors.joining(", "));
  }

  /**
   * Deletes a group's offsets.
   *
   * @return whether all of them are gone
   */
  boolean deleteOffsets(String group, TopicScope topics) {
    SortedMap<TopicPartition, ErrorCode> results = new TreeMap<>();
    SortedSet<TopicPartition> chosen = partitions(topics);

    try {
      results.putAll(new GroupOffsets(cluster).delete(group, chosen));
      out.println("Request succeeded for deleting offsets from group " + group + ".");
    } catch (ServerErrorException e) {
      out.println("\nError: " + e.getMessage());
      chosen.forEach(partition -> results.put(partition, e.code()));
    }

    print(results);
    return results.values().stream().allMatch(ErrorCode.NONE::equals);
  }

  /** Of a topic that is gone the group may have offsets still; which, it alone knows. */
  private SortedSet<TopicPartition> partitions(TopicScope topics) {
    SortedSet<TopicPartition> chosen = new TreeSet<>();
    for (TopicScope.Scope scope : topics.scopes()) {
      if (scope.partitions().isEmpty()) {
        List<TopicPartition> all = new ExistingPartitions(cluster).of(scope.topic());
        chosen.addAll(all.isEmpty() ? List.of(new TopicPartition(scope.topic(), 0)) : all);
      } else {
        scope
            .partitions()
            .forEach(partition -> chosen.add(new TopicPartition(scope.topic(), partition)));
      }
    }
    return chosen;
  }

  private void print(SortedMap<TopicPartition, ErrorCode> results) {
    out.println();
    new TextTable<>(results.entrySet())
        .column("TOPIC", 15, it -> it.getKey().topic())
        .column("PARTITION", 10, it -> it.getKey().partition())
        .column("STATUS", 15, it -> status(it.getValue()))
        .print(out);
  }

  private static String status(ErrorCode error) {
    return error == ErrorCode.NONE ? "Successful" : "Error: " + error.message();
  }
}
