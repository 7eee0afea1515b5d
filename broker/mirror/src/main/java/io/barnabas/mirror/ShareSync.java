package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Copies the start offsets of a link's share groups, so that they are in place for a failover. Only
 * offsets known to be copies are lowered or deleted; any other offset that is ahead of the source
 * is reported. Confined to the home shard.
 */
final class ShareSync {
  static final Comparator<TopicPartition> BY_TOPIC =
      Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

  private static final int AT_ONCE = 4;
  private static final String AFTER_FAILOVER = ". After a failover, reset it instead";

  private final String link;
  private final Destination local;

  /**
   * The groups with copied start offsets. They are queried even if the source no longer lists them.
   */
  private final Map<String, Copies> known = new TreeMap<>();

  /**
   * A group's copied start offsets.
   *
   * @param coordinator the group's coordinator at the source
   * @param missed the copied partitions for which the source had no offset in the last round
   */
  private record Copies(
      int coordinator, Map<TopicPartition, Long> starts, Set<TopicPartition> missed) {}

  ShareSync(String link, Destination local) {
    this.link = link;
    this.local = local;
  }

  /**
   * Copies the start offsets of all share groups.
   *
   * @param groups the source's groups, already listed
   * @param skipped receives, by group, the reason why it was not copied
   */
  CompletionStage<Void> copy(
      SourceGroups groups, Map<String, MirrorTopic> topics, Map<String, Note> skipped) {
    known
        .values()
        .forEach(it -> it.starts.keySet().removeIf(at -> !topics.containsKey(at.topic())));
    known.values().removeIf(it -> it.starts.isEmpty());
    groups
        .shareGroups()
        .forEach(
            (group, broker) ->
                known.merge(
                    group,
                    new Copies(broker, new HashMap<>(), new HashSet<>()),
                    (old, _) -> new Copies(broker, old.starts, old.missed)));
    return known.isEmpty()
        ? Stages.done()
        : local
            .progress(link, topics.values())
            .thenCompose(
                logs ->
                    Stages.each(
                        local.home(),
                        new TreeMap<>(known).entrySet(),
                        AT_ONCE,
                        it ->
                            new Turn(it.getKey(), it.getValue(), groups, topics, logs, skipped)
                                .run()));
  }

  /** Copies one group once. */
  private final class Turn {
    private final String group;
    private final Copies copies;
    private final SourceGroups groups;
    private final Map<String, MirrorTopic> topics;
    private final Map<TopicPartition, MirrorProgress> logs;
    private final Map<String, Note> skipped;
    private final Set<TopicPartition> missedBefore;
    private final Map<TopicPartition, Long> changes = new TreeMap<>(BY_TOPIC);

    Turn(
        String group,
        Copies copies,
        SourceGroups groups,
        Map<String, MirrorTopic> topics,
        Map<TopicPartition, MirrorProgress> logs,
        Map<String, Note> skipped) {
      this.group = group;
      this.copies = copies;
      this.groups = groups;
      this.topics = topics;
      this.logs = logs;
      this.skipped = skipped;
      this.missedBefore = Set.copyOf(copies.missed);
      copies.missed.clear();
    }

    CompletionStage<Void> run() {
      return groups
          .shareStarts(group, copies.coordinator)
          .thenCompose(
              theirs -> {
                Set<TopicPartition> names = new TreeSet<>(BY_TOPIC);
                names.addAll(theirs.keySet());
                names.addAll(copies.starts.keySet());
                return Stages.each(local.home(), names, AT_ONCE, it -> compare(it, theirs.get(it)));
              })
          .thenCompose(_ -> set())
          .exceptionally(
              recovery(
                  failure -> {
                    String reason =
                        "its start offsets are not copied: " + Responses.messageOf(failure);
                    skip(reason);
                    if (!groups.shareGroups().containsKey(group)) {
                      known.remove(group);
                    } else if (!(Stages.causeOf(failure) instanceof RefusedException refused)
                        || refused.error().isRetriable()) {
                      retry(reason);
                    }
                    return null;
                  }));
    }

