package io.barnabas.metadata.mirror;

import static io.barnabas.protocol.mirror.MirrorState.DRAINING;
import static io.barnabas.protocol.mirror.MirrorState.MIRRORING;
import static io.barnabas.protocol.mirror.MirrorState.PAUSED;
import static io.barnabas.protocol.mirror.MirrorState.PROMOTED;
import static io.barnabas.protocol.mirror.MirrorState.SEALING;
import static io.barnabas.protocol.mirror.MirrorState.STOPPING;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.SchemaIdGaps;
import io.barnabas.metadata.image.StateKey;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.metadata.PartitionChangeRecord;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Seen;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Handles commands on the topics of one link. Each method returns the metadata records to write, or
 * throws {@link RefusedException}.
 */
public record TopicTransitions(ClusterImage image, String link, long nowMs) {
  private static final Set<MirrorState> FOLLOWING = Set.of(MIRRORING, PAUSED, DRAINING);

  /**
   * The most partitions per topic whose gaps are stored, because a topic's entries must fit in one
   * znode.
   */
  public static final int MAX_WITH_GAPS = 1_000;

  /** The entries that make a new topic a mirror. */
  public Map<String, String> create(String name, Uuid sourceTopicId) {
    LinkChange.allow(
        !ofLink(MirrorSchema.DELETED.at(name)),
        name + " was deleted here. Start it again to mirror it.");
    return mirroring(name, sourceTopicId, 1, List.of());
  }

  private Map<String, String> mirroring(
      String name, Uuid sourceTopicId, long revision, List<MirrorPartition> partitions) {
    requireLink();
    LinkChange.allow(
        !CoordinatorTopics.contains(name), "The internal topic " + name + " can't be mirrored.");
    String source = ofLink(MirrorSchema.SOURCE);
    if (source.isEmpty()) {
      throw new RefusedException(
          ErrorCode.INVALID_UPDATE_VERSION,
          "The mirror " + link + " has not reached its source yet.");
    }
    return MirrorTopic.store(
        new MirrorSchema.Topic(link, MIRRORING, revision, sourceTopicId, nowMs, false, source),
        partitions);
  }

  private <T> T ofLink(StateKey<T> key) {
    return key.below(MirrorLink.prefix(link)).get(image);
  }

  private void requireLink() {
    if (ofLink(MirrorSchema.REVISION) == 0) {
      throw MirrorLink.unknown(link);
    }
  }

  /**
   * A state transition. It is a no-op in the {@code done} states, and is rejected in any other
   * state outside {@code from}.
   */
  private record Rule(Set<MirrorState> from, MirrorState to, Set<MirrorState> done, String verb) {}

  public List<Message> change(MirrorCommand.Change command) {
    requireLink();
    Rule rule =
        switch (command.action()) {
          case PAUSE -> new Rule(Set.of(MIRRORING), PAUSED, Set.of(PAUSED), "pause");
          case RESUME -> new Rule(Set.of(PAUSED), MIRRORING, Set.of(MIRRORING, DRAINING), "resume");
          case CUTOVER ->
              new Rule(
                  Set.of(MIRRORING),
                  DRAINING,
                  Set.of(DRAINING, STOPPING, SEALING, PROMOTED),
                  "cut over");
          case CANCEL_CUTOVER ->
              new Rule(
                  Set.of(DRAINING), MIRRORING, Set.of(MIRRORING, PAUSED), "cancel the cutover of");
          case FAILOVER ->
              new Rule(FOLLOWING, STOPPING, Set.of(STOPPING, SEALING, PROMOTED), "fail over");
        };
    List<MirrorTopic> topics =
        command.topics().isEmpty()
            ? MirrorTopic.all(image, link).stream().filter(it -> !it.isPromoted()).toList()
            : command.topics().stream().distinct().map(this::named).toList();
    List<Message> records = new ArrayList<>();
    for (MirrorTopic topic : topics) {
      if (!rule.done.contains(topic.state())) {
        LinkChange.allow(
            rule.from.contains(topic.state()),
            "Can't %s %s: it is %s.".formatted(rule.verb, topic.name(), topic.state()));
        records.addAll(write(topic, rule.to, rule.to == STOPPING, topic.partitions()));
      }
    }
    return rule.to == STOPPING ? stopping(records) : records;
  }

