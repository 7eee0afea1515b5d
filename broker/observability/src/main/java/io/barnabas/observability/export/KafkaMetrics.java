package io.barnabas.observability.export;

import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.status.BrokerFigures;
import io.barnabas.observability.status.ClusterFigures;
import io.barnabas.observability.status.GroupActivity;
import io.barnabas.observability.status.GroupCount;
import io.barnabas.observability.status.PartitionFigures;
import io.barnabas.observability.status.ReplicaFigures;
import io.barnabas.observability.status.RequestFigures;
import io.barnabas.observability.status.Traffic;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Tells a broker's figures under the names of Kafka's MBeans. */
record KafkaMetrics(BrokerFigures figures, MetricSink sink) {
  private static final String SERVER = "kafka.server";
  private static final String CONTROLLER = "kafka.controller";
  private static final MetricType COORDINATOR = new MetricType(SERVER, "group-coordinator-metrics");

  /** What KafkaServer.BrokerState says of a broker that serves. */
  private static final int RUNNING = 3;

  static void tell(BrokerFigures figures, MetricSink sink) {
    KafkaMetrics metrics = new KafkaMetrics(figures, sink);
    metrics.requests();
    metrics.controller();
    if (figures.node().isBroker()) {
      metrics.traffic();
      metrics.broker();
      metrics.repairs();
      metrics.groups();
      metrics.logs();
      metrics.partitions();
    }
    figures.node().sources().forEach(source -> source.writeTo(sink));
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
    Map<String, RequestFigures> all = new TreeMap<>(figures.requests());
    all.putAll(figures.node().fetches());
    sink.begin("kafka.network", "RequestMetrics", "RequestsPerSec");
    all.forEach(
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
    all.forEach((api, requests) -> sink.times(requests, "request", api));
  }

  private void broker() {
    ClusterFigures cluster = figures.cluster();
    gauge(SERVER, "KafkaServer", "BrokerState", RUNNING);
    gauge(SERVER, "ReplicaManager", "PartitionCount", cluster.hosted());
    gauge(SERVER, "ReplicaManager", "LeaderCount", cluster.led());
    gauge(SERVER, "ReplicaManager", "OfflineReplicaCount", cluster.offlineHere());
    gauge(SERVER, "ReplicaManager", "UnderReplicatedPartitions", cluster.underReplicated());
    gauge(
        SERVER,
        "ReplicaManager",
        "UnderMinIsrPartitionCount",
        count(PartitionFigures::isUnderMinIsr));
    gauge(SERVER, "ReplicaManager", "AtMinIsrPartitionCount", count(PartitionFigures::isAtMinIsr));
    sink.text(new MetricType(SERVER, "KafkaServer"), "ClusterId", cluster.clusterId());
  }

  private long count(Predicate<PartitionFigures> condition) {
    return figures.partitions().stream().filter(condition).count();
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
    GroupActivity activity = figures.groupActivity();
    sink.countAndRate(COORDINATOR, "offset-commit", activity.offsetCommits());
    sink.countAndRate(COORDINATOR, "group-completed-rebalance", activity.classicRebalances());
    sink.countAndRate(COORDINATOR, "consumer-group-rebalance", activity.consumerRebalances());
    sink.countAndRate(COORDINATOR, "share-group-rebalance", activity.shareRebalances());
    sink.countAndRate(COORDINATOR, "streams-group-rebalance", activity.streamsRebalances());
    sink.attribute(COORDINATOR, "partition-load-time-max", activity.longestLoadNs() / 1e6);
    for (String protocol : List.of("classic", "consumer", "share", "streams")) {
      sink.attribute(
          COORDINATOR,
          "group-count",
          groups(it -> it.protocol().equals(protocol)),
          "protocol",
          protocol);
    }
    groupsByState("consumer", "Empty", "Assigning", "Reconciling", "Stable", "Dead");
    groupsByState("share", "Empty", "Stable", "Dead");
    groupsByState("streams", "Empty", "NotReady", "Assigning", "Reconciling", "Stable", "Dead");
  }

  private void groupsByState(String protocol, String... states) {
    for (String state : states) {
      long count = groups(it -> it.protocol().equals(protocol) && it.state().equals(state));
      sink.attribute(COORDINATOR, protocol + "-group-count", count, "state", state);
    }
  }

  private long groups(Predicate<GroupCount> kind) {
    return figures.groups().stream().filter(kind).mapToLong(GroupCount::groups).sum();
  }

  private void logs() {
    partitions("kafka.log", "Log", "Size", PartitionFigures::sizeBytes);
    partitions("kafka.log", "Log", "LogStartOffset", PartitionFigures::startOffset);
    partitions("kafka.log", "Log", "LogEndOffset", PartitionFigures::endOffset);
    partitions("kafka.log", "Log", "NumLogSegments", it -> it.replica().segments());
    partitions("kafka.log", "Log", "RetentionSizeInPercent", KafkaMetrics::retentionPercent);
  }

  private static long retentionPercent(PartitionFigures partition) {
    long limit = partition.replica().retentionBytes();
    return limit > 0 ? partition.sizeBytes() * 100 / limit : 0;
  }

  /** As in Kafka, a follower reports 0 of what only the leader knows. */
  private void partitions() {
    partitions("ReplicasCount", it -> it.replica().isLeader() ? it.replicas() : 0);
    partitions("InSyncReplicasCount", it -> it.replica().isLeader() ? it.inSync() : 0);
    partitions("UnderReplicated", it -> it.isUnderReplicated() ? 1 : 0);
    partitions("UnderMinIsr", it -> it.isUnderMinIsr() ? 1 : 0);
    partitions("AtMinIsr", it -> it.isAtMinIsr() ? 1 : 0);
    partitions("LastStableOffsetLag", it -> it.replica().lastStableOffsetLag());
  }

  private void partitions(String name, ToLongFunction<PartitionFigures> value) {
    partitions("kafka.cluster", "Partition", name, value);
  }

  private void partitions(
      String domain, String type, String name, ToLongFunction<PartitionFigures> value) {
    sink.begin(domain, type, name);
    sink.gauges(figures.partitions(), value);
  }
}
