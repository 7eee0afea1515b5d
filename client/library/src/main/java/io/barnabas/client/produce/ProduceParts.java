package io.barnabas.client.produce;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.produce.PartitionLine.Outstanding;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.TopicProduceResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The batches of one produce request, one for each partition, and what was answered to each. */
final class ProduceParts {
  private final Map<TopicPartition, Part> parts = new LinkedHashMap<>();
  private final Map<Uuid, String> topicNames = new HashMap<>();
  private int sizeBytes;

  /** A batch, and the line it comes from. */
  record Part(PartitionLine line, Outstanding outstanding, long sentNs) {
    Batch batch() {
      return outstanding.batch();
    }
  }

  void add(Part part) {
    parts.put(part.line().partition(), part);
    sizeBytes += part.batch().bytes().remaining();
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  int sizeBytes() {
    return sizeBytes;
  }

  List<Part> all() {
    return List.copyOf(parts.values());
  }

  /** The request; topics go by name and by id, as versions want the one or the other. */
  ProduceRequest request(short acks, int timeoutMs, Topics topics) {
    Map<String, TopicProduceData> byTopic = new LinkedHashMap<>();
    parts.forEach(
        (partition, part) ->
            byTopic
                .computeIfAbsent(partition.topic(), name -> topicData(name, topics.known(name)))
                .partitionData()
                .add(
                    new PartitionProduceData()
                        .index(partition.partition())
                        .records(Outbound.of(part.batch().bytes()))));
    return new ProduceRequest()
        .acks(acks)
        .timeoutMs(timeoutMs)
        .topicData(List.copyOf(byTopic.values()));
  }

  private TopicProduceData topicData(String name, @Nullable TopicView topic) {
    Uuid id = topic == null ? Uuid.ZERO : topic.id();
    topicNames.put(id, name);
    return new TopicProduceData().name(name).topicId(id).partitionData(new ArrayList<>());
  }

  /** Hands over each part with its answer, null if the broker has left it out. */
  void answered(
      ProduceResponse response, BiConsumer<Part, @Nullable PartitionProduceResponse> settle) {
    Map<TopicPartition, PartitionProduceResponse> answers = new HashMap<>();
    for (TopicProduceResponse topic : response.responses()) {
      String name =
          topic.name().isEmpty() ? topicNames.getOrDefault(topic.topicId(), "") : topic.name();
      topic
          .partitionResponses()
          .forEach(answer -> answers.put(new TopicPartition(name, answer.index()), answer));
    }
    parts.forEach((partition, part) -> settle.accept(part, answers.get(partition)));
  }
}
