package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorAnswer.Origin;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the offsets at which each group would resume in the two clusters, batched by local
 * coordinator. Single-use, and confined to the home shard.
 */
final class GroupComparison {
  private static final long POLL_MS = 500;
  private static final int COORDINATORS_AT_ONCE = 4;
  private static final String EXCLUDE = ", or exclude it in " + LinkSettings.GROUPS_EXCLUDE;

  /** The configs that determine which records a share group receives, with their defaults. */
  private static final Map<String, String> SHARE_SETTINGS =
      Map.of("share.isolation.level", "read_uncommitted", "share.auto.offset.reset", "latest");

  private final String link;
  private final NameFilter filter;
  private final Destination local;
  private final Source source;
  private final Map<TopicPartition, Comparison.Logs> logs;
  private final Map<String, List<Difference>> found = new TreeMap<>();
  private final Set<String> compared = new HashSet<>();

  /** Maps each local share group to whether it has members. */
  private final Map<String, Boolean> shareGroupsHere = new HashMap<>();

  private final Set<String> consumerGroupsHere = new HashSet<>();

  /**
   * The range of source offsets seen for each group that differed. A copy of any offset in that
   * range is correct.
   */
  private final Map<Place, LongSummaryStatistics> seen = new HashMap<>();

  private final Map<String, Map<TopicPartition, Long>> shareStarts = new TreeMap<>();

  private record Place(String group, TopicPartition partition) {}

  /** {@code logs} holds the partitions to compare, and must be filled before the run. */
  GroupComparison(
      MirrorLink link,
      Destination local,
      Source source,
      Map<TopicPartition, Comparison.Logs> logs) {
    this.link = link.name();
    this.filter = link.groups();
    this.local = local;
    this.source = source;
    this.logs = logs;
  }

  /** Returns the number of groups that have offsets in these partitions at the source. */
  int count() {
    return compared.size();
  }

  /**
   * Returns the start offsets to set for share groups whose local start offset is missing or below
   * the source's.
   */
  Map<String, Map<TopicPartition, Long>> shareStarts() {
    return shareStarts;
  }

  CompletionStage<List<Difference>> run(long deadlineMs) {
    return logs.isEmpty()
        ? CompletableFuture.completedStage(List.of())
        : round(_ -> true, deadlineMs);
  }

  private CompletionStage<List<Difference>> round(Predicate<String> isOpen, long deadlineMs) {
    SourceGroups groups = new SourceGroups(source, filter);
    Set<String> topics =
        logs.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    found.keySet().removeIf(isOpen);
    return groups
        .list()
        .thenCompose(listed -> groups.probeAccess().thenApply(_ -> listed))
        .thenCompose(
            listed -> {
              List<Integer> coordinators = local.groupCoordinators();
              if (coordinators.isEmpty()) {
                return compare(groups, listed, List.of(), topics, isOpen);
              }
              Map<Integer, List<String>> theirs =
                  listed.stream().collect(Collectors.groupingBy(local::coordinatorOf));
              return Stages.each(
                  local.home(),
                  coordinators,
                  COORDINATORS_AT_ONCE,
                  it ->
                      local
                          .offsets(link, it)
                          .thenCompose(
                              here ->
                                  compare(
                                      groups,
                                      theirs.getOrDefault(it, List.of()),
                                      here.groups(),
                                      topics,
                                      isOpen)));
            })
        .thenCompose(
            _ ->
                Stages.each(
                    local.home(),
                    groups.shareGroups().entrySet(),
                    COORDINATORS_AT_ONCE,
                    it ->
                        isOpen.test(it.getKey())
                            ? compareShareGroup(groups, it.getKey(), it.getValue())
                            : Stages.done()))
        .thenCompose(_ -> conclude(groups, isOpen, deadlineMs));
  }

