package io.barnabas.mirror;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.replication.LogBound;
import io.barnabas.replication.PartitionLeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A leader's log start offset, the first offset on its disk, and its high watermark. */
record LogRange(long start, long localStart, long end) {
  static final LogRange EMPTY = new LogRange(0, 0, 0);

  /**
   * Collects the ranges of all partitions of the topics. Fails unless every leader responds. Must
   * be called on the home shard.
   */
  static CompletionStage<Map<TopicPartition, LogRange>> of(
      int self, NodeServices node, OtherBrokers others, List<TopicImage> topics) {
    Map<Integer, List<TopicPartition>> byLeader = new TreeMap<>();
    for (TopicImage topic : topics) {
      for (int number = 0; number < topic.partitions().size(); number++) {
        TopicPartition name = new TopicPartition(topic.name(), number);
        int leader = topic.partitions().get(number).leader();
        if (leader == PartitionImage.NO_LEADER) {
          throw unknown(name);
        }
        byLeader.computeIfAbsent(leader, _ -> new ArrayList<>()).add(name);
      }
    }
    Map<TopicPartition, LogRange> all = new HashMap<>();
    return Stages.all(
            byLeader.entrySet(),
            led ->
                led.getKey() == self
                    ? Stages.all(
                        led.getValue(),
                        name ->
                            node.partitions()
                                .ask(node.home(), name, LogRange::ofLeader)
                                .thenAccept(it -> all.put(name, it)))
                    : list(
                            led.getValue(),
                            request ->
                                others.ask(
                                    node.home(), led.getKey(), request, ListOffsetsResponse.class))
                        .thenAccept(all::putAll))
        .thenApply(_ -> all);
  }

  private static CompletionStage<LogRange> ofLeader(PartitionLeader leader) {
    return leader.knowsHighWatermark() && leader.whole().knowsStart()
        ? leader
            .confirmLeadership()
            .thenApply(
                _ ->
                    new LogRange(
                        leader.whole().startOffset(),
                        leader.log().logStartOffset(),
                        leader.log().highWatermark()))
        : CompletableFuture.failedStage(unknown(leader.log().topicPartition()));
  }

  private static CompletionStage<Map<TopicPartition, LogRange>> list(
      List<TopicPartition> names,
      Function<ListOffsetsRequest, CompletionStage<ListOffsetsResponse>> leader) {
    Map<TopicPartition, List<Long>> found = new HashMap<>();
    CompletionStage<Void> asked = Stages.done();
    // This order keeps records that retention deletes between two requests from looking tiered.
    for (LogBound bound : List.of(LogBound.EARLIEST_LOCAL, LogBound.EARLIEST, LogBound.LATEST)) {
      asked =
          asked
              .thenCompose(_ -> leader.apply(bound.request(names, _ -> -1)))
              .thenAccept(it -> note(it, found));
    }
    return asked.thenApply(
        _ ->
            found.entrySet().stream()
                .collect(
                    Collectors.toMap(
                        Map.Entry::getKey,
                        it ->
                            new LogRange(
                                it.getValue().get(1),
                                it.getValue().get(0),
                                it.getValue().get(2)))));
  }

  private static void note(ListOffsetsResponse response, Map<TopicPartition, List<Long>> found) {
    for (var topic : response.topics()) {
      for (var partition : topic.partitions()) {
        TopicPartition name = new TopicPartition(topic.name(), partition.partitionIndex());
        Responses.check(partition.errorCode(), "Listing the offsets of " + name);
        found.computeIfAbsent(name, _ -> new ArrayList<>()).add(partition.offset());
      }
    }
  }

  private static RefusedException unknown(TopicPartition name) {
    return TruncationPlan.tryAgain(name + " has no leader that knows its offsets");
  }
}
