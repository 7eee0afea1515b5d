package io.barnabas.zookeeper.layout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.controller.TopicNameRules;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.image.TopicsDelta;
import io.barnabas.metadata.image.TopicsImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.zookeeper.session.Znode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes {@code /brokers/topics}. A topic's znode says where the replicas are. A
 * partition's state says who leads, and its version is the partition epoch, as in Kafka.
 */
public final class TopicZnodes {
  /** Has a child for each topic that is to go. */
  public static final String DELETIONS = "/admin/delete_topics";

  static final String TOPICS = "/brokers/topics";
  static final String STATE = "/state";

  /** It holds a copy of the topic's id: Kafka before 2.8 drops the id when it rewrites a topic. */
  private static final String PARTITIONS = "/partitions";

  private static final String ID = "topic_id";
  private static final String ADDING = "adding_replicas";
  private static final String REMOVING = "removing_replicas";
  private static final Logger log = LoggerFactory.getLogger(TopicZnodes.class);

  private final Mirror mirror;

  TopicZnodes(Mirror mirror) {
    this.mirror = mirror;
  }

  /** Whether a znode is below that of a topic. */
  static boolean isOfPartitions(String path) {
    return path.startsWith(TOPICS) && path.indexOf('/', TOPICS.length() + 1) > 0;
  }

  private static String path(String topic) {
    return TOPICS + "/" + topic;
  }

  private static String statePath(String topic, int partition) {
    return path(topic) + PARTITIONS + "/" + partition + STATE;
  }

  /** A known topic stays when its znode is gone or damaged: brokers would delete its records. */
  void read(TopicsImage known, ClusterImage brokers, Consumer<Message> sink) {
    Set<String> names = new TreeSet<>(mirror.children(TOPICS));
    known.all().forEach(topic -> names.add(topic.name()));
    names.forEach(name -> readTopic(name, known.find(name), brokers, sink));
  }

  private void readTopic(
      String name, @Nullable TopicImage known, ClusterImage brokers, Consumer<Message> sink) {
    List<ReplicaPlan> plans = usablePlans(name, known != null);
    if (known == null && plans.isEmpty()) {
      return;
    }
    Uuid id = known == null ? idOf(name) : known.id();
    List<PartitionImage> kept = known == null ? List.of() : known.partitions();
    sink.accept(new TopicRecord().name(name).topicId(id));
    for (int number = 0; number < kept.size(); number++) {
      sink.accept(kept.get(number).toRecord(id, number));
    }
    for (int number = kept.size(); number < plans.size(); number++) {
      sink.accept(
          PartitionState.read(mirror, statePath(name, number), plans.get(number), brokers)
              .topicId(id)
              .partitionId(number));
    }
  }

  /** A bad znode stops everything only where it is all that is known of a topic in use. */
  private List<ReplicaPlan> usablePlans(String name, boolean isKnown) {
    try {
      return plans(name);
    } catch (MetadataStoreException e) {
      if (isKnown) {
        log.warn(
            "The znode of topic {} is missing or corrupt, and is rewritten. To delete a topic, use kafka-topics.sh --delete",
            name);
      } else if (mirror.find(path(name) + PARTITIONS).isEmpty()) {
        log.warn("No topic is created. {}", e.getMessage());
      } else {
        throw e;
      }
      return List.of();
    }
  }

  private List<ReplicaPlan> plans(String name) {
    if (!TopicNameRules.isLegal(name)) {
      throw Json.malformed(path(name), "no topic may have this name");
    }
    Json topic = mirror.json(path(name));
    int count = Math.max(1, topic.at("partitions").names().size());
    return IntStream.range(0, count)
        .mapToObj(number -> plan(topic, Integer.toString(number)))
        .toList();
  }

  private static ReplicaPlan plan(Json topic, String number) {
    List<Integer> replicas = topic.at("partitions").numbers(number).stream().distinct().toList();
    if (replicas.isEmpty()) {
      throw Json.malformed(topic.path(), "partition " + number + " has no replicas");
    }
    return new ReplicaPlan(
        replicas, topic.at(ADDING).numbers(number), topic.at(REMOVING).numbers(number));
  }

  private Uuid idOf(String name) {
    return Stream.of(path(name), path(name) + PARTITIONS)
        .map(mirror::json)
        .filter(json -> json.has(ID))
        .map(json -> json.value(ID, Uuid::parse))
        .findFirst()
        .orElseGet(() -> Uuid.random(UUID::randomUUID));
  }

  /** The request stays until all else is gone, so that the next controller finishes the work. */
  static void delete(String name, Edits edits) {
    String request = DELETIONS + "/" + name;
    edits
        .put(request, "")
        .delete(path(name))
        .delete(ConfigZnodes.TOPICS + "/" + name)
        .delete(request);
  }

  void write(ClusterImage before, ClusterImage after, TopicsDelta delta, Edits edits) {
    for (TopicDelta changed : delta.changed()) {
      TopicImage topic = Objects.requireNonNull(after.topics().find(changed.id()));
      boolean replacesOne = changed.isNew() && before.topics().find(topic.name()) != null;
      Map<Integer, Integer> versions = new TreeMap<>();
      for (int number : changed.changedPartitions()) {
        versions.put(
            number,
            mirror
                .find(statePath(topic.name(), number))
                .filter(_ -> !replacesOne)
                .map(Znode::version)
                .orElse(-1));
      }
      // A replica leaves the set in sync before it leaves the topic. A new state needs its topic.
      writeStates(topic, versions, true, after, edits);
      if (hasMoved(before.topics().find(topic.id()), topic, versions.keySet())) {
        mirror.putIfOther(path(topic.name()), assignment(topic).toString(), edits);
        mirror.putIfOther(
            path(topic.name()) + PARTITIONS,
            Json.ofVersion(1).put(ID, topic.id().toString()).toString(),
            edits);
      }
      writeStates(topic, versions, false, after, edits);
    }
  }

  /** A state is written once for each epoch that it has gone through. */
  private static void writeStates(
      TopicImage topic,
      Map<Integer, Integer> versions,
      boolean existing,
      ClusterImage image,
      Edits edits) {
    versions.forEach(
        (number, version) -> {
          PartitionImage partition = topic.partitions().get(number);
          if ((version >= 0) == existing) {
            for (int epoch = version; epoch < partition.partitionEpoch(); epoch++) {
              edits.put(statePath(topic.name(), number), PartitionState.text(partition, image));
            }
          }
        });
  }

  private static boolean hasMoved(
      @Nullable TopicImage before, TopicImage after, Set<Integer> changed) {
    return before == null
        || before.partitions().size() != after.partitions().size()
        || changed.stream()
            .anyMatch(
                it ->
                    !ReplicaPlan.of(before.partitions().get(it))
                        .equals(ReplicaPlan.of(after.partitions().get(it))));
  }

  private static ObjectNode assignment(TopicImage topic) {
    return Json.ofVersion(3)
        .put(ID, topic.id().toString())
        .putPOJO("partitions", byPartition(topic, ReplicaSet::replicas))
        .putPOJO(ADDING, byPartition(topic, ReplicaSet::adding))
        .putPOJO(REMOVING, byPartition(topic, ReplicaSet::removing));
  }

  private static Map<Integer, List<Integer>> byPartition(
      TopicImage topic, Function<ReplicaSet, List<Integer>> brokers) {
    Map<Integer, List<Integer>> all = new TreeMap<>();
    topic
        .partitions()
        .forEach(partition -> all.put(all.size(), brokers.apply(partition.replicaSet())));
    all.values().removeIf(List::isEmpty);
    return all;
  }
}
