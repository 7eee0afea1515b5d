package io.barnabas.metadata.image;

import io.barnabas.protocol.primitive.Uuid;
import java.util.Collection;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/** All topics, by id and by name. */
public final class TopicsImage {
  static final TopicsImage EMPTY =
      new TopicsImage(
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          0);

  private final PMap<Uuid, TopicImage> byId;
  private final PMap<String, Uuid> idByName;

  /** Names by what they are as part of a metric's name, where that is not the same. */
  private final PMap<String, String> nameByMetricName;

  /** The names that have capital letters, by their lower-case form. */
  private final PMap<String, PSet<String>> capitalized;

  private final long partitionCount;

  private TopicsImage(
      PMap<Uuid, TopicImage> byId,
      PMap<String, Uuid> idByName,
      PMap<String, String> nameByMetricName,
      PMap<String, PSet<String>> capitalized,
      long partitionCount) {
    this.capitalized = capitalized;
    this.partitionCount = partitionCount;
    this.byId = byId;
    this.idByName = idByName;
    this.nameByMetricName = nameByMetricName;
  }

  /** A topic by its name, null where there is none. */
  public @Nullable TopicImage find(String name) {
    Uuid id = idByName.get(name);
    return id == null ? null : byId.get(id);
  }

  /** A topic by its id, null where there is none. */
  public @Nullable TopicImage find(Uuid id) {
    return byId.get(id);
  }

  /** A partition by its topic's name, null where there is none. */
  public @Nullable PartitionImage findPartition(String name, int number) {
    TopicImage topic = find(name);
    return topic == null ? null : topic.partition(number);
  }

  /** All of them, in no order that means anything. */
  public Collection<TopicImage> all() {
    return byId.values();
  }

  /** The partitions of all topics. */
  public long partitionCount() {
    return partitionCount;
  }

  public int size() {
    return byId.size();
  }

  /**
   * The topic whose name differs from this one only by {@code .} in the place of {@code _}, so that
   * their metrics could not be told apart; null where there is none.
   */
  public @Nullable String findCollision(String name) {
    return hasCollisionChars(name) ? nameByMetricName.get(metricName(name)) : null;
  }

  /** The names of the topics that equal this name if case is ignored. */
  public Stream<String> spellingsOf(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return Stream.concat(
        Stream.of(lower).filter(idByName::containsKey),
        capitalized.getOrDefault(lower, HashTreePSet.empty()).stream());
  }

  private PMap<String, PSet<String>> capitalizedAfter(
      String name, BiFunction<PSet<String>, String, PSet<String>> change) {
    String lower = name.toLowerCase(Locale.ROOT);
    if (lower.equals(name)) {
      return capitalized;
    }
    PSet<String> names = change.apply(capitalized.getOrDefault(lower, HashTreePSet.empty()), name);
    return names.isEmpty() ? capitalized.minus(lower) : capitalized.plus(lower, names);
  }

  TopicsImage with(TopicImage topic) {
    PMap<Uuid, TopicImage> topics = byId.plus(topic.id(), topic);
    long count = partitionCountWithout(topic) + topic.partitions().size();
    if (byId.containsKey(topic.id())) {
      return new TopicsImage(topics, idByName, nameByMetricName, capitalized, count);
    }
    String name = topic.name();
    return new TopicsImage(
        topics,
        idByName.plus(name, topic.id()),
        hasCollisionChars(name) ? nameByMetricName.plus(metricName(name), name) : nameByMetricName,
        capitalizedAfter(name, PSet::plus),
        count);
  }

  TopicsImage without(TopicImage topic) {
    return new TopicsImage(
        byId.minus(topic.id()),
        idByName.minus(topic.name()),
        nameByMetricName.minus(metricName(topic.name())),
        capitalizedAfter(topic.name(), PSet::minus),
        partitionCountWithout(topic));
  }

  private long partitionCountWithout(TopicImage topic) {
    TopicImage known = byId.get(topic.id());
    return partitionCount - (known == null ? 0 : known.partitions().size());
  }

  private static boolean hasCollisionChars(String name) {
    return name.indexOf('.') >= 0 || name.indexOf('_') >= 0;
  }

  private static String metricName(String name) {
    return name.replace('.', '_');
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TopicsImage that && byId.equals(that.byId);
  }

  @Override
  public int hashCode() {
    return byId.hashCode();
  }
}
