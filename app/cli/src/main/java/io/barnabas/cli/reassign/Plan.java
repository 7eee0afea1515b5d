package io.barnabas.cli.reassign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.JsonFile;
import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Says on which brokers partitions are to be, as Kafka's files do.
 *
 * @param replicas the brokers of each partition, the preferred leader first
 * @param directories the log directories of replicas, where they are named
 */
record Plan(
    SortedMap<TopicPartition, List<Integer>> replicas, SortedMap<ReplicaName, String> directories) {
  private static final String ANY = "any";
  private static final String EXAMPLE =
      "{\"partitions\": [{\"topic\": \"orders\", \"partition\": 0, \"replicas\": [1,2,3]}],"
          + " \"version\": 1}";

  /** Reads a file. */
  static Plan read(Path file) {
    JsonFile json = new JsonFile(file, EXAMPLE);
    Plan plan = new Plan(new TreeMap<>(), new TreeMap<>());
    List<TopicPartition> repeated = new ArrayList<>();
    for (JsonNode entry : json.array("partitions")) {
      TopicPartition partition = json.partition(entry);
      List<Integer> brokers = json.brokers(entry, "replicas");
      if (plan.replicas.put(partition, brokers) != null) {
        repeated.add(partition);
      }
      plan.addDirectories(partition, brokers, entry.path("log_dirs"));
    }
    if (!repeated.isEmpty()) {
      throw new ClientException(
          "Partition reassignment contains duplicate topic partitions: " + joined(repeated));
    }
    return plan;
  }

  private void addDirectories(TopicPartition partition, List<Integer> brokers, JsonNode named) {
    if (named.isMissingNode()) {
      return;
    }
    List<String> paths = new ArrayList<>();
    named.forEach(path -> paths.add(path.asText()));
    if (paths.size() != brokers.size()) {
      throw new ClientException(
          "Size of replicas list %s is different from size of log dirs list %s for partition %s"
              .formatted(brokers, paths, partition));
    }
    for (int i = 0; i < paths.size(); i++) {
      if (!paths.get(i).equals(ANY)) {
        directories.put(new ReplicaName(brokers.get(i), partition), paths.get(i));
      }
    }
  }

  /** Checks what is to be carried out, beyond the form of the file. */
  void check() {
    if (replicas.isEmpty()) {
      throw new ClientException("Partition reassignment list cannot be empty");
    }
    if (replicas.values().stream().anyMatch(List::isEmpty)) {
      throw new ClientException("Partition replica list cannot be empty");
    }
    List<String> repetitions = new ArrayList<>();
    replicas.forEach(
        (partition, brokers) -> {
          HashSet<Integer> seen = new HashSet<>();
          List<Integer> twice = brokers.stream().filter(id -> !seen.add(id)).distinct().toList();
          if (!twice.isEmpty()) {
            repetitions.add(partition + " contains multiple entries for " + joined(twice));
          }
        });
    if (!repetitions.isEmpty()) {
      throw new ClientException(
          "Partition replica lists may not contain duplicate entries: "
              + String.join(". ", repetitions));
    }
  }

  /** As a file has it, in one line. */
  static String json(Map<TopicPartition, List<Integer>> replicas) {
    ObjectNode root = JsonNodeFactory.instance.objectNode().put("version", 1);
    ArrayNode partitions = root.putArray("partitions");
    new TreeMap<>(replicas)
        .forEach(
            (partition, brokers) -> {
              ObjectNode entry =
                  partitions
                      .addObject()
                      .put("topic", partition.topic())
                      .put("partition", partition.partition());
              ArrayNode ids = entry.putArray("replicas");
              brokers.forEach(ids::add);
              ArrayNode directories = entry.putArray("log_dirs");
              brokers.forEach(_ -> directories.add(ANY));
            });
    return root.toString();
  }

  static String joined(Collection<?> elements) {
    return elements.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