  private CompletionStage<List<Difference>> conclude(
      SourceGroups groups, Predicate<String> isOpen, long deadlineMs) {
    groups.denied().forEach((group, it) -> add(group, it.as(Severity.LASTING, "")));
    groups.pending().forEach(it -> add(it.name(), it.as(Severity.PASSING, "")));
    Set<String> passing = new HashSet<>(found.keySet());
    passing.removeIf(
        group ->
            found.getOrDefault(group, List.of()).stream()
                .noneMatch(it -> it.severity() == Severity.PASSING));
    if (passing.isEmpty() || local.nowMs() >= deadlineMs) {
      return CompletableFuture.completedStage(
          found.values().stream().flatMap(List::stream).distinct().toList());
    }
    // After a failed listing it is unknown which groups were left out.
    Predicate<String> next = passing.contains("*") ? isOpen.or("*"::equals) : passing::contains;
    return Stages.after(local.home(), POLL_MS).thenCompose(_ -> round(next, deadlineMs));
  }

  private CompletionStage<Void> compare(
      SourceGroups groups,
      Collection<String> listed,
      List<MirrorAnswer.Group> ours,
      Set<String> topics,
      Predicate<String> isOpen) {
    Map<String, MirrorAnswer.Group> here = new HashMap<>();
    Set<String> asked = new TreeSet<>(listed);
    for (MirrorAnswer.Group group : ours) {
      here.put(group.id(), group);
      if (group.isShareGroup()) {
        shareGroupsHere.put(group.id(), group.hasMembers());
      } else {
        consumerGroupsHere.add(group.id());
      }
      if (filter.test(group.id())
          && group.offsets().stream().anyMatch(it -> topics.contains(it.topic()) && !isLocal(it))) {
        asked.add(group.id());
      }
    }
    asked.removeIf(isOpen.negate());
    return groups.read(
        asked,
        topics::contains,
        false,
        (id, offsets) -> {
          compare(
              here.getOrDefault(id, new MirrorAnswer.Group(id, false, false, List.of())),
              offsets,
              groups.mayHaveMembers(id));
          return Stages.done();
        });
  }

  private static boolean isLocal(MirrorAnswer.Offset offset) {
    return offset.origin() == Origin.CONSUMER || offset.origin() == Origin.JUMP;
  }

  private void compare(
      MirrorAnswer.Group here, List<SourceGroups.Offset> atSource, boolean isActiveAtSource) {
    Map<TopicPartition, MirrorAnswer.Offset> ours = new LinkedHashMap<>();
    here.offsets().stream()
        .filter(it -> it.offset() >= 0)
        .forEach(it -> ours.put(new TopicPartition(it.topic(), it.partition()), it));
    for (SourceGroups.Offset theirs : atSource) {
      TopicPartition name = new TopicPartition(theirs.topic(), theirs.partition());
      compared.add(here.id());
      compare(here, name, ours.remove(name), theirs.offset());
    }
    ours.entrySet()
        .removeIf(it -> isActiveAtSource && isFill(it.getValue(), logs.get(it.getKey())));
    ours.forEach((name, it) -> compare(here, name, it, -1));
  }

  /** Whether the link may have set the offset for members that have not committed yet. */
  private static boolean isFill(MirrorAnswer.Offset ours, Comparison.@Nullable Logs log) {
    return log != null && ours.origin() == Origin.LINK && ours.offset() <= log.start();
  }

