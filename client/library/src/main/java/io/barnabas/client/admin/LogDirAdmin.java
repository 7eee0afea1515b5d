package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.barnabas.protocol.message.AlterReplicaLogDirsResponse;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Tells what lies in the log directories of a broker.
 *
 * <pre>{@code
 * ErrorCode result = new LogDirAdmin(cluster).move(1, partition, "/disk2/data");
 * }</pre>
 */
public final class LogDirAdmin {
  private final Cluster cluster;

  public LogDirAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The log directories of one broker, with all their partitions. */
  public List<LogDir> describe(int brokerId) {
    return describe(brokerId, new DescribeLogDirsRequest().topics(null));
  }

  /** The log directories of one broker, with only these partitions. */
  public List<LogDir> describe(int brokerId, Collection<TopicPartition> partitions) {
    return describe(
        brokerId,
        new DescribeLogDirsRequest()
            .topics(
                ByTopic.indexes(
                    partitions,
                    (name, all) ->
                        new DescribeLogDirsRequest.DescribableLogDirTopic()
                            .topic(name)
                            .partitions(all))));
  }

  private List<LogDir> describe(int brokerId, DescribeLogDirsRequest request) {
    DescribeLogDirsResponse response =
        cluster.ask(brokerId, request, DescribeLogDirsResponse.class);
    ServerErrorException.check(
        response.errorCode(),
        ServerErrorException.explain(response.errorCode(), "DESCRIBE", "the cluster"));
    return response.results().stream().map(LogDirAdmin::logDirOf).toList();
  }

  /** Begins to move a replica to another log directory of its broker; returns what that says. */
  public ErrorCode move(int brokerId, TopicPartition partition, String path) {
    AlterReplicaLogDirsRequest request =
        new AlterReplicaLogDirsRequest()
            .dirs(
                List.of(
                    new AlterReplicaLogDir()
                        .path(path)
                        .topics(
                            List.of(
                                new AlterReplicaLogDirTopic()
                                    .name(partition.topic())
                                    .partitions(List.of(partition.partition()))))));
    AlterReplicaLogDirsResponse response =
        cluster.ask(brokerId, request, AlterReplicaLogDirsResponse.class);
    return ServerErrorException.codeOf(
        response.results().getFirst().partitions().getFirst().errorCode());
  }

  private static LogDir logDirOf(DescribeLogDirsResponse.DescribeLogDirsResult result) {
    List<LogDir.Replica> replicas =
        result.topics().stream()
            .flatMap(
                topic ->
                    topic.partitions().stream()
                        .map(partition -> replicaOf(topic.name(), partition)))
            .sorted(Comparator.comparing(LogDir.Replica::partition))
            .toList();
    return new LogDir(
        result.logDir(),
        ServerErrorException.codeOf(result.errorCode()),
        replicas,
        result.totalBytes(),
        result.usableBytes());
  }

  private static LogDir.Replica replicaOf(
      String topic, DescribeLogDirsResponse.DescribeLogDirsPartition partition) {
    return new LogDir.Replica(
        new TopicPartition(topic, partition.partitionIndex()),
        partition.partitionSize(),
        partition.offsetLag(),
        partition.isFutureKey());
  }
}
