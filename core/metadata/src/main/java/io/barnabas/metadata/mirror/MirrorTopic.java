package io.barnabas.metadata.mirror;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import io.barnabas.protocol.primitive.Uuid;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A topic that is or was a mirror; see {@link MirrorTopicDescription}. One config of the topic
 * holds its state, and one more each 64 partitions, which are parsed on demand.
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
  private static final String STATE = LinkSettings.STORED + "state";
  private static final String PARTITIONS = LinkSettings.STORED + "partitions.";
  static final String PROMOTED_MS = LinkSettings.STORED + "promoted.ms";
  private static final int PER_VALUE = 64;

  /** Empty for a topic that is unknown, or never was a mirror. */
  public static Optional<MirrorTopic> of(ClusterImage image, String name) {
    Map<String, String> stored = image.mirroring(ConfigResource.ofTopic(name));
    String state = stored.get(STATE);
    TopicImage topic = state == null ? null : image.topics().find(name);
    if (state == null || topic == null) {
      return Optional.empty();
    }
    String[] fields = state.split(" ", -1);
    return Optional.of(
        new MirrorTopic(
            topic,
            fields[0],
            MirrorState.valueOf(fields[1]),
            Long.parseLong(fields[2]),
            Uuid.parse(fields[3]),
            Long.parseLong(fields[4]),
            Boolean.parseBoolean(fields[5]),
            URLDecoder.decode(fields[6], StandardCharsets.UTF_8),
            stored));
  }

  /** In the order of their names, promoted ones too. */
  public static List<MirrorTopic> all(ClusterImage image) {
    return image.mirroring().keySet().stream()
        .filter(it -> it.type() == ConfigResource.Type.TOPIC)
        .sorted()
        .flatMap(it -> of(image, it.name()).stream())
        .toList();
  }

  public static List<MirrorTopic> all(ClusterImage image, String link) {
    return all(image).stream().filter(it -> it.link.equals(link)).toList();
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

  /** When it was promoted; -1 if it is not. */
  public long promotedMs() {
    return Long.parseLong(stored.getOrDefault(PROMOTED_MS, "-1"));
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
    String value = stored.getOrDefault(PARTITIONS + (number / PER_VALUE), "");
    int start = 0;
    int end = value.indexOf(';');
    for (int skip = number % PER_VALUE; skip > 0 && end >= 0; skip--) {
      start = end + 1;
      end = value.indexOf(';', start);
    }
    if (end <= start) {
      return MirrorPartition.NEW;
    }
    long[] fields =
        Stream.of(value.substring(start, end).split(" ")).mapToLong(Long::parseLong).toArray();
    return new MirrorPartition(
        fields[0] == 1,
        fields.length > 1
            ? new MirrorPartition.End(fields[1], fields[2], (int) fields[3])
            : MirrorPartition.End.NONE,
        fields.length > 4
            ? new MirrorPartition.Cut(fields[4], (int) fields[5])
            : MirrorPartition.Cut.NONE);
  }

  public List<MirrorPartition> partitions() {
    return IntStream.range(0, topic.partitions().size()).mapToObj(this::partition).toList();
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

  /** The configs that hold a topic's state. */
  static Map<String, String> store(MirrorTopicDescription topic) {
    Map<String, String> stored = new TreeMap<>();
    stored.put(
        STATE,
        "%s %s %s %s %s %s %s"
            .formatted(
                topic.link(),
                topic.state(),
                topic.revision(),
                topic.sourceTopicId(),
                topic.sinceMs(),
                topic.isFailover(),
                URLEncoder.encode(topic.sourceClusterId(), StandardCharsets.UTF_8)));
    List<MirrorPartition> all = topic.partitions();
    for (int first = 0; first < all.size(); first += PER_VALUE) {
      List<MirrorPartition> some = all.subList(first, Math.min(all.size(), first + PER_VALUE));
      if (!some.stream().allMatch(MirrorPartition.NEW::equals)) {
        stored.put(
            PARTITIONS + (first / PER_VALUE),
            some.stream().map(MirrorTopic::text).collect(Collectors.joining(";", "", ";")));
      }
    }
    return stored;
  }

  private static String text(MirrorPartition partition) {
    MirrorPartition.End end = partition.end();
    MirrorPartition.Cut cut = partition.cut();
    int fields =
        !cut.equals(MirrorPartition.Cut.NONE) ? 6 : !end.equals(MirrorPartition.End.NONE) ? 4 : 1;
    return LongStream.of(
            partition.hasBegun() ? 1 : 0,
            end.offset(),
            end.sourceOffset(),
            end.abortedTransactions(),
            cut.offset(),
            cut.leaderEpoch())
        .limit(fields)
        .mapToObj(Long::toString)
        .collect(Collectors.joining(" "));
  }
}
