package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.mirrorsource.SourceCluster;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeGroupsResponse;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.ListGroupsResponse.ListedGroup;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.mirror.LinkSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads groups and their offsets once from a source that runs Kafka 2.1 or later. A failure for one
 * broker or group does not affect the others. Confined to the home shard.
 */
final class SourceGroups {
  private static final int BATCH = 100;
  private static final int SINGLE_FIND_VERSION = 3;
  private static final int STABLE_VERSION = 7;
  private static final int BATCHED_VERSION = 8;

  private final Source source;
  private final NameFilter filter;
  private final Map<String, Integer> coordinators = new TreeMap<>();
  private final Map<String, Integer> shareGroups = new TreeMap<>();
  private final Set<String> listed = new TreeSet<>();
  private final Map<String, Active> active = new TreeMap<>();
  private final Map<String, Note> denied = new TreeMap<>();
  private final List<Note> pending = new ArrayList<>();
  private int requests;
  private boolean hasSeenGroups;

  /**
   * @param isCommitted false for the start of a log that the group reads without an offset
   */
  record Offset(
      String topic,
      int partition,
      long offset,
      @Nullable String metadata,
      short errorCode,
      boolean isCommitted) {
    Offset(String topic, int partition, long offset, @Nullable String metadata, short errorCode) {
      this(topic, partition, offset, metadata, errorCode, true);
    }
  }

  /** A consumer group that may have members. Kafka before 2.6 does not list a group's state. */
  record Active(String id, int coordinator, boolean isClassic) {}

  private record Fetched(String group, ErrorCode error, List<Offset> offsets) {}

  SourceGroups(Source source, NameFilter filter) {
    this.source = source;
    this.filter = filter;
  }

  /** Returns a note for each group that the source does not let the link's user read. */
  Map<String, Note> denied() {
    return denied;
  }

  /** Returns the failures that a retry may fix. */
  List<Note> pending() {
    return pending;
  }

  /** Maps each share group to its coordinator's broker id. */
  Map<String, Integer> shareGroups() {
    return shareGroups;
  }

  Collection<Active> active() {
    return active.values();
  }

  boolean mayHaveMembers(String group) {
    return active.containsKey(group);
  }

  int requests() {
    return requests;
  }

  /**
   * Lists the groups that the filter names literally, and the groups that match its patterns and
   * that the user may describe.
   */
  CompletionStage<Set<String>> list() {
    boolean lists = filter.hasWildcards();
    if (lists && hasOfflineCoordinators()) {
      pending.add(
          new Note(
              "groups",
              "*",
              "a partition of " + InternalTopics.OFFSETS + " is offline at the source"));
    }
    listed.addAll(filter.literals());
    return Stages.all(source.brokers(), broker -> list(broker, lists)).thenApply(_ -> listed);
  }

  /**
   * Checks whether an empty listing is due to missing permissions, because ListGroups silently
   * omits groups that the user may not describe.
   */
  CompletionStage<Void> probeAccess() {
    if (!filter.hasWildcards() || hasSeenGroups || !filter.literals().isEmpty()) {
      return Stages.done();
    }
    var request = new DescribeGroupsRequest().groups(List.of("barnabas-mirror-probe"));
    return guarded(
        source
            .ask(SourceCluster.ANY, ApiKey.DESCRIBE_GROUPS, request, DescribeGroupsResponse.class)
            .thenAccept(
                response -> {
                  if (response.groups().stream()
                      .anyMatch(it -> Responses.isDenial(Responses.error(it.errorCode())))) {
                    denied.put(
                        "*",
                        new Note(
                            "groups",
                            "*",
                            "the source lists no groups, and hides some or all from the link's user. Grant Describe on the groups, name them in "
                                + LinkSettings.GROUPS_INCLUDE
                                + ", or set that config to the empty value"));
                  }
                }));
  }