  /**
   * Compares a group's offset in one partition.
   *
   * @param theirs the offset at the source, or -1 for none
   */
  private void compare(
      MirrorAnswer.Group group,
      TopicPartition name,
      MirrorAnswer.@Nullable Offset ours,
      long theirs) {
    Comparison.Logs log = logs.get(name);
    // After a promotion, the local group advances independently of the source.
    if (log == null || (ours != null && isLocal(ours) && (theirs < 0 || log.isFinal()))) {
      return;
    }
    // The group has moved here and continues from the copied offset, while its offsets at the
    // source may expire.
    if (theirs < 0 && ours != null && group.hasMembers()) {
      return;
    }
    Place place = new Place(group.id(), name);
    LongSummaryStatistics range = seen.getOrDefault(place, new LongSummaryStatistics());
    range.accept(theirs);
    // A group whose offset is below the source's log start offset is reset in either cluster.
    boolean lacksRecords =
        theirs >= 0
            && !log.isFinal()
            && range.getMax() >= log.sourceStart()
            && range.getMax() < log.here().start();
    // Wait until the link overwrites an offset that was reset locally (origin JUMP). Otherwise a
    // member that starts now would inherit that origin.
    boolean awaitsCopy = ours != null && ours.origin() == Origin.JUMP && !group.hasMembers();
    if (ours != null && !lacksRecords && agree(ours, range, log)) {
      if (awaitsCopy) {
        String reason = "in %s it was reset here, and awaits the next copy".formatted(name);
        add(group.id(), new Note("group", group.id(), reason).as(Severity.PASSING, name.topic()));
      }
      return;
    }
    seen.put(place, range);
    Origin origin = ours == null ? Origin.LINK : ours.origin();
    boolean isFurther = ours != null && ours.offset() > theirs;
    Severity severity = log.isFinal() ? Severity.LASTING : Severity.PASSING;
    String why = group.hasMembers() ? ", where it has members" : "";
    if (group.isShareGroup()) {
      severity = Severity.LASTING;
      why = ", where it is a share group. Delete the share group" + EXCLUDE;
    } else if (lacksRecords && origin != Origin.CONSUMER) {
      severity = Severity.LASTING;
      why =
          ", where the log starts at %d. Let the group consume up to that offset at the source%s"
              .formatted(log.here().start(), EXCLUDE);
    } else if (theirs < 0 && log.isFinal()) {
      severity = Severity.REMARK;
    } else if (isFurther && origin == Origin.JUMP) {
      severity = Severity.LASTING;
      why =
          ", so it may skip records. Stop its members and reset it here until --verify passes"
              + EXCLUDE;
    } else if (isFurther && origin == Origin.CONSUMER) {
      severity = Severity.REMARK;
      why = ", because its consumers have read further here";
    } else if (theirs < 0 && origin == Origin.EARLIER) {
      severity = Severity.REMARK;
      why =
          ", committed before mirroring began. The group resumes there unless you delete that offset";
    }
    String reason =
        "in %s it has %s at the source and %s here%s"
            .formatted(name, shown(theirs), shown(ours == null ? -1 : ours.offset()), why);
    add(group.id(), new Note("group", group.id(), reason).as(severity, name.topic()));
  }

  /** An offset outside the log is clamped to the log's start or end when it is copied. */
  private static boolean agree(
      MirrorAnswer.Offset ours, LongSummaryStatistics theirs, Comparison.Logs log) {
    return theirs.getMax() < 0
        ? ours.origin() == Origin.EARLIER && ours.offset() <= log.start()
        : Math.max(ours.offset(), log.start()) >= Math.min(theirs.getMin(), log.sourceEnd())
            && ours.offset() <= Math.max(theirs.getMax(), log.start());
  }

  static String shown(long offset) {
    return offset < 0 ? "no offset" : "offset " + offset;
  }

  /**
   * A share group without local start offsets would start at the log end, and skip its unprocessed
   * records.
   */
  private CompletionStage<?> compareShareGroup(SourceGroups groups, String group, int broker) {
    Note lacking =
        new Note(
            "share group",
            group,
            "its offsets and settings can't be read from the source. Fix the link's access to the group"
                + EXCLUDE);
    return groups
        .shareStarts(group, broker)
        .thenCompose(
            starts -> {
              starts.keySet().retainAll(logs.keySet());
              return Stages.each(
                      local.home(),
                      starts.entrySet(),
                      COORDINATORS_AT_ONCE,
                      it -> compareShareStart(group, it.getKey(), it.getValue()))
                  .thenCompose(
                      _ ->
                          starts.keySet().stream()
                                  .map(logs::get)
                                  .allMatch(it -> it == null || it.isFinal())
                              ? Stages.done()
                              : compareShareSettings(group));
            })
        .exceptionally(
            recovery(
                failure -> {
                  add(
                      group,
                      lacking.as(
                          Responses.isDenial(failure) ? Severity.LASTING : Severity.PASSING, ""));
                  return null;
                }));
  }

