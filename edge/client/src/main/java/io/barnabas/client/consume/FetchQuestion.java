package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.FetchableTopicResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One fetch request, with the places it is for. */
final class FetchQuestion {
  private final FetchRequest request;
  private final Map<TopicPartition, Asked> asked;
  private final Map<Uuid, String> topicNames;

  private record Asked(Place place, int jumps) {}

  /**
   * What was answered for one place.
   *
   * @param jumps as they were when the question was asked
   */
  record Part(Place place, int jumps, PartitionData data) {}

  private FetchQuestion(
      FetchRequest request, Map<TopicPartition, Asked> asked, Map<Uuid, String> topicNames) {
    this.request = request;
    this.asked = asked;
    this.topicNames = topicNames;
  }

  /** Topics go by name and by id, as versions want the one or the other. */
  static FetchQuestion of(List<Place> places, Topics topics, ConsumerConfig config) {
    Map<TopicPartition, Asked> asked = new HashMap<>();
    Map<Uuid, String> names = new HashMap<>();
    Map<String, FetchTopic> byTopic = new LinkedHashMap<>();
    for (Place place : places) {
      String name = place.partition().topic();
      TopicView topic = topics.known(name);
      Uuid id = topic == null ? Uuid.ZERO : topic.id();
      names.put(id, name);
      asked.put(place.partition(), new Asked(place, place.jumps()));
      byTopic
          .computeIfAbsent(
              name,
              ignored -> new FetchTopic().topic(name).topicId(id).partitions(new ArrayList<>()))
          .partitions()
          .add(partition(place, topics, config));
    }
    ConsumerConfig.Fetching fetching = config.fetching();
    FetchRequest request =
        new FetchRequest()
            .maxWaitMs(fetching.maxWaitMs())
            .minBytes(fetching.minBytes())
            .rackId(fetching.rack())
            .maxBytes(fetching.maxBytes())
            .isolationLevel((byte) (config.readCommitted() ? 1 : 0))
            .topics(List.copyOf(byTopic.values()));
    return new FetchQuestion(request, asked, names);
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

  FetchRequest request() {
    return request;
  }

  List<Part> answered(FetchResponse response) {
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
