package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * One of three nodes takes a second per sync, so a faster write cannot have waited for that node.
 * One such write meets a goal; the other latencies are only reported.
 */
final class SlowNode {
  private static final int SYNC_MS = 1_000;
  private static final int WRITES = 20;
  private static final String FOLLOWED = "followed";
  private static final String LED = "led";
  private static final String ROLLING = "rolling";
  private static final String STEADY = "steady";

  private final AccidentRun run;
  private final KafkaProducer<byte[], byte[]> producer;

  private SlowNode(AccidentRun run, KafkaProducer<byte[], byte[]> producer) {
    this.run = run;
    this.producer = producer;
  }

  static void happen(AccidentRun run) throws Exception {
    run.begin(1, 2, 3);
    run.create(FOLLOWED, 1, 2, 3);
    run.create(LED, 3, 1, 2);
    run.create(ROLLING, 3);
    run.create(STEADY, 3);
    run.cluster.awaitWhole();
    run.write(ROLLING, 4_000);
    run.write(STEADY, 1);
    try (var producer = run.producer(90_000, 16_384)) {
      new SlowNode(run, producer).slowDown();
    }
    run.expectFullService(FOLLOWED);
    List.of(LED, ROLLING, STEADY).forEach(run::expectRecords);
  }

  private void slowDown() throws Exception {
    reportWrites("healthy");
    try (Closeable _ = run.cluster.process(3).delaySyncs(SYNC_MS)) {
      run.cluster.await(() -> run.shell(3, "grep -q attached syncs"));
      run.expect(
          "writes do not wait for the slow node",
          () -> assertThat(Math.max(writeMs(FOLLOWED), writeMs(LED))).isLessThan(SYNC_MS));
      reportWrites("slow");
      reportRoll();
      // Kafka syncs only after the roll, in the background.
      run.cluster.await(() -> run.shell(3, "grep -q DELAYED syncs"));
    }
  }

  private void reportWrites(String phase) throws Exception {
    for (String topic : List.of(FOLLOWED, LED)) {
      LongSummaryStatistics times = new LongSummaryStatistics();
      while (times.getCount() < WRITES) {
        times.accept(writeMs(topic));
      }
      run.report.add(
          "%s, %s: mean %.0f ms, longest %d ms"
              .formatted(phase, topic, times.getAverage(), times.getMax()));
    }
  }

  /**
   * Reports one topic's write latency while another topic rolls a segment. Both have their only
   * replica on the slow node.
   */
  private void reportRoll() throws Exception {
    try (var other = run.producer(90_000, 500_000)) {
      Future<?> rolled = run.send(other, ROLLING, 200);
      long longestMs = 0;
      for (int writes = 0; writes < 5 || !rolled.isDone(); writes++) {
        longestMs = Math.max(longestMs, writeMs(STEADY));
      }
      run.expectAtOnce("a segment rolls", rolled::get);
      run.report.add("beside the roll: longest %d ms".formatted(longestMs));
    }
  }

  private long writeMs(String topic) throws Exception {
    long startNs = System.nanoTime();
    run.send(producer, topic, 1).get();
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
  }
}