  private CompletionStage<Void> compareShareSettings(String group) {
    var asked =
        new DescribeConfigsRequest.DescribeConfigsResource()
            .resourceType(ConfigResource.Type.GROUP.id())
            .resourceName(group)
            .configurationKeys(null);
    Map<String, String> ours = local.image().configs(ConfigResource.ofGroup(group));
    return source
        .ask(
            ApiKey.DESCRIBE_CONFIGS,
            new DescribeConfigsRequest().resources(List.of(asked)),
            DescribeConfigsResponse.class)
        .thenAccept(
            response -> {
              var result = response.results().getFirst();
              Responses.check(result.errorCode(), "Reading the settings of " + group);
              for (var theirs : result.configs()) {
                String usual = SHARE_SETTINGS.get(theirs.name());
                if (usual != null
                    && !ours.getOrDefault(theirs.name(), usual).equals(theirs.value())) {
                  String reason =
                      "it has %s=%s at the source. Set that here by kafka-configs.sh --group%s"
                          .formatted(theirs.name(), theirs.value(), EXCLUDE);
                  add(group, new Note("share group", group, reason).as(Severity.LASTING, ""));
                }
              }
            });
  }

  private CompletionStage<Void> compareShareStart(
      String group, TopicPartition name, DescribeShareGroupOffsetsResponsePartition theirs) {
    TopicImage topic = local.image().topics().find(name.topic());
    var key =
        new SharePartitionKey(group, topic == null ? Uuid.ZERO : topic.id(), name.partition());
    CompletionStage<Long> start =
        topic != null && shareGroupsHere.containsKey(group)
            ? local.shareStates().summarize(key).thenApply(ShareStateSummary::startOffset)
            : CompletableFuture.completedStage(-1L);
    return start.thenCompose(
        ours -> {
          var verdict =
              new ShareStart(
                  Objects.requireNonNull(logs.get(name)), theirs.startOffset(), theirs.lag(), ours);
          if (verdict.isToBeSet()) {
            noteShareBehind(group, name, verdict);
            return Stages.done();
          }
          return local
              .faultOf(link, key, verdict)
              .thenAccept(
                  fault -> {
                    if (!fault.isEmpty()) {
                      String reason = verdict.faultIn(name) + EXCLUDE;
                      add(
                          group,
                          new Note("share group", group, reason)
                              .as(Severity.LASTING, name.topic()));
                    }
                  });
        });
  }

  private void noteShareBehind(String group, TopicPartition name, ShareStart start) {
    if (consumerGroupsHere.contains(group)) {
      String reason = "a consumer group has its name here. Delete the consumer group" + EXCLUDE;
      add(group, new Note("share group", group, reason).as(Severity.LASTING, name.topic()));
    } else if (shareGroupsHere.getOrDefault(group, false)) {
      // With a start offset, the members will consume until they reach the source's start offset.
      Severity severity = start.ours() < 0 ? Severity.LASTING : Severity.PASSING;
      String reason =
          "it is behind here, and its start offsets can't be set while it has members. Stop them"
              + EXCLUDE;
      add(group, new Note("share group", group, reason).as(severity, name.topic()));
    } else {
      shareStarts
          .computeIfAbsent(group, _ -> new TreeMap<>(ShareSync.BY_TOPIC))
          .put(name, start.wanted());
      String reason = "its start offsets here await the next copy";
      add(group, new Note("share group", group, reason).as(Severity.REMARK, ""));
    }
  }

  private void add(String group, Difference difference) {
    found.computeIfAbsent(group, _ -> new ArrayList<>()).add(difference);
  }
}
