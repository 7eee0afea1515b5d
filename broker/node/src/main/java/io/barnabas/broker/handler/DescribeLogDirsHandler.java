package io.barnabas.broker.handler;

import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.storage.LogDirReport;
import io.barnabas.broker.storage.LogDirReport.LogDir;
import io.barnabas.broker.storage.LogDirReport.LogSize;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.barnabas.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.barnabas.protocol.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells the sizes of logs by log directory, and the room that is left (KIP-113, KIP-827). */
public final class DescribeLogDirsHandler implements ApiHandler<DescribeLogDirsRequest> {
  private final LogDirReport logDirs;

  public DescribeLogDirsHandler(LogDirReport logDirs) {
    this.logDirs = logDirs;
  }

  @Override
  public void handle(Call<DescribeLogDirsRequest> call) {
    handle(call, CompletableFuture::completedStage);
  }

  /** Lets a feature add to the response, if the client is authorized. */
  public void handle(
      Call<DescribeLogDirsRequest> call,
      Function<DescribeLogDirsResponse, CompletionStage<DescribeLogDirsResponse>> amend) {
    Predicate<TopicPartition> asked = asked(call.request().topics());
    call.answer(
        call.rights()
            .ifAllowedOnCluster(() -> logDirs.report(call.shard()))
            .thenApply(all -> all.stream().map(dir -> result(dir, asked)).toList())
            .thenApply(results -> new DescribeLogDirsResponse().results(results))
            .thenCompose(amend)
            .exceptionally(Failure.coded(code -> new DescribeLogDirsResponse().errorCode(code))));
  }

  /** Whether a request with these topics asks for a partition. */
  public static Predicate<TopicPartition> asked(@Nullable List<DescribableLogDirTopic> topics) {
    if (topics == null) {
      return _ -> true;
    }
    Set<TopicPartition> named = new HashSet<>();
    for (DescribableLogDirTopic topic : topics) {
      topic.partitions().forEach(index -> named.add(new TopicPartition(topic.topic(), index)));
    }
    return named::contains;
  }

  private DescribeLogDirsResult result(LogDir dir, Predicate<TopicPartition> asked) {
    Map<String, List<LogSize>> byTopic =
        dir.logs().stream()
            .filter(log -> asked.test(log.partition()))
            .collect(
                Collectors.groupingBy(
                    log -> log.partition().topic(), TreeMap::new, Collectors.toList()));
    return new DescribeLogDirsResult()
        .errorCode(dir.error().code())
        .logDir(dir.path())
        .isCordoned(logDirs.isCordoned(dir.path()))
        .totalBytes(dir.totalBytes())
        .usableBytes(dir.usableBytes())
        .topics(ByTopic.topics(byTopic, DescribeLogDirsHandler::topic));
  }

  private static DescribeLogDirsTopic topic(String name, List<LogSize> logs) {
    return new DescribeLogDirsTopic()
        .name(name)
        .partitions(logs.stream().map(DescribeLogDirsHandler::partition).toList());
  }

  private static DescribeLogDirsPartition partition(LogSize log) {
    return new DescribeLogDirsPartition()
        .partitionIndex(log.partition().partition())
        .partitionSize(log.sizeBytes())
        .offsetLag(log.offsetLag())
        .isFutureKey(log.isFuture());
  }
}