  /**
   * Also called if the filter has only literal names, because only ListGroups reveals which groups
   * are share groups.
   */
  private CompletionStage<Void> list(int broker, boolean isNeeded) {
    return source
        .ask(broker, ApiKey.LIST_GROUPS, new ListGroupsRequest(), ListGroupsResponse.class)
        .thenAccept(
            response -> {
              Responses.check(
                  response.errorCode(), "Listing the groups of source broker " + broker);
              response.groups().forEach(it -> onListed(broker, it));
            })
        .exceptionally(
            recovery(
                failure -> {
                  if (isNeeded && Responses.isDenial(failure)) {
                    String remedy =
                        "name them in " + LinkSettings.GROUPS_INCLUDE + ", without a pattern";
                    denied.put(
                        "*", new Note("groups", "*", "the source refuses to list them; " + remedy));
                  } else if (isNeeded) {
                    onFailure(failure);
                  }
                  return null;
                }));
  }

  /** While its coordinator moves, a group is listed twice or not at all. */
  private void onListed(int broker, ListedGroup found) {
    String group = found.groupId();
    hasSeenGroups = true;
    if (!filter.test(group)) {
      return;
    }
    if (found.protocolType().equals("share") || found.groupType().equalsIgnoreCase("share")) {
      shareGroups.put(group, broker);
      listed.remove(group);
    } else {
      coordinators.merge(group, broker, (_, _) -> SourceCluster.ANY);
      listed.add(group);
      if (found.protocolType().equals("consumer") && !found.groupState().equals("Empty")) {
        active.put(
            group, new Active(group, broker, !found.groupType().equalsIgnoreCase("consumer")));
      }
    }
  }

  /**
   * No broker lists the groups of an offline offsets partition. Returns false if the offsets topic
   * is hidden from the link's user.
   */
  private boolean hasOfflineCoordinators() {
    var topic = source.topics().get(InternalTopics.OFFSETS);
    List<Integer> brokers = source.brokers();
    return topic != null
        && topic.partitions().stream().anyMatch(it -> !brokers.contains(it.leaderId()));
  }

  /**
   * Passes each group's offsets in the topics to {@code use}. Skips a group that cannot be read
   * completely; an unknown group has no offsets.
   *
   * @param isStable whether a pending transactional commit counts as an error, which needs Kafka
   *     2.5 or later
   */
  CompletionStage<Void> read(
      Collection<String> groups,
      Predicate<String> topics,
      boolean isStable,
      BiFunction<String, List<Offset>, CompletionStage<?>> use) {
    List<String> asked = groups.stream().filter(it -> !shareGroups.containsKey(it)).toList();
    List<String> unsure =
        asked.stream().filter(it -> coordinators.getOrDefault(it, SourceCluster.ANY) < 0).toList();
    return guarded(source.inBatches(unsure, BATCH, batch -> Stages.all(batch, this::find)))
        .thenCompose(
            _ -> {
              Map<Integer, List<String>> byBroker = new TreeMap<>();
              for (String group : asked) {
                int broker = coordinators.getOrDefault(group, SourceCluster.ANY);
                byBroker.computeIfAbsent(broker, _ -> new ArrayList<>()).add(group);
              }
              byBroker.remove(SourceCluster.ANY);
              return Stages.all(
                  byBroker.entrySet(),
                  its ->
                      guarded(
                          source.inBatches(
                              its.getValue(),
                              BATCH,
                              batch ->
                                  fetch(its.getKey(), batch, isStable)
                                      .thenCompose(
                                          all -> Stages.all(all, it -> give(it, topics, use))))));
            });
  }

  /**
   * Reads a share group's start offsets in all partitions for which it has state. An unknown group
   * has none.
   */
  CompletionStage<Map<TopicPartition, DescribeShareGroupOffsetsResponsePartition>> shareStarts(
      String group, int coordinator) {
    requests++;
    var asked =
        new DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup()
            .groupId(group)
            .topics(null);
    return source
        .ask(
            coordinator,
            ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
            new DescribeShareGroupOffsetsRequest().groups(List.of(asked)),
            DescribeShareGroupOffsetsResponse.class)
        .thenApply(
            response -> {
              Map<TopicPartition, DescribeShareGroupOffsetsResponsePartition> starts =
                  new LinkedHashMap<>();
              for (var its : response.groups()) {
                Responses.check(its.errorCode(), "Reading the offsets of " + group);
                for (var topic : its.topics()) {
                  for (var it : topic.partitions()) {
                    starts.put(new TopicPartition(topic.topicName(), it.partitionIndex()), it);
                  }
                }
              }
              return starts;
            });
  }

