package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.Patience;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Times the compaction of a partition in which half of the records are outdated. */
record CompactionRow() implements Row {
  private static final int KEYS = 1_000_000;
  private static final int WARM_UP_KEYS = 100_000;

  /** Two million records with values of this size take 475 MB, including keys and framing. */
  private static final int VALUE_BYTES = 216;

  private static final Duration SEGMENT_AGE = Duration.ofHours(1);

  @Override
  public String name() {
    return "compaction";
  }

  @Override
  public void measure(Session session) throws IOException {
    try (BrokerProcess broker =
        BrokerProcess.start(
            session.contestant().with("log.cleaner.backoff.ms=50"), session.data())) {
      AtomicLong round = new AtomicLong();
      session.warmUp(
          name(),
          () ->
              compact(
                  broker,
                  fill(broker, "warm-up-" + round.incrementAndGet(), WARM_UP_KEYS),
                  WARM_UP_KEYS),
          broker.figures()::compilerSeconds);
      NewTopic topic = fill(broker, name(), KEYS);
      BrokerProcess.writeBackDirtyPages(session.data());
      session.profiler().begin(broker.pid());
      double cpuBefore = broker.figures().workSeconds();
      long startNanos = System.nanoTime();
      compact(broker, topic, KEYS);
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      double cpu = broker.figures().workSeconds() - cpuBefore;
      session.profiler().end(broker.pid(), session.contestant().title() + " " + name());
      Endpoint.of(broker).requireRecords(topic, KEYS + 1);
      session.record(Metric.COMPACTION, seconds);
      session.record(Metric.COMPACTION_CPU, cpu);
      broker.kill();
    }
  }

  /**
   * Writes each key twice, in random order. A final record with a much later timestamp rolls the
   * segment.
   */
  private static NewTopic fill(BrokerProcess broker, String name, int keys) {
    NewTopic topic =
        new NewTopic(name, 1, (short) 1)
            .configs(
                Map.of(
                    "segment.ms",
                    Long.toString(SEGMENT_AGE.toMillis()),
                    "min.cleanable.dirty.ratio",
                    "0"));
    Endpoint.of(broker).create(topic);
    List<Integer> order = new ArrayList<>(IntStream.range(0, 2 * keys).boxed().toList());
    SplittableRandom chance = new SplittableRandom(1);
    Collections.shuffle(order, chance);
    byte[] value = new byte[VALUE_BYTES];
    chance.nextBytes(value);
    long oldMs = System.currentTimeMillis() - 2 * SEGMENT_AGE.toMillis();
    try (var producer = Endpoint.of(broker).producer(Map.of("batch.size", "131072"))) {
      for (int number : order) {
        var _ = producer.send(new ProducerRecord<>(name, 0, oldMs, key(number / 2), value));
      }
      producer.flush();
      var _ = producer.send(new ProducerRecord<>(name, key(keys), value));
    }
    return topic;
  }

  private static byte[] key(int number) {
    return ("user-" + (KEYS + number)).getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Enables compaction and waits until the cleaned segment is swapped in. Does not wait for the
   * cleaner checkpoint, which a broker may write seconds later.
   */
  private static void compact(BrokerProcess broker, NewTopic topic, int keys) {
    File segment =
        broker.folder().resolve("data/%s-0/%020d.log".formatted(topic.name(), 0)).toFile();
    Endpoint.of(broker).configure(topic.name(), "cleanup.policy", "compact");
    Patience.await(
        "the compaction of " + topic.name(),
        () -> {
          long bytes = segment.length();
          return bytes > (long) keys * VALUE_BYTES && bytes < 3L * keys * VALUE_BYTES / 2;
        });
  }
}
