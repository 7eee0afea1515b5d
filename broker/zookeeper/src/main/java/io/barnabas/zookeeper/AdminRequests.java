package io.barnabas.zookeeper;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.RemoveTopicRecord;
import io.barnabas.zookeeper.layout.ClusterZnodes;
import io.barnabas.zookeeper.layout.Edits;
import io.barnabas.zookeeper.layout.Json;
import io.barnabas.zookeeper.layout.Mirror;
import io.barnabas.zookeeper.layout.TopicZnodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what old tools ask for below {@code /admin}. They get no answer but the end of their
 * znode, so a request that can't be carried out is logged and dropped.
 */
record AdminRequests(BrokerConfig config, Mirror mirror) {
  private static final Logger log = LoggerFactory.getLogger(AdminRequests.class);
  private static final String MOVES = "/admin/reassign_partitions";
  private static final String ELECTIONS = "/admin/preferred_replica_election";

  private record Wish(TopicImage topic, int number, List<Integer> replicas, Json entry) {
    PartitionImage partition() {
      return topic.partitions().get(number);
    }

    ReplicaPlan plan() {
      return ReplicaPlan.of(partition());
    }

    boolean isGranted() {
      return plan().goal().equals(replicas);
    }
  }

  List<Message> deletions(ClusterImage image) {
    List<String> names = mirror.children(TopicZnodes.DELETIONS);
    if (!config.deleteTopicEnable()) {
      names.forEach(
          name -> log.warn("Topic {} is not deleted: delete.topic.enable is false", name));
      return List.of();
    }
    return names.stream()
        .flatMap(name -> Stream.ofNullable(image.topics().find(name)))
        .<Message>map(topic -> new RemoveTopicRecord().topicId(topic.id()))
        .toList();
  }

  List<Message> moves(ClusterImage image) {
    Elections elections = new Elections(config, image);
    return wishes(MOVES, image).stream()
        .filter(it -> !it.isGranted() && isPossible(it, image))
        .<Message>flatMap(
            it ->
                elections
                    .moved(
                        it.topic(),
                        it.number(),
                        it.plan().towards(it.replicas()),
                        it.partition().isr())
                    .stream())
        .toList();
  }

  private static boolean isPossible(Wish wish, ClusterImage image) {
    List<Integer> replicas = wish.replicas();
    Set<Integer> able = new TreeSet<>(image.brokers().keySet());
    able.removeAll(Drains.of(image).brokers());
    boolean isPossible =
        !replicas.isEmpty()
            && Set.copyOf(replicas).size() == replicas.size()
            && replicas.stream()
                .allMatch(id -> able.contains(id) || wish.plan().replicas().contains(id));
    if (!isPossible) {
      log.warn(
          "Partition {}-{} is not reassigned to {}: name brokers of {}, each once",
          wish.topic().name(),
          wish.number(),
          replicas,
          able);
    }
    return isPossible;
  }

  List<Message> elections(ClusterImage image) {
    Elections elections = new Elections(config, image);
    return wishes(ELECTIONS, image).stream()
        .<Message>flatMap(it -> elections.preferred(it.topic(), it.number()).stream())
        .toList();
  }

  /**
   * Leaves only the moves in the request that are under way: by that a tool sees how far they are.
   */
  Edits finishedMoves(ClusterImage image) {
    List<JsonNode> open =
        wishes(MOVES, image).stream()
            .filter(it -> it.isGranted() && it.plan().isUnderWay())
            .map(it -> it.entry().node())
            .toList();
    if (open.isEmpty()) {
      return new Edits().delete(MOVES);
    }
    String text = Json.ofVersion(1).putPOJO("partitions", open).toString();
    return text.equals(mirror.text(MOVES)) ? new Edits() : new Edits().put(MOVES, text);
  }

  /** Clears away all other requests, and the notifications. */
  Edits served() {
    Edits edits = new Edits().delete(ELECTIONS);
    Stream.concat(Stream.of(TopicZnodes.DELETIONS), ClusterZnodes.NOTIFICATIONS.stream())
        .forEach(
            folder -> mirror.children(folder).forEach(name -> edits.delete(folder + "/" + name)));
    return edits;
  }

  /** One for each partition that there is. */
  private List<Wish> wishes(String path, ClusterImage image) {
    Map<String, Wish> wishes = new LinkedHashMap<>();
    try {
      for (Json entry : mirror.json(path).at("partitions").elements()) {
        TopicImage topic = image.topics().find(entry.text("topic"));
        int number = entry.number("partition");
        if (topic != null && topic.partition(number) != null) {
          wishes.put(
              topic.name() + "-" + number,
              new Wish(topic, number, entry.numbers("replicas"), entry));
        }
      }
      return List.copyOf(wishes.values());
    } catch (MetadataStoreException e) {
      log.warn("A request is dropped. {}", e.getMessage());
      return List.of();
    }
  }
}