  private CompletionStage<?> give(
      Fetched fetched,
      Predicate<String> topics,
      BiFunction<String, List<Offset>, CompletionStage<?>> use) {
    List<Offset> offsets = fetched.offsets.stream().filter(it -> topics.test(it.topic)).toList();
    Optional<ErrorCode> error =
        Stream.concat(
                Stream.of(fetched.error), offsets.stream().map(it -> Responses.error(it.errorCode)))
            .filter(it -> it != ErrorCode.NONE && it != ErrorCode.GROUP_ID_NOT_FOUND)
            .findFirst();
    error.ifPresent(it -> onError(fetched.group, it));
    return error.isPresent()
        ? Stages.done()
        : use.apply(fetched.group, offsets.stream().filter(it -> it.offset >= 0).toList());
  }

  private CompletionStage<Void> find(String group) {
    requests++;
    return source
        .ask(
            SourceCluster.ANY,
            new FindCoordinatorRequest().key(group),
            SINGLE_FIND_VERSION,
            FindCoordinatorResponse.class)
        .thenAccept(
            found -> {
              if (found.errorCode() == ErrorCode.NONE.code()) {
                coordinators.put(group, found.nodeId());
              } else {
                onError(group, Responses.error(found.errorCode()));
              }
            });
  }

  private void onError(String group, ErrorCode error) {
    if (Responses.isDenial(error)) {
      denied.put(
          group, new Note("group", group, "its offsets can't be read from the source: " + error));
    } else if (error == ErrorCode.UNSTABLE_OFFSET_COMMIT) {
      pending.add(new Note("group", group, "a transaction with its offsets is open at the source"));
    } else {
      pending.add(new Note("group", group, "the source responds with " + error));
    }
  }

  private CompletionStage<Void> guarded(CompletionStage<Void> work) {
    return work.exceptionally(
        recovery(
            failure -> {
              onFailure(failure);
              return null;
            }));
  }

  private void onFailure(Throwable failure) {
    pending.add(new Note("groups", "*", Responses.messageOf(failure)));
  }

  private CompletionStage<List<Fetched>> fetch(int broker, List<String> groups, boolean isStable) {
    return source
        .version(broker, ApiKey.OFFSET_FETCH)
        .thenCompose(
            version -> {
              List<Fetched> all = new ArrayList<>();
              List<OffsetFetchRequest> requests =
                  version >= BATCHED_VERSION
                      ? List.of(
                          new OffsetFetchRequest()
                              .groups(
                                  groups.stream()
                                      .map(
                                          it ->
                                              new OffsetFetchRequestGroup()
                                                  .groupId(it)
                                                  .topics(null))
                                      .toList()))
                      : groups.stream()
                          .map(it -> new OffsetFetchRequest().groupId(it).topics(null))
                          .toList();
              return Stages.all(
                      requests,
                      request -> {
                        this.requests++;
                        request.requireStable(isStable && version >= STABLE_VERSION);
                        return source
                            .ask(
                                broker,
                                request,
                                Math.min(version, BATCHED_VERSION),
                                OffsetFetchResponse.class)
                            .thenAccept(
                                it ->
                                    all.addAll(
                                        version >= BATCHED_VERSION
                                            ? batched(it)
                                            : List.of(single(request.groupId(), it))));
                      })
                  .thenApply(_ -> all);
            });
  }

  private static Fetched single(String group, OffsetFetchResponse response) {
    List<Offset> offsets = new ArrayList<>();
    for (var topic : response.topics()) {
      for (var it : topic.partitions()) {
        offsets.add(
            new Offset(
                topic.name(),
                it.partitionIndex(),
                it.committedOffset(),
                it.metadata(),
                it.errorCode()));
      }
    }
    return new Fetched(group, Responses.error(response.errorCode()), offsets);
  }

  private static List<Fetched> batched(OffsetFetchResponse response) {
    List<Fetched> all = new ArrayList<>();
    for (var group : response.groups()) {
      List<Offset> offsets = new ArrayList<>();
      for (var topic : group.topics()) {
        for (var it : topic.partitions()) {
          offsets.add(
              new Offset(
                  topic.name(),
                  it.partitionIndex(),
                  it.committedOffset(),
                  it.metadata(),
                  it.errorCode()));
        }
      }
      all.add(new Fetched(group.groupId(), Responses.error(group.errorCode()), offsets));
    }
    return all;
  }
}
