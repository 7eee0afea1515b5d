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

/** Builds the fetch requests to one broker, and matches its responses to places. One shard. */
final class BrokerFetches {
  /** So few are not worth one of the broker's sessions, which outlasts a short-lived consumer. */
  private static final int MAX_SESSIONLESS_PARTITIONS = 16;

  private final ClientFetchSession session = new ClientFetchSession();
  private final Map<TopicPartition, Place> places = new LinkedHashMap<>();
  private final SequencedSet<TopicPartition> changed = new LinkedHashSet<>();

  /** The session as of the last request. */
  private final Map<TopicPartition, Asked> asked = new HashMap<>();

  private final Map<Uuid, String> topicNames = new HashMap<>();

  private record Asked(Place place, int jumps, Uuid topicId) {}

  /**
   * What was answered for one place.
   *
   * @param jumps as they were when the question was asked
   */
  record Part(Place place, int jumps, PartitionData data) {}

  /** Adds a place, or notes that it has changed. */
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

  /** Topics go by name and by id, as versions want the one or the other. */
  private void update(TopicPartition partition, Topics topics, ConsumerConfig config) {
    Place place = places.get(partition);
    TopicView topic = topics.known(partition.topic());
    Uuid id = topic == null ? Uuid.ZERO : topic.id();
    Asked before = asked.remove(partition);
    if (before != null && (before.place() != place || !before.topicId().equals(id))) {
      session.forget(before.topicId(), partition.topic(), partition.partition());
      if (place != null) {
        session.replace(); // or the broker would not repeat the end offset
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

  /** The request has failed as a whole. */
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
          parts.add(new Part(one.place(), one.jumps(), data));
        }
      }
    }
    return parts;
  }
}
