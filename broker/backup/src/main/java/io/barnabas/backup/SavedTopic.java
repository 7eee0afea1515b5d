package io.barnabas.backup;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.Fields;
import io.barnabas.remotelog.catalog.RemotePartition;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What a restore needs to know of a topic.
 *
 * @param replicas -1 if the topic is known only by its objects
 * @param epoch the highest leader epoch or partition epoch
 */
record SavedTopic(
    String name, Uuid id, int partitions, int replicas, int epoch, Map<String, String> configs) {
  private static final int ID_CHARS = 22;

  /** Omits the throttled-replicas configs, because they refer to broker ids. */
  static SavedTopic of(ClusterImage image, TopicImage topic) {
    Map<String, String> configs =
        new TreeMap<>(image.configs(ConfigResource.ofTopic(topic.name())));
    configs.keySet().removeIf(it -> it.endsWith(".replication.throttled.replicas"));
    configs.putAll(image.state(ConfigResource.ofTopic(topic.name())));
    List<PartitionImage> all = topic.partitions();
    return new SavedTopic(
        topic.name(),
        topic.id(),
        all.size(),
        all.stream()
            .mapToInt(it -> it.replicas().size() - it.replicaSet().removing().size())
            .max()
            .orElse(1),
        all.stream()
            .mapToInt(it -> Math.max(it.leaderEpoch(), it.partitionEpoch()))
            .max()
            .orElse(0),
        configs);
  }

  /** Parses a topic's folder name. Returns empty if the name has another format. */
  static Optional<SavedTopic> ofFolder(String folder) {
    int idAt = folder.length() - ID_CHARS;
    return !folder.matches("[\\w.-]+-[\\w-]{21}[AQgw]")
        ? Optional.empty()
        : Optional.of(unknown(folder.substring(0, idAt - 1), Uuid.parse(folder.substring(idAt))));
  }

  /**
   * Describes a topic whose configs are unknown, with unlimited retention so that no record is
   * lost.
   */
  static SavedTopic unknown(String name, Uuid id) {
    return new SavedTopic(
        name,
        id,
        1,
        -1,
        0,
        new TreeMap<>(
            Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1")));
  }

  /**
   * Also true for a promoted mirror topic, because its backup may end before the promotion's
   * markers.
   */
  boolean mayHaveBeenMirror() {
    return replicas < 0
        || configs.keySet().stream().anyMatch(it -> it.startsWith(LinkSettings.STORED));
  }

  boolean isCalled(String nameOrId) {
    return nameOrId.equals(name) || nameOrId.equals(id.toString());
  }

  String prefix() {
    return RemotePartition.prefixOf(name, id);
  }

  int replicasOn(int brokers, Consumer<String> out) {
    if (replicas > brokers) {
      out.accept(
          "The replication factor of %s falls from %d to %d".formatted(name, replicas, brokers));
    }
    return Math.min(replicas, brokers);
  }

  SavedTopic withPartitions(int count) {
    return new SavedTopic(name, id, count, replicas, epoch, configs);
  }

  SavedTopic withEpoch(int next) {
    return new SavedTopic(name, id, partitions, replicas, next, configs);
  }

  void write(DataOutput out) throws IOException {
    out.writeUTF(name);
    out.writeUTF(id.toString());
    out.writeInt(partitions);
    out.writeInt(replicas);
    out.writeInt(epoch);
    Fields.writeMap(out, configs);
  }

  static SavedTopic read(DataInput in) throws IOException {
    return new SavedTopic(
        in.readUTF(),
        Uuid.parse(in.readUTF()),
        in.readInt(),
        in.readInt(),
        in.readInt(),
        Fields.readMap(in));
  }
}
