package io.barnabas.cli.reassign;

import io.barnabas.cli.JsonFile;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.Node;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/** Proposes how topics could be spread over brokers; changes nothing. */
record Proposal(Cluster cluster, PrintStream out) {
  private static final String EXAMPLE = "{\"topics\": [{\"topic\": \"orders\"}], \"version\": 1}";

  void print(Path topicsFile, List<Integer> brokers, boolean isRackAware) {
    List<String> topics = topics(topicsFile);
    requireDifferent("Broker list contains duplicate entries", brokers);
    requireDifferent("List of topics to reassign contains duplicate entries", topics);
    SortedMap<TopicPartition, List<Integer>> current = new Moves(cluster, out).requireAllOf(topics);
    List<Place> places = places(brokers, isRackAware);
    out.printf("Current partition replica assignment%n%s%n%n", Plan.json(current));
    out.printf(
        "Proposed partition reassignment configuration%n%s%n", Plan.json(spread(current, places)));
  }

  private static List<String> topics(Path file) {
    JsonFile json = new JsonFile(file, EXAMPLE);
    List<String> topics = new ArrayList<>();
    json.array("topics").forEach(entry -> topics.add(json.text(entry, "topic")));
    return topics;
  }

  private static void requireDifferent(String complaint, List<?> elements) {
    HashSet<Object> seen = new HashSet<>();
    List<?> repeated = elements.stream().filter(one -> !seen.add(one)).distinct().toList();
    if (!repeated.isEmpty()) {
      throw new ClientException(complaint + ": " + Plan.joined(repeated));
    }
  }

  private List<Place> places(List<Integer> brokers, boolean isRackAware) {
    List<Place> places = new ArrayList<>();
    for (Node node : cluster.view().nodes().values()) {
      if (brokers.contains(node.id())) {
        places.add(new Place(node.id(), isRackAware ? node.rack() : null));
      }
    }
    long withoutRack = places.stream().filter(place -> place.rack() == null).count();
    if (isRackAware && withoutRack > 0 && withoutRack < places.size()) {
      throw new ClientException(
          "Not all brokers have rack information. Add --disable-rack-aware in command line to make"
              + " replica assignment without rack information.");
    }
    return places;
  }

  private static Map<TopicPartition, List<Integer>> spread(
      Map<TopicPartition, List<Integer>> current, List<Place> places) {
    Map<String, List<TopicPartition>> topics = new TreeMap<>();
    current
        .keySet()
        .forEach(
            partition ->
                topics.computeIfAbsent(partition.topic(), _ -> new ArrayList<>()).add(partition));
    Map<TopicPartition, List<Integer>> proposed = new TreeMap<>();
    for (List<TopicPartition> partitions : topics.values()) {
      int factor = current.getOrDefault(partitions.getFirst(), List.of()).size();
      if (factor > places.size()) {
        throw new ClientException(
            "Replication factor: %d larger than available brokers: %d"
                .formatted(factor, places.size()));
      }
      int start = ThreadLocalRandom.current().nextInt(places.size());
      List<List<Integer>> replicas = ReplicaSpread.over(places, partitions.size(), factor, start);
      for (int i = 0; i < partitions.size(); i++) {
        proposed.put(partitions.get(i), replicas.get(i));
      }
    }
    return proposed;
  }
}
