package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.LoopbackS3;
import io.barnabas.benchmarks.server.ThreeNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures the longest transaction of one producer on three nodes. The whole transaction is timed,
 * because a restore point that holds back the end of one commit delays the first record of the next
 * transaction.
 */
record BackupCommitRow() implements Row {
  private static final int PARTITIONS = 3;
  private static final int MAX_LAG_MS = 1_000;

  @Override
  public String name() {
    return "backup-commit";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas)) {
      return;
    }

    try (LoopbackS3 store = new LoopbackS3(session.data(), true)) {
      run(session, session.contestant(), Metric.BACKUP_COMMIT_WITHOUT);
      long points =
          store.pointsAfter(
              run(session, Tiering.backingUp(session, store, MAX_LAG_MS), Metric.BACKUP_COMMIT));
      session.record(Metric.BACKUP_COMMIT_POINTS, (double) points);
      if (points == 0) {
        throw new IllegalStateException("No restore point was completed in the window");
      }
    }
  }

  /** Returns the wall-clock time at which the measurement window began. */
  private long run(Session session, Contestant contestant, Metric longest) throws IOException {
    try (ThreeNodes cluster = ThreeNodes.start(contestant, session.data());
        Tiering tiering = new Tiering(cluster.node(0));
        var producer =
            new KafkaProducer<>(
                Map.of(
                    "bootstrap.servers",
                    "localhost:" + cluster.node(0).address().getPort(),
                    "transactional.id",
                    name()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
      Tiering.await(
          () ->
              Tiering.join(tiering.admin().describeCluster().nodes()).size()
                  == ThreeNodes.IDS.size());
      Tiering.join(
          tiering.admin().createTopics(List.of(new NewTopic(name(), PARTITIONS, (short) 3))).all());
      producer.initTransactions();
      longestNs(producer, session.windows().warmUp().multipliedBy(2));
      long beganMs = System.currentTimeMillis();
      session.record(longest, longestNs(producer, session.windows().measured()) / 1e6);
      return beganMs;
    }
  }

  private long longestNs(KafkaProducer<byte[], byte[]> producer, Duration time) {
    long longestNs = 0;
    long endNs = System.nanoTime() + time.toNanos();
    for (long startNs = System.nanoTime(); startNs < endNs; startNs = System.nanoTime()) {
      producer.beginTransaction();
      for (int partition = 0; partition < PARTITIONS; partition++) {
        var _ =
            producer.send(
                new ProducerRecord<>(name(), partition, null, new byte[ProduceRow.VALUE_BYTES]));
      }
      producer.commitTransaction();
      longestNs = Math.max(longestNs, System.nanoTime() - startNs);
    }
    return longestNs;
  }
}
