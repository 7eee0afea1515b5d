package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Deletes the oldest records of partitions. Follows leaders that move.
 *
 * <pre>{@code
 * new RecordDeletion(cluster).deleteBefore(Map.of(partition, 1_000L)).get(partition).orThrow();
 * }</pre>
 */
public final class RecordDeletion {
  private final Cluster cluster;

  public RecordDeletion(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Deletes the records below an offset of each partition; -1 deletes all that are there.
   *
   * @return the first offset left in each partition, or why nothing was deleted
   */
  public SortedMap<TopicPartition, Outcome<Long>> deleteBefore(Map<TopicPartition, Long> offsets) {
    return cluster.askLeaders(
        offsets.keySet(),
        new Leaders.Question<>(
            topics ->
                new DeleteRecordsRequest()
                    .timeoutMs(cluster.config().requestTimeoutMs())
                    .topics(deletions(topics, offsets)),
            DeleteRecordsResponse.class,
            RecordDeletion::outcomes));
  }

  private static List<DeleteRecordsRequest.DeleteRecordsTopic> deletions(
      Map<String, List<TopicPartition>> topics, Map<TopicPartition, Long> offsets) {
    return ByTopic.topics(
        topics,
        (name, all) ->
            new DeleteRecordsRequest.DeleteRecordsTopic()
                .name(name)
                .partitions(all.stream().map(one -> deletion(one, offsets)).toList()));
  }

  private static DeleteRecordsRequest.DeleteRecordsPartition deletion(
      TopicPartition partition, Map<TopicPartition, Long> offsets) {
    return new DeleteRecordsRequest.DeleteRecordsPartition()
        .partitionIndex(partition.partition())
        .offset(offsets.getOrDefault(partition, 0L));
  }

  private static Map<TopicPartition, Outcome<Long>> outcomes(DeleteRecordsResponse response) {
    Map<TopicPartition, Outcome<Long>> outcomes = new HashMap<>();
    for (DeleteRecordsResponse.DeleteRecordsTopicResult topic : response.topics()) {
      for (DeleteRecordsResponse.DeleteRecordsPartitionResult answer : topic.partitions()) {
        outcomes.put(
            new TopicPartition(topic.name(), answer.partitionIndex()),
            answer.errorCode() == 0
                ? new Outcome.Answered<>(answer.lowWatermark())
                : new Outcome.Failed<>(
                    ServerErrorException.of(
                        answer.errorCode(), explain(answer.errorCode(), topic.name()))));
      }
    }
    return outcomes;
  }

  private static String explain(short code, String topic) {
    return code == ErrorCode.POLICY_VIOLATION.code()
        ? "Records can't be deleted from a topic that is only compacted (cleanup.policy=compact), a mirror topic or a schedule topic. If the topic has read.only=true, delete that config first."
        : ServerErrorException.explain(code, "DELETE", "the topic " + topic);
  }
}
