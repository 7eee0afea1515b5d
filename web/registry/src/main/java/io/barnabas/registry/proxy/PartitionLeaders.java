package io.barnabas.registry.proxy;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.cluster.PendingRecords;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.client.network.ResponseTooLargeException;
import io.barnabas.network.PeerLogLimit;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.Fetches;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.registry.http.HttpError;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to a topic's current leaders. It does not wait for new leaders; callers decide
 * whether to retry.
 */
record PartitionLeaders(Cluster cluster, PeerLogLimit logLimit) {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionLeaders.class);
  private static final int TIMEOUT_MS = 15_000;

  /** The earliest or latest offsets, without the partitions whose leader does not respond. */
  Map<Integer, Long> offsets(
      TopicView topic, Collection<Integer> partitions, OffsetSpec spec, boolean readCommitted) {
    Map<Integer, List<TopicPartition>> byLeader =
        partitions.stream()
            .filter(it -> topic.partition(it).hasLeader())
            .map(it -> new TopicPartition(topic.name(), it))
            .collect(Collectors.groupingBy(it -> topic.leaderOf(it.partition())));
    var question =
        OffsetLookup.question(
            partitions.stream()
                .collect(Collectors.toMap(it -> new TopicPartition(topic.name(), it), _ -> spec)),
            readCommitted,
            TIMEOUT_MS);
    var responses =
        byLeader.entrySet().stream()
            .map(
                led ->
                    ask(
                            led.getKey(),
                            question.request().apply(Map.of(topic.name(), led.getValue())),
                            question.answerType())
                        .thenApply(question.outcomes())
                        .exceptionally(recovery(_ -> Map.of())))
            .toList();
    Map<Integer, Long> offsets = new HashMap<>();
    for (var response : responses) {
      ClientLoop.await(response)
          .forEach(
              (partition, outcome) -> {
                if (outcome instanceof Outcome.Answered<?>) {
                  offsets.put(partition.partition(), outcome.orThrow().offset());
                }
              });
    }
    return offsets;
  }

  /**
   * Like {@link #offsets}, but throws a retriable {@link ClientException} if any partition is
   * missing.
   */
  Map<Integer, Long> allOffsets(
      TopicView topic, Collection<Integer> partitions, OffsetSpec spec, boolean readCommitted) {
    Map<Integer, Long> offsets = offsets(topic, partitions, spec, readCommitted);
    for (int partition : partitions) {
      if (!offsets.containsKey(partition)) {
        throw ServerErrorException.of(
            ErrorCode.LEADER_NOT_AVAILABLE.code(),
            "%s-%d has no leader that responds to this broker".formatted(topic.name(), partition));
      }
    }
    return offsets;
  }

  /**
   * Fetches the batches from an offset on. The first batch is complete even if it exceeds {@code
   * maxBytes}.
   *
   * @throws ClientException if the fetch fails
   * @throws HttpError if the offset is out of range, or its batch is too large to ever read
   */
  PartitionData fetch(
      TopicView topic, int partition, long offset, int maxBytes, boolean readCommitted) {
    FetchRequest request =
        Fetches.of(topic.id(), topic.name(), Fetches.at(partition, offset, maxBytes))
            .isolationLevel((byte) (readCommitted ? 1 : 0));
    String place = "Offset %d of %s-%d".formatted(offset, topic.name(), partition);
    PartitionData data = dataOf(fetch(topic.leaderOf(partition), request, place));
    if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
      throw new HttpError(41601, place + " is out of range");
    }
    ServerErrorException.check(data.errorCode(), null);
    if (PendingRecords.in(data, offset)) {
      throw PendingRecords.failure(new TopicPartition(topic.name(), partition), offset);
    }
    return data;
  }

  private FetchResponse fetch(int leader, FetchRequest request, String place) {
    try {
      return ClientLoop.await(ask(leader, request, FetchResponse.class));
    } catch (ClientException e) {
      if (!ResponseTooLargeException.isBehind(e)) {
        throw e;
      }
    }
    // An oversized response fails every request on its connection, and may have belonged to another
    // request. Retry on a dedicated connection.
    try (BrokerConnection own = cluster.newConnection(cluster.view().node(leader).address())) {
      return own.ask(request, FetchResponse.class);
    } catch (ClientException e) {
      if (!ResponseTooLargeException.isBehind(e)) {
        throw e;
      }
      String reason = place + " is in a batch that is too large for this heap";
      logLimit
          .admit(null, reason + ". Give the broker a larger heap", System.nanoTime())
          .ifPresent(it -> LOG.warn("The HTTP proxy refused a read: {}", it));
      throw new HttpError(50002, reason);
    }
  }

  private static PartitionData dataOf(FetchResponse response) {
    ServerErrorException.check(response.errorCode(), null);
    if (response.responses().isEmpty()) {
      throw ServerErrorException.of(ErrorCode.THROTTLING_QUOTA_EXCEEDED.code(), null);
    }
    return response.responses().getFirst().partitions().getFirst();
  }

  private <R extends Message> CompletableFuture<R> ask(int leader, Message request, Class<R> type) {
    return cluster
        .loop()
        .begin(
            () ->
                cluster
                    .brokers()
                    .connections()
                    .ask(cluster.brokers().address(leader), request, type, TIMEOUT_MS));
  }
}