  /**
   * Adds a gap in schema ids to the records of a link's first promotion. The source may have
   * assigned ids that were not copied, and may assign more.
   */
  private List<Message> stopping(List<Message> records) {
    List<MirrorTopic> all = MirrorTopic.all(image, link);
    // A topic that was promoted before the current mirrors began may be an earlier link's.
    long sinceMs = all.stream().mapToLong(MirrorTopic::sinceMs).max().orElse(0);
    return all.stream().anyMatch(it -> it.promotedMs() > sinceMs) ? records : withIdGap(records);
  }

  private List<Message> withIdGap(List<Message> records) {
    return records.isEmpty()
        ? records
        : Stream.<Message>concat(Stream.of(SchemaIdGaps.add(image, nowMs)), records.stream())
            .toList();
  }

  private MirrorTopic named(String name) {
    return MirrorTopic.of(image, name)
        .filter(it -> it.link().equals(link))
        .orElseThrow(
            () ->
                new RefusedException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "The mirror " + link + " has no topic " + name + "."));
  }

  /**
   * Returns the topic if it is still at the caller's revision and still follows its source; throws
   * otherwise.
   */
  public TopicImage following(Seen seen) {
    return find(seen, 0)
        .filter(it -> FOLLOWING.contains(it.state()))
        .orElseThrow(() -> changed(seen))
        .topic();
  }

  public List<Message> begin(List<MirrorCommand.Begun> topics) {
    List<Message> records =
        each(
            topics,
            MirrorCommand.Begun::topic,
            begun ->
                find(begun.topic(), 0)
                    .filter(it -> !it.isPromoted())
                    .map(it -> begin(it, begun.partitions()))
                    .orElse(List.of()));
    // The first copied records have the source's schema ids, even if its schemas are never copied.
    return MirrorTopic.all(image, link).stream()
            .anyMatch(it -> it.partitions().stream().anyMatch(MirrorPartition::hasBegun))
        ? records
        : withIdGap(records);
  }

  private List<Message> begin(MirrorTopic topic, List<Integer> numbers) {
    List<MirrorPartition> all = new ArrayList<>(topic.partitions());
    for (int number : numbers) {
      check(number >= 0 && number < all.size(), topic.name() + " has no partition " + number + ".");
      all.set(number, new MirrorPartition(true, all.get(number).end(), all.get(number).cut()));
    }
    return write(topic, topic.state(), topic.isFailover(), all);
  }

  public List<Message> noteGaps(MirrorCommand.NoteGaps command) {
    MirrorTopic topic = find(command.topic(), 0).orElseThrow(() -> changed(command.topic()));
    Map<String, String> noted = new TreeMap<>();
    int count = topic.gaps().size();
    for (var reported : command.gaps().entrySet()) {
      int number = reported.getKey();
      check(
          number >= 0 && number < topic.topic().partitions().size(),
          topic.name() + " has no partition " + number + ".");
      Gaps old = topic.gaps(number);
      Gaps next = old.orLater(reported.getValue());
      if (!next.equals(old) && (!old.equals(Gaps.NONE) || count++ < MAX_WITH_GAPS)) {
        MirrorSchema.GAPS.at(number).write(noted, next);
      }
    }
    return ConfigResource.ofTopic(topic.name()).changes(Map.of(), noted);
  }

  public List<Message> stop(List<Seen> topics) {
    return stopping(
        each(topics, it -> it, it -> advance(it, DRAINING, STOPPING, MirrorTopic::partitions)));
  }

  public List<Message> seal(List<MirrorCommand.Ends> topics) {
    return each(
        topics,
        MirrorCommand.Ends::topic,
        ends -> advance(ends.topic(), STOPPING, SEALING, it -> ended(it, ends)));
  }

  private List<MirrorPartition> ended(MirrorTopic topic, MirrorCommand.Ends ends) {
    if (!topic.topic().partitions().stream()
        .map(PartitionImage::leaderEpoch)
        .toList()
        .equals(ends.leaderEpochs())) {
      throw changed(ends.topic());
    }
    List<MirrorPartition> all = topic.partitions();
    check(
        ends.ends().size() == all.size() && ends.ends().stream().allMatch(it -> it.offset() >= 0),
        "Each partition of " + topic.name() + " needs an end.");
    return IntStream.range(0, all.size())
        .mapToObj(
            it ->
                new MirrorPartition(all.get(it).hasBegun(), ends.ends().get(it), all.get(it).cut()))
        .toList();
  }

  public List<Message> promote(List<Seen> topics) {
    return each(topics, it -> it, it -> advance(it, SEALING, PROMOTED, MirrorTopic::partitions));
  }

  private List<Message> advance(
      Seen seen,
      MirrorState from,
      MirrorState to,
      Function<MirrorTopic, List<MirrorPartition>> partitions) {
    if (find(seen, 1).filter(it -> it.state() == to).isPresent()) {
      return List.of();
    }
    MirrorTopic topic =
        find(seen, 0).filter(it -> it.state() == from).orElseThrow(() -> changed(seen));
    return write(topic, to, topic.isFailover(), partitions.apply(topic));
  }

  public List<Message> cut(List<MirrorCommand.TopicCut> topics) {
    return each(topics, MirrorCommand.TopicCut::topic, this::cut);
  }

  private List<Message> cut(MirrorCommand.TopicCut cut) {
    Seen seen = cut.topic();
    TopicImage topic = image.topics().find(seen.id());
    if (topic == null) {
      throw changed(seen);
    }
    int count = topic.partitions().size();
    check(
        cut.sourceRevision() < Long.MAX_VALUE / 2
            && cut.offsets().entrySet().stream()
                .allMatch(it -> it.getKey() >= 0 && it.getKey() < count && it.getValue() >= 0),
        "The cut of " + topic.name() + " is out of range.");
    long revision = Math.max(seen.revision(), cut.sourceRevision()) + 1;
    if (find(seen, revision - seen.revision()).filter(it -> isCut(it, cut)).isPresent()) {
      return List.of();
    }
    Optional<MirrorTopic> old = MirrorTopic.of(image, topic.name());
    boolean isMirror = MirrorTopic.isReadOnly(image, topic.name());
    if (isMirror) {
      following(seen);
    } else if (old.map(MirrorTopic::revision).orElse(0L) != seen.revision()
        || cut.offsets().size() != count) {
      throw changed(seen);
    }
    List<MirrorPartition> all =
        new ArrayList<>(
            old.map(MirrorTopic::partitions)
                .orElse(Collections.nCopies(count, MirrorPartition.NEW)));
    cut.offsets()
        .forEach(
            (number, offset) ->
                all.set(
                    number,
                    new MirrorPartition(
                        false,
                        MirrorPartition.End.NONE,
                        new MirrorPartition.Cut(
                            offset, topic.partitions().get(number).leaderEpoch() + 1))));
    Map<String, String> stored = mirroring(topic.name(), cut.sourceTopicId(), revision, all);
    old.ifPresent(it -> keepGaps(it, stored));
    cut.offsets().keySet().forEach(it -> MirrorSchema.GAPS.at(it).write(stored, Gaps.NONE));
    List<Message> records = replace(topic.name(), stored);
    records.addAll(epochsUpTo(topic, all));
    return records;
  }

  private static boolean isCut(MirrorTopic topic, MirrorCommand.TopicCut cut) {
    return topic.state() == MIRRORING
        && topic.sourceTopicId().equals(cut.sourceTopicId())
        && cut.offsets().entrySet().stream()
            .allMatch(it -> topic.cut(it.getKey()).offset() == it.getValue());
  }

  /**
   * Completes truncations whose leader epoch bumps were never written, which an interrupted
   * ZooKeeper write can cause.
   */
  public static List<Message> completeCuts(ClusterImage image) {
    return MirrorTopic.all(image).stream()
        .flatMap(it -> epochsUpTo(it.topic(), it.partitions()).stream())
        .toList();
  }

  private static List<Message> epochsUpTo(TopicImage topic, List<MirrorPartition> cuts) {
    return IntStream.range(0, cuts.size())
        .filter(it -> topic.partitions().get(it).leaderEpoch() < cuts.get(it).cut().leaderEpoch())
        .<Message>mapToObj(
            it ->
                new PartitionChangeRecord()
                    .topicId(topic.id())
                    .partitionId(it)
                    .leader(topic.partitions().get(it).leader()))
        .toList();
  }

  private static <T> List<Message> each(
      List<T> parts, Function<T, Seen> topic, Function<T, List<Message>> change) {
    check(
        parts.stream().map(topic).map(Seen::id).distinct().count() == parts.size(),
        "Each topic must appear at most once.");
    return parts.stream().flatMap(it -> change.apply(it).stream()).toList();
  }

  private Optional<MirrorTopic> find(Seen seen, long revisionsLater) {
    return Optional.ofNullable(image.topics().find(seen.id()))
        .flatMap(it -> MirrorTopic.of(image, it.name()))
        .filter(it -> it.link().equals(link) && it.revision() == seen.revision() + revisionsLater);
  }

  private List<Message> write(
      MirrorTopic old, MirrorState state, boolean isFailover, List<MirrorPartition> partitions) {
    long revision = old.revision() + (state == old.state() ? 0 : 1);
    var next =
        new MirrorSchema.Topic(
            link,
            state,
            revision,
            old.sourceTopicId(),
            old.sinceMs(),
            isFailover,
            old.sourceClusterId());
    Map<String, String> stored = MirrorTopic.store(next, partitions);
    if (state == PROMOTED) {
      MirrorSchema.PROMOTED_MS.write(stored, nowMs);
    }
    keepGaps(old, stored);
    List<Message> records = replace(old.name(), stored);
    if (state == PROMOTED) {
      // After a failback, the topic still has the read-only lock from the original cutover. Remove
      // it.
      ConfigResource topic = ConfigResource.ofTopic(old.name());
      Map<String, String> lock = new TreeMap<>(image.configs(topic));
      lock.keySet().retainAll(Set.of(TopicLock.SETTING));
      records.addAll(topic.changes(lock, Map.of()));
    }
    return records;
  }

  private static void keepGaps(MirrorTopic old, Map<String, String> stored) {
    old.gaps().forEach((number, gaps) -> MirrorSchema.GAPS.at(number).write(stored, gaps));
  }

  /**
   * Replaces only the topic's mirror entries. Other state is kept, including entries added by later
   * releases.
   */
  private List<Message> replace(String topic, Map<String, String> stored) {
    ConfigResource resource = ConfigResource.ofTopic(topic);
    Map<String, String> own = new TreeMap<>(image.state(resource));
    own.keySet().removeIf(it -> it.startsWith(ClusterState.PREFIX));
    return resource.changes(own, stored);
  }

  private RefusedException changed(Seen seen) {
    TopicImage topic = image.topics().find(seen.id());
    return new RefusedException(
        ErrorCode.INVALID_UPDATE_VERSION,
        "The topic "
            + (topic == null ? seen.id() : topic.name())
            + " has changed meanwhile. Try again.");
  }

  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw RefusedException.invalidRequest(otherwise);
    }
  }
}
