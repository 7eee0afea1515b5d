package io.barnabas.observability.export;

import io.barnabas.observability.status.ShareActivity;
import io.barnabas.observability.status.ShareFigures;
import io.barnabas.observability.status.SharePartitionFigures;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Reports the share group metrics, under Kafka's MBean names where Kafka has them. */
record ShareMetrics(ShareFigures figures, MetricSink sink) {
  private static final String SERVER = "kafka.server";
  private static final String OURS = "barnabas";
  private static final String GROUP = "ShareGroupMetrics";
  private static final String PARTITION = "SharePartitionMetrics";

  void tell() {
    sink.begin(SERVER, "ShareSessionCache", "ShareSessionsCount");
    sink.gauge(figures.sessions());
    sink.begin(SERVER, "ShareSessionCache", "SharePartitionsCount");
    sink.gauge(figures.sessionPartitions());
    sink.begin(OURS, GROUP, "LockMemoryBytes");
    sink.gauge(figures.lockBytes());
    acknowledgements(figures.activity());
    deadLetters();
    partitions();
  }

  private void acknowledgements(ShareActivity all) {
    sink.begin(SERVER, GROUP, "RecordAcknowledgementsPerSec");
    sink.counter(all.accepted(), "records", "ackType", "Accept");
    sink.counter(all.released(), "records", "ackType", "Release");
    sink.counter(all.rejected(), "records", "ackType", "Reject");
    sink.counter(all.renewed(), "records", "ackType", "Renew");
  }

  private void deadLetters() {
    Map<String, ShareActivity> groups = new TreeMap<>();
    figures
        .partitions()
        .forEach(it -> groups.merge(it.group(), it.activity(), ShareActivity::plus));
    sink.begin(SERVER, GROUP, "DeadLetterQueueRecordCount");
    groups.forEach((group, it) -> sink.counter(it.deadLetters(), "records", "group", group));
    sink.begin(SERVER, GROUP, "DeadLetterQueueTotalProduceRequestsPerSec");
    groups.forEach(
        (group, it) -> sink.counter(it.deadLetterRequests(), "requests", "group", group));
    sink.begin(SERVER, GROUP, "DeadLetterQueueFailedProduceRequestsPerSec");
    groups.forEach((group, it) -> sink.counter(it.deadLetterFailures(), "errors", "group", group));
    sink.begin(OURS, GROUP, "DeadLetterBlockedPartitionCount");
    sink.gauge(figures.partitions().stream().filter(SharePartitionFigures::isBlocked).count());
  }

  private void partitions() {
    gauges(SERVER, "InFlightMessageCount", it -> it.inFlight() + it.retrying() + it.archiving());
    counters(SERVER, "AcquisitionLockTimeoutPerSec", ShareActivity::lockTimeouts);
    gauges(OURS, "WaitingRecordCount", SharePartitionFigures::waiting);
    gauges(OURS, "AcquiredRecordCount", SharePartitionFigures::inFlight);
    gauges(OURS, "RetryingRecordCount", SharePartitionFigures::retrying);
    gauges(OURS, "PendingDeadLetterCount", SharePartitionFigures::archiving);
    counters(OURS, "RedeliveriesPerSec", ShareActivity::redelivered);
    counters(OURS, "GivenUpRecordsPerSec", ShareActivity::givenUp);
  }

  private void gauges(String domain, String name, ToLongFunction<SharePartitionFigures> value) {
    sink.begin(domain, PARTITION, name);
    figures.partitions().forEach(it -> sink.gauge(value.applyAsLong(it), labelsOf(it)));
  }

  private void counters(String domain, String name, ToLongFunction<ShareActivity> count) {
    sink.begin(domain, PARTITION, name);
    figures
        .partitions()
        .forEach(it -> sink.counter(count.applyAsLong(it.activity()), "records", labelsOf(it)));
  }

  private static String[] labelsOf(SharePartitionFigures it) {
    return new String[] {
      "group", it.group(), "topic", it.topic(), "partition", Integer.toString(it.partition())
    };
  }
}
