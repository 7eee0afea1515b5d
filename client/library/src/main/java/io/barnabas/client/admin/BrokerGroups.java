package io.barnabas.client.admin;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.client.metadata.Node;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeGroupsResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads the groups that one broker coordinates, in batches. A group missing from a batch response
 * is requested individually; that path retries, follows a moved coordinator, and throws on errors.
 *
 * <p>Internal: applications have no use for it.
 */
public record BrokerGroups(Cluster cluster, int broker) {
  private static final int GROUPS_IN_REQUEST = 50;
  private static final short FIRST_FETCH_OF_SEVERAL = 8;

  /** OffsetFetch identifies topics by id from version 10 on. */
  private static final short FETCH_CEILING = 9;

  public List<ListedGroup> list(ListGroupsRequest request) {
    return new BrokerCoordinators(cluster, broker)
        .ask(request, ListGroupsResponse.class, ListGroupsResponse::errorCode).groups().stream()
            .map(
                it ->
                    new ListedGroup(
                        it.groupId(), it.protocolType(), it.groupState(), it.groupType()))
            .toList();
  }

  /** Returns descriptions by group id, omitting groups that were deleted after being listed. */
  public Map<String, GroupDescription> describe(List<ListedGroup> groups) {
    Map<String, List<String>> byType = new HashMap<>();
    groups.forEach(
        it -> byType.computeIfAbsent(it.type(), ignored -> new ArrayList<>()).add(it.id()));
    Function<String, GroupDescription> one = new GroupDescriber(cluster)::describe;
    Map<String, GroupDescription> found = new HashMap<>();
    byType.forEach(
        (type, ids) ->
            found.putAll(
                switch (type) {
                  case "consumer" -> read(ids, this::describeConsumer, one);
                  case "streams" ->
                      read(ids, ignored -> Map.of(), new StreamsGroupDescriber(cluster)::describe);
                  default -> read(ids, this::describeClassic, one);
                }));
    return found;
  }

  /** The committed offsets by group, without those of open transactions. */
  public Map<String, Map<TopicPartition, Long>> offsets(List<String> groupIds) {
    return read(
        groupIds,
        !groupIds.isEmpty() && fetchesSeveral() ? this::fetchSeveral : ignored -> Map.of(),
        this::fetchOne);
  }

  private static <V> Map<String, V> read(
      List<String> ids, Function<List<String>, Map<String, V>> several, Function<String, V> one) {
    Map<String, V> found = new HashMap<>();
    for (int from = 0; from < ids.size(); from += GROUPS_IN_REQUEST) {
      List<String> batch = ids.subList(from, Math.min(ids.size(), from + GROUPS_IN_REQUEST));
      try {
        found.putAll(several.apply(batch));
      } catch (ClientException perhapsTooLarge) {
        // Fall back to one request per group, below.
      }
      for (String id : batch) {
        try {
          found.computeIfAbsent(id, one);
        } catch (ServerErrorException e) {
          if (e.code() != ErrorCode.GROUP_ID_NOT_FOUND) {
            throw e;
          }
        }
      }
    }
    return found;
  }

  private Map<String, GroupDescription> describeConsumer(List<String> ids) {
    Map<String, GroupDescription> found = new HashMap<>();
    Message request = new ConsumerGroupDescribeRequest().groupIds(ids);
    for (var group : cluster.ask(broker, request, ConsumerGroupDescribeResponse.class).groups()) {
      found.compute(group.groupId(), (id, ignored) -> GroupDescriber.described(id, node(), group));
    }
    return found;
  }

  private Map<String, GroupDescription> describeClassic(List<String> ids) {
    Map<String, GroupDescription> found = new HashMap<>();
    Message request = new DescribeGroupsRequest().groups(ids);
    for (var group : cluster.ask(broker, request, DescribeGroupsResponse.class).groups()) {
      found.put(group.groupId(), GroupDescriber.described(group.groupId(), node(), group));
    }
    return found;
  }

  private Node node() {
    return cluster.view().node(broker);
  }

  private boolean fetchesSeveral() {
    return ask(new ApiVersionsRequest(), (short) 0, ApiVersionsResponse.class).apiKeys().stream()
        .anyMatch(
            it ->
                it.apiKey() == ApiKey.OFFSET_FETCH.id()
                    && it.maxVersion() >= FIRST_FETCH_OF_SEVERAL);
  }

  private Map<String, Map<TopicPartition, Long>> fetchSeveral(List<String> ids) {
    Message request =
        new OffsetFetchRequest()
            .groups(
                ids.stream()
                    .map(id -> new OffsetFetchRequestGroup().groupId(id).topics(null))
                    .toList());
    Map<String, Map<TopicPartition, Long>> found = new HashMap<>();
    for (var group : ask(request, FETCH_CEILING, OffsetFetchResponse.class).groups()) {
      found.put(group.groupId(), offsetsOf(group));
    }
    return found;
  }

  private static Map<TopicPartition, Long> offsetsOf(OffsetFetchResponseGroup group) {
    ServerErrorException.check(group.errorCode(), null);
    Map<TopicPartition, Long> offsets = new HashMap<>();
    for (var topic : group.topics()) {
      for (var it : topic.partitions()) {
        ServerErrorException.check(it.errorCode(), null);
        if (it.committedOffset() >= 0) {
          offsets.put(new TopicPartition(topic.name(), it.partitionIndex()), it.committedOffset());
        }
      }
    }
    return offsets;
  }

  private Map<TopicPartition, Long> fetchOne(String id) {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    new GroupOffsets(cluster)
        .fetchAll(id)
        .forEach((partition, it) -> offsets.put(partition, it.offset()));
    return offsets;
  }

  private <R extends Message> R ask(Message request, short highestVersion, Class<R> type) {
    return cluster.loop().call(() -> cluster.brokers().ask(broker, request, highestVersion, type));
  }
}
