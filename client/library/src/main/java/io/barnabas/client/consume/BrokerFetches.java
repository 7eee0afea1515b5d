package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.channel.ClientFetchSession;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.FetchableTopicResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Builds fetch requests for one broker, and matches the responses to each partition's {@link
 * Place}. Confined to one shard.
 */
final class BrokerFetches {
  /**
   * With this few partitions, a fetch session is not worth a slot on the broker, where it would
   * outlive a short-lived consumer.
   */
  private static final int MAX_SESSIONLESS_PARTITIONS = 16;

  private final ClientFetchSession session = new ClientFetchSession();
  private final Map<TopicPartition, Place> places = new LinkedHashMap<>();
  private final SequencedSet<TopicPartition> changed = new LinkedHashSet<>();

  /** The partitions in the fetch session as of the last request. */
  private final Map<TopicPartition, Asked> asked = new HashMap<>();

  private final Map<Uuid, String> topicNames = new HashMap<>();

  private record Asked(Place place, int jumps, Uuid topicId) {}

  /**
   * The response data for one partition.
   *
   * @param jumps the value of {@code place.jumps()} when the request was sent
   */
  record Part(Place place, int jumps, Uuid topicId, PartitionData data) {}

  /** Adds a partition, or marks its fetch position as changed. */
  void put(Place place) {
    places.put(place.partition(), place);
    changed.add(place.partition());
  }

  void remove(Place place) {
    if (places.remove(place.partition(), place)) {
      changed.add(place.partition());
    }
  }

  Collection<Place> places() {
    return places.values();
  }

  FetchRequest request(Topics topics, ConsumerConfig config) {
    while (!changed.isEmpty()) {
      update(changed.removeFirst(), topics, config);
    }
    if (topicNames.size() > 2 * asked.size()) {
      topicNames.clear();
      asked.forEach((partition, it) -> topicNames.put(it.topicId(), partition.topic()));
    }
    ConsumerConfig.Fetching fetching = config.fetching();
    FetchRequest request =
        session.fill(
            new FetchRequest()
                .maxWaitMs(fetching.maxWaitMs())
                .minBytes(fetching.minBytes())
                .rackId(fetching.rack())
                .maxBytes(fetching.maxBytes())
                .isolationLevel((byte) (config.readCommitted() ? 1 : 0)));
    return session.isOpen() || places.size() > MAX_SESSIONLESS_PARTITIONS
        ? request
        : request.sessionEpoch(-1);
  }

  /**
   * Records both the topic name and the topic id, because the Fetch version decides which is sent.
   */
  private void update(TopicPartition partition, Topics topics, ConsumerConfig config) {
    Place place = places.get(partition);
    TopicView topic = topics.known(partition.topic());
    Uuid id = topic == null ? Uuid.ZERO : topic.id();
    Asked before = asked.remove(partition);
    if (before != null && (before.place() != place || !before.topicId().equals(id))) {
      session.forget(before.topicId(), partition.topic(), partition.partition());
      if (place != null) {
        session.replace(); // In the old session, the broker would not send the end offset again.
      }
    }
    if (place != null) {
      topicNames.put(id, partition.topic());
      asked.put(partition, new Asked(place, place.jumps(), id));
      session.want(id, partition.topic(), partition(place, topics, config));
    }
  }

  private static FetchPartition partition(Place place, Topics topics, ConsumerConfig config) {
    PartitionView view = topics.partition(place.partition());
    return new FetchPartition()
        .partition(place.partition().partition())
        .currentLeaderEpoch(view == null ? -1 : view.leaderEpoch())
        .lastFetchedEpoch(place.lastEpoch())
        .fetchOffset(place.offset())
        .partitionMaxBytes(config.fetching().maxPartitionBytes());
  }

  /** Starts a new fetch session after a request-level failure. */
  void onFailure() {
    session.replace();
  }

  List<Part> answered(FetchResponse response) {
    session.answered(response.sessionId());
    List<Part> parts = new ArrayList<>();
    for (FetchableTopicResponse topic : response.responses()) {
      String name =
          topic.topic().isEmpty() ? topicNames.getOrDefault(topic.topicId(), "") : topic.topic();
      for (PartitionData data : topic.partitions()) {
        Asked one = asked.get(new TopicPartition(name, data.partitionIndex()));
        if (one != null) {
          parts.add(new Part(one.place(), one.jumps(), one.topicId(), data));
        }
      }
    }
    return parts;
  }
}