    private CompletionStage<Void> compare(
        TopicPartition name, @Nullable DescribeShareGroupOffsetsResponsePartition theirs) {
      MirrorTopic topic = topics.get(name.topic());
      MirrorProgress log = logs.get(name);
      // Outside COPYING, the source's offsets may refer to different records.
      if (topic == null || log == null || log.phase() != MirrorProgress.Phase.COPYING) {
        if (theirs != null
            && !copies.starts.containsKey(name)
            && MirrorTopic.of(local.image(), name.topic())
                .filter(it -> it.link().equals(link) && it.state() != MirrorState.PROMOTED)
                .isPresent()) {
          skip("its start offset in %s waits until that partition is being copied".formatted(name));
        }
        return Stages.done();
      }
      if (theirs != null && Responses.error(theirs.errorCode()).isRetriable()) {
        retry(
            "the source responds with %s for %s"
                .formatted(Responses.error(theirs.errorCode()), name));
        return Stages.done();
      }
      long start = log.logStartOffset();
      long end = log.highWatermark();
      var copied = new Comparison.Logs(new LogRange(start, start, end), start, end, -1);
      var key = new SharePartitionKey(group, topic.topic().id(), name.partition());
      return local
          .shareStates()
          .summarize(key)
          .thenCompose(
              here -> {
                long ours = here.startOffset();
                copies.starts.computeIfPresent(name, (_, copy) -> copy == ours ? copy : null);
                if (theirs != null) {
                  return decide(
                      name, key, new ShareStart(copied, theirs.startOffset(), theirs.lag(), ours));
                }
                if (copies.starts.containsKey(name)) {
                  // Delete the copy only on the second miss, because the source topic may just have
                  // been deleted.
                  copies.missed.add(name);
                  if (missedBefore.contains(name)) {
                    changes.put(name, -1L);
                  }
                }
                return Stages.done();
              });
    }

    private CompletionStage<Void> decide(
        TopicPartition name, SharePartitionKey key, ShareStart found) {
      // Ignore the lag: a start offset beyond the source's stored offset would look wrong once more
      // records arrive.
      var stored = new ShareStart(found.log(), found.theirs(), -1, found.ours());
      if (found.ours() == stored.wanted()) {
        copies.starts.put(name, found.ours());
      } else if (stored.isToBeSet() || (found.theirs() >= 0 && copies.starts.containsKey(name))) {
        changes.put(name, stored.wanted());
      } else {
        // The note is still shown after a failover, when deleting the offsets would make the group
        // start at the log end.
        String advice = found.theirs() < 0 ? "" : AFTER_FAILOVER;
        return local
            .faultOf(link, key, found)
            .thenAccept(
                fault -> {
                  if (!fault.isEmpty()) {
                    skip(found.faultIn(name) + advice);
                  }
                });
      }
      return Stages.done();
    }

    /**
     * Applies the changes, except for topics that changed, as by a failover, while the source was
     * being queried.
     */
    private CompletionStage<Void> set() {
      changes.keySet().removeIf(it -> !isUnchanged(Objects.requireNonNull(topics.get(it.topic()))));
      return changes.isEmpty()
          ? Stages.done()
          : local
              .createOffsetsTopic()
              .thenCompose(_ -> local.setShareStarts(group, changes))
              .thenRun(
                  () -> {
                    copies.starts.putAll(changes);
                    copies.starts.values().removeIf(it -> it < 0);
                  });
    }

    private boolean isUnchanged(MirrorTopic topic) {
      return MirrorTopic.of(local.image(), topic.name())
          .map(MirrorTopic::seen)
          .equals(Optional.of(topic.seen()));
    }

    /** Records a retriable problem, which raises an alert if it persists. */
    private void retry(String reason) {
      groups.pending().add(new Note("share group", group, reason));
    }

    private void skip(String reason) {
      skipped.putIfAbsent(group, new Note("share group", group, reason));
    }
  }
}
