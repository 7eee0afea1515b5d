package io.barnabas.broker.mirror;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.task.Stages;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.ListGroupsResponse.ListedGroup;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.replication.mirror.SourceCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Reads groups and their offsets from the source, in the versions of Kafka 2.1 and later. */
record SourceGroups(Source source) {
  private static final int LIST_VERSION = 5;
  private static final int SINGLE_FIND_VERSION = 3;
  private static final int STABLE_VERSION = 7;
  private static final int BATCHED_VERSION = 8;

  record Offset(
      String topic, int partition, long offset, @Nullable String metadata, short errorCode) {}

  record Fetched(String group, ErrorCode error, List<Offset> offsets) {}

  /** Those that the link's user may describe. */
  CompletionStage<List<ListedGroup>> list(int broker) {
    return source
        .ask(broker, new ListGroupsRequest(), LIST_VERSION, ListGroupsResponse.class)
        .thenApply(
            response -> {
              Responses.check(
                  response.errorCode(), "Listing the groups of source broker " + broker);
              return response.groups();
            });
  }

  CompletionStage<FindCoordinatorResponse> find(String group) {
    return source.ask(
        SourceCluster.ANY,
        new FindCoordinatorRequest().key(group),
        SINGLE_FIND_VERSION,
        FindCoordinatorResponse.class);
  }

  /** No broker lists the groups of an offline partition. A consumer may not see that topic. */
  boolean hasOfflineCoordinators() {
    var topic = source.topics().get(InternalTopics.OFFSETS);
    List<Integer> brokers = source.brokers();
    return topic != null
        && topic.partitions().stream().anyMatch(it -> !brokers.contains(it.leaderId()));
  }

  /**
   * @param isStable whether a pending transactional commit is to show as an error; Kafka can tell
   *     from 2.5 on
   * @param onRequest hears of each request
   */
  CompletionStage<List<Fetched>> fetch(
      int broker, List<String> groups, boolean isStable, Runnable onRequest) {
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
                        onRequest.run();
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
