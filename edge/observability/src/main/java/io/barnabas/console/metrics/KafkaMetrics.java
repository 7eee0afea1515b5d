package io.barnabas.console.metrics;

import io.barnabas.console.figures.BrokerFigures;
import io.barnabas.console.figures.ClusterFigures;
import io.barnabas.console.figures.PartitionFigures;
import io.barnabas.console.figures.ReplicaFigures;
import io.barnabas.console.figures.Traffic;
import java.util.function.ToLongFunction;

/** Tells a broker's figures under the names of Kafka's MBeans. */
final class KafkaMetrics {
  private static final String SERVER = "kafka.server";
  private static final String CONTROLLER = "kafka.controller";

  /** What KafkaServer.BrokerState says of a broker that serves. */
  private static final int RUNNING = 3;

  private final BrokerFigures figures;
  private final MetricSink sink;

  private KafkaMetrics(BrokerFigures figures, MetricSink sink) {
    this.figures = figures;
    this.sink = sink;
  }

  static void tell(BrokerFigures figures, MetricSink sink) {
    KafkaMetrics metrics = new KafkaMetrics(figures, sink);
    metrics.traffic();
    metrics.requests();
    metrics.broker();
    metrics.repairs();
    metrics.controller();
    metrics.groups();
    metrics.logs();
  }

  private void traffic() {
    traffic("MessagesInPerSec", "messages", Traffic::messagesIn);
    traffic("BytesInPerSec", "bytes", Traffic::bytesIn);
    traffic("BytesOutPerSec", "bytes", Traffic::bytesOut);
    traffic("TotalProduceRequestsPerSec", "requests", Traffic::appends);
    traffic("FailedProduceRequestsPerSec", "requests", Traffic::failedAppends);
    traffic("TotalFetchRequestsPerSec", "requests", Traffic::reads);
    traffic("FailedFetchRequestsPerSec", "requests", Traffic::failedReads);
  }

  private void traffic(String name, String unit, ToLongFunction<Traffic> count) {
    sink.begin(SERVER, "BrokerTopicMetrics", name);
    sink.counter(count.applyAsLong(figures.allTopics()), unit);
    figures
        .topics()
        .forEach(
            (topic, traffic) -> {
              long counted = count.applyAsLong(traffic);
              if (counted > 0) { // as in Kafka, a topic has a meter from the first time on
                sink.counter(counted, unit, "topic", topic);
              }
            });
  }

  private void requests() {
    sink.begin("kafka.network", "RequestMetrics", "RequestsPerSec");
    figures
        .requests()
        .forEach(
            (api, requests) ->
                requests
                    .countByVersion()
                    .forEach(
                        (version, count) ->
                            sink.counter(
                                count,
                                "requests",
                                "request",
                                api,
                                "version",
                                Integer.toString(version))));
    sink.begin("kafka.network", "RequestMetrics", "TotalTimeMs");
    figures.requests().forEach((api, requests) -> sink.times(requests, "request", api));
  }

  private void broker() {
    ClusterFigures cluster = figures.cluster();
    gauge(SERVER, "KafkaServer", "BrokerState", RUNNING);
    gauge(SERVER, "ReplicaManager", "PartitionCount", cluster.hosted());
    gauge(SERVER, "ReplicaManager", "LeaderCount", cluster.led());
    gauge(SERVER, "ReplicaManager", "OfflineReplicaCount", cluster.offlineHere());
    gauge(SERVER, "ReplicaManager", "UnderReplicatedPartitions", cluster.underReplicated());
  }

  /** Kafka has no self-repair, and so no names for it. */
  private void repairs() {
    ReplicaFigures replicas = figures.cluster().replicas();
    gauge("barnabas", "Repair", "CorruptReplicaCount", replicas.corrupt());
    gauge("barnabas", "Repair", "UnwritableReplicaCount", replicas.unwritable());
    sink.begin("barnabas", "Repair", "CorruptionsPerSec");
    sink.counter(replicas.corruptions(), "corruptions");
  }

  private void controller() {
    ClusterFigures cluster = figures.cluster();
    String type = "KafkaController";
    gauge(CONTROLLER, type, "ActiveControllerCount", cluster.isController() ? 1 : 0);
    gauge(CONTROLLER, type, "ActiveBrokerCount", cluster.brokers());
    gauge(CONTROLLER, type, "FencedBrokerCount", cluster.fenced().size());
    gauge(CONTROLLER, type, "GlobalTopicCount", cluster.topics());
    gauge(CONTROLLER, type, "GlobalPartitionCount", cluster.partitions());
    gauge(CONTROLLER, type, "OfflinePartitionsCount", cluster.withoutLeader());
  }

  private void gauge(String domain, String type, String name, long value) {
    sink.begin(domain, type, name);
    sink.gauge(value);
  }

  private void groups() {
    String type = "GroupMetadataManager";
    String domain = "kafka.coordinator.group";
    gauge(domain, type, "NumGroups", figures.classicGroups(""));
    for (String state :
        new String[] {"PreparingRebalance", "CompletingRebalance", "Stable", "Dead", "Empty"}) {
      gauge(domain, type, "NumGroups" + state, figures.classicGroups(state));
    }
  }

  private void logs() {
    partitions("kafka.log", "Log", "Size", PartitionFigures::sizeBytes);
    partitions("kafka.log", "Log", "LogStartOffset", PartitionFigures::startOffset);
    partitions("kafka.log", "Log", "LogEndOffset", PartitionFigures::endOffset);
    partitions("kafka.cluster", "Partition", "ReplicasCount", PartitionFigures::replicas);
    partitions("kafka.cluster", "Partition", "InSyncReplicasCount", PartitionFigures::inSync);
    partitions(
        "kafka.cluster",
        "Partition",
        "UnderReplicated",
        partition -> partition.inSync() < partition.replicas() ? 1 : 0);
  }

  private void partitions(
      String domain, String type, String name, ToLongFunction<PartitionFigures> value) {
    sink.begin(domain, type, name);
    sink.gauges(figures.partitions(), value);
  }
}
