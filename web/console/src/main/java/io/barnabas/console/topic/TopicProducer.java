package io.barnabas.console.topic;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ActiveProducer;
import io.barnabas.client.admin.ProducerAdmin;
import io.barnabas.client.admin.TransactionAdmin;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An idempotent or transactional producer in one partition (KIP-664).
 *
 * @param producerId a string, because JavaScript would round a large number
 * @param transactionalId empty if the producer has none, or the user is not authorized to describe
 *     it
 * @param transactionStartOffset -1 without an open transaction
 */
public record TopicProducer(
    int partition,
    String producerId,
    int epoch,
    int lastSequence,
    long lastTimestampMs,
    String transactionalId,
    long transactionStartOffset) {
  private static final Map<String, Comparator<Found>> COLUMNS =
      Map.of(
          "partition", Comparator.comparingInt(Found::partition),
          "producerId", Comparator.comparingLong(it -> it.producer().producerId()),
          "lastTimestampMs", Comparator.comparingLong(it -> it.producer().lastTimestampMs()),
          "transactionStartOffset",
              Comparator.comparingLong(it -> it.producer().transactionStartOffset()));

  private record Found(int partition, ActiveProducer producer) {}

  /** A page of producers, and the error of each partition that could not be described. */
  public record Page(
      @JsonUnwrapped Paging.Page<TopicProducer> producers, Map<Integer, String> unavailable) {}

  public static Page page(Cluster cluster, Request request) {
    List<Found> found = new ArrayList<>();
    Map<Integer, String> unavailable = new TreeMap<>();
    new ProducerAdmin(cluster)
        .describe(cluster.topic(request.name("topic")).topicPartitions())
        .forEach(
            (at, outcome) -> {
              try {
                outcome.orThrow().forEach(it -> found.add(new Found(at.partition(), it)));
              } catch (ClientException e) {
                unavailable.put(at.partition(), String.valueOf(e.getMessage()));
              }
            });

    Map<Long, String> ids =
        new TransactionAdmin(cluster)
            .idsOf(
                found.stream()
                    .map(Found::producer)
                    .filter(it -> it.hasOpenTransaction() || it.coordinatorEpoch() >= 0)
                    .map(ActiveProducer::producerId)
                    .distinct()
                    .toList());
    ids.values()
        .removeIf(
            id -> !request.permit().allows(Operation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id));
    Paging.Page<Found> page =
        new Paging(request)
            .page(
                found.stream(),
                it ->
                    it.producer().producerId()
                        + " "
                        + ids.getOrDefault(it.producer().producerId(), ""),
                COLUMNS);
    return new Page(page.map(it -> of(it.partition(), it.producer(), ids)), unavailable);
  }

  private static TopicProducer of(int partition, ActiveProducer it, Map<Long, String> ids) {
    return new TopicProducer(
        partition,
        Long.toString(it.producerId()),
        it.producerEpoch(),
        it.lastSequence(),
        it.lastTimestampMs(),
        ids.getOrDefault(it.producerId(), ""),
        it.transactionStartOffset());
  }
}
