package io.barnabas.metadata.mirror;

import static io.barnabas.metadata.mirror.MirrorSchema.PARTITIONS;
import static io.barnabas.metadata.mirror.MirrorSchema.PROMOTED_MS;
import static io.barnabas.metadata.mirror.MirrorSchema.TOPIC;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A current or former mirror topic; see {@link MirrorTopicDescription}. It is stored as one state
 * entry for the topic, plus one lazily parsed entry per 64 partitions.
 */
public record MirrorTopic(
    TopicImage topic,
    String link,
    MirrorState state,
    long revision,
    Uuid sourceTopicId,
    long sinceMs,
    boolean isFailover,
    String sourceClusterId,
    Map<String, String> stored) {
  private static final int PER_VALUE = 64;

  /** Empty for a topic that is unknown, or never was a mirror. */
  public static Optional<MirrorTopic> of(ClusterImage image, String name) {
    Map<String, String> stored = image.state(ConfigResource.ofTopic(name));
    TopicImage topic = stored.containsKey(TOPIC.name()) ? image.topics().find(name) : null;
    if (topic == null) {
      return Optional.empty();
    }
    MirrorSchema.Topic it = TOPIC.read(stored);
    return Optional.of(
        new MirrorTopic(
            topic,
            it.link(),
            it.state(),
            it.revision(),
            it.sourceTopicId(),
            it.sinceMs(),
            it.isFailover(),
            it.sourceClusterId(),
            stored));
  }

  /** Returns all mirror topics, including promoted ones, sorted by name. */
  public static List<MirrorTopic> all(ClusterImage image) {
    return image.state().keySet().stream()
        .filter(it -> it.type() == ConfigResource.Type.TOPIC)
        .sorted()
        .flatMap(it -> of(image, it.name()).stream())
        .toList();
  }

  public static List<MirrorTopic> all(ClusterImage image, String link) {
    return all(image).stream().filter(it -> it.link.equals(link)).toList();
  }

  /** Whether a link with these topics has promoted all of them. */
  public static boolean areAllPromoted(List<MirrorTopic> topics) {
    return !topics.isEmpty() && topics.stream().allMatch(MirrorTopic::isPromoted);
  }

  /** Whether a topic is a mirror that is not promoted. */
  public static boolean isReadOnly(ClusterImage image, String name) {
    return of(image, name).filter(it -> !it.isPromoted()).isPresent();
  }

  public String name() {
    return topic.name();
  }

  public boolean isPromoted() {
    return state == MirrorState.PROMOTED;
  }

  /** Returns the promotion time, or -1 if the topic is not promoted. */
  public long promotedMs() {
    return PROMOTED_MS.read(stored);
  }

  public MirrorCommand.Seen seen() {
    return new MirrorCommand.Seen(topic.id(), revision);
  }

  public boolean hasBegun(int partition) {
    return partition(partition).hasBegun();
  }

  public MirrorPartition.Cut cut(int partition) {
    return partition(partition).cut();
  }

  public MirrorPartition partition(int number) {
    List<MirrorPartition> some = PARTITIONS.at(number / PER_VALUE).read(stored);
    return number % PER_VALUE < some.size() ? some.get(number % PER_VALUE) : MirrorPartition.NEW;
  }

  public List<MirrorPartition> partitions() {
    return IntStream.range(0, topic.partitions().size()).mapToObj(this::partition).toList();
  }

  public Gaps gaps(int partition) {
    return MirrorSchema.GAPS.at(partition).read(stored);
  }

  /** Returns the gaps by partition number, omitting partitions without gaps. */
  public Map<String, Gaps> gaps() {
    return MirrorSchema.GAPS.readAll(stored);
  }

  public MirrorTopicDescription describe() {
    return new MirrorTopicDescription(
        name(),
        topic.id(),
        link,
        state,
        revision,
        sourceClusterId,
        sourceTopicId,
        sinceMs,
        isFailover,
        partitions());
  }

  /** The entries that hold a topic's state. */
  static Map<String, String> store(MirrorSchema.Topic topic, List<MirrorPartition> all) {
    Map<String, String> stored = new TreeMap<>();
    TOPIC.write(stored, topic);
    for (int first = 0; first < all.size(); first += PER_VALUE) {
      List<MirrorPartition> some = all.subList(first, Math.min(all.size(), first + PER_VALUE));
      if (!some.stream().allMatch(MirrorPartition.NEW::equals)) {
        PARTITIONS.at(first / PER_VALUE).write(stored, some);
      }
    }
    return stored;
  }
}
