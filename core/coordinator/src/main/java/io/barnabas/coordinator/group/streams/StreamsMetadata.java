package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.Requester;
import io.barnabas.coordinator.group.consumer.MemberMetadata;
import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that a streams group member reports. Immutable.
 *
 * @param processId shared by all stream threads of a process
 * @param endpoint where the member serves interactive queries
 */
record StreamsMetadata(
    @Nullable String instanceId,
    @Nullable String rackId,
    MemberMetadata.Client client,
    int rebalanceTimeoutMs,
    int topologyEpoch,
    String processId,
    @Nullable Endpoint endpoint,
    SortedMap<String, String> tags) {
  static final StreamsMetadata NONE =
      new StreamsMetadata(
          null,
          null,
          new MemberMetadata.Client("", ""),
          -1,
          -1,
          "",
          null,
          Collections.emptySortedMap());

  record Endpoint(String host, int port) {}

  /**
   * Fields that the heartbeat omits keep their values, except that a join without an endpoint
   * clears the endpoint.
   */
  StreamsMetadata updatedBy(StreamsGroupHeartbeatRequest request, Requester requester) {
    var sentEndpoint = request.userEndpoint();
    Endpoint kept = request.memberEpoch() == 0 ? null : endpoint;
    return new StreamsMetadata(
        request.instanceId() == null ? instanceId : request.instanceId(),
        request.rackId() == null ? rackId : request.rackId(),
        new MemberMetadata.Client(requester.clientId(), requester.clientHost()),
        request.rebalanceTimeoutMs() == -1 ? rebalanceTimeoutMs : request.rebalanceTimeoutMs(),
        request.topology() == null ? topologyEpoch : request.topology().epoch(),
        Objects.requireNonNullElse(request.processId(), processId),
        sentEndpoint == null ? kept : new Endpoint(sentEndpoint.host(), sentEndpoint.port()),
        request.clientTags() == null
            ? tags
            : sorted(request.clientTags(), it -> it.key(), it -> it.value()));
  }

  static <T> SortedMap<String, String> sorted(
      List<T> pairs, Function<T, String> key, Function<T, String> value) {
    SortedMap<String, String> sorted = new TreeMap<>();
    pairs.forEach(pair -> sorted.put(key.apply(pair), value.apply(pair)));
    return sorted;
  }

  /**
   * Whether the fields that affect assignment are equal. If so, a rejoining static member needs no
   * new assignment.
   */
  boolean isAssignedLike(StreamsMetadata other) {
    return topologyEpoch == other.topologyEpoch
        && Objects.equals(rackId, other.rackId)
        && tags.equals(other.tags)
        && processId.equals(other.processId);
  }

  long heapBytes() {
    return HeapAccount.bytesOf(instanceId)
        + HeapAccount.bytesOf(rackId)
        + HeapAccount.bytesOf(client.id())
        + HeapAccount.bytesOf(client.host())
        + HeapAccount.bytesOf(processId)
        + HeapAccount.bytesOf(endpoint == null ? null : endpoint.host())
        + HeapAccount.bytesOfNames(tags.keySet())
        + HeapAccount.bytesOfNames(tags.values());
  }
}
