package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersRequest.TopicRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.message.DescribeProducersResponse.PartitionResponse;
import io.barnabas.protocol.message.DescribeProducersResponse.ProducerState;
import io.barnabas.protocol.message.DescribeProducersResponse.TopicResponse;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tells which producers write to partitions, and ends a transaction on one of them (KIP-664).
 *
 * <pre>{@code
 * var writers = new ProducerAdmin(cluster).describe(Set.of(partition));
 * }</pre>
 */
public final class ProducerAdmin {
  private final Cluster cluster;

  public ProducerAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** What the leaders of partitions know. */
  public SortedMap<TopicPartition, Outcome<List<ActiveProducer>>> describe(
      Collection<TopicPartition> partitions) {
    return cluster.askLeaders(
        partitions,
        new Leaders.Question<>(
            ProducerAdmin::request, DescribeProducersResponse.class, ProducerAdmin::outcomes));
  }

  /** What one broker knows, which need not lead the partitions. */
  public SortedMap<TopicPartition, Outcome<List<ActiveProducer>>> describe(
      int brokerId, Collection<TopicPartition> partitions) {
    DescribeProducersRequest request =
        request(partitions.stream().collect(Collectors.groupingBy(TopicPartition::topic)));
    return new TreeMap<>(outcomes(cluster.ask(brokerId, request, DescribeProducersResponse.class)));
  }

  private static DescribeProducersRequest request(Map<String, List<TopicPartition>> partitions) {
    return new DescribeProducersRequest()
        .topics(
            ByTopic.topics(
                partitions,
                (name, all) ->
                    new TopicRequest()
                        .name(name)
                        .partitionIndexes(all.stream().map(TopicPartition::partition).toList())));
  }

  private static Map<TopicPartition, Outcome<List<ActiveProducer>>> outcomes(
      DescribeProducersResponse answer) {
    Map<TopicPartition, Outcome<List<ActiveProducer>>> outcomes = new HashMap<>();
    for (TopicResponse topic : answer.topics()) {
      for (PartitionResponse partition : topic.partitions()) {
        outcomes.put(
            new TopicPartition(topic.name(), partition.partitionIndex()),
            Outcome.of(
                partition.errorCode(),
                () -> partition.activeProducers().stream().map(ProducerAdmin::of).toList()));
      }
    }
    return outcomes;
  }

  private static ActiveProducer of(ProducerState state) {
    return new ActiveProducer(
        state.producerId(),
        state.producerEpoch(),
        state.coordinatorEpoch(),
        state.lastSequence(),
        state.lastTimestamp(),
        state.currentTxnStartOffset());
  }

  /**
   * Writes the marker of an aborted transaction into a partition, whatever its coordinator thinks.
   *
   * @throws ServerErrorException if the partition's leader refuses
   */
  public void abort(
      TopicPartition partition, long producerId, short producerEpoch, int coordinatorEpoch) {
    WriteTxnMarkersRequest request =
        new WriteTxnMarkersRequest()
            .markers(
                List.of(
                    new WritableTxnMarker()
                        .producerId(producerId)
                        .producerEpoch(producerEpoch)
                        .coordinatorEpoch(coordinatorEpoch)
                        .transactionResult(false)
                        .topics(
                            List.of(
                                new WritableTxnMarkerTopic()
                                    .name(partition.topic())
                                    .partitionIndexes(List.of(partition.partition()))))));
    cluster
        .askLeaders(
            List.of(partition),
            new Leaders.Question<>(
                ignored -> request,
                WriteTxnMarkersResponse.class,
                answer -> {
                  short error =
                      answer
                          .markers()
                          .getFirst()
                          .topics()
                          .getFirst()
                          .partitions()
                          .getFirst()
                          .errorCode();
                  return Map.of(partition, Outcome.of(error, () -> Boolean.TRUE));
                }))
        .values()
        .forEach(Outcome::orThrow);
  }
}
