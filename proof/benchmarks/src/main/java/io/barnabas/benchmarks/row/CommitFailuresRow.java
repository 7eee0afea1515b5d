package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.report.Metric;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/**
 * Counts the commits of Kafka's producer that go wrong on busy cores, where they can overtake their
 * records.
 */
record CommitFailuresRow() implements Row {
  private static final int TRANSACTIONS = 500_000;
  private static final int PRODUCERS = 32;
  private static final int RECORDS = 10;

  @Override
  public String name() {
    return "commit-failures";
  }

  @Override
  public void measure(Session session) {
    Endpoint endpoint = Endpoint.of(session.broker());
    NewTopic topic = new NewTopic(name(), 1, (short) 1);
    endpoint.create(topic);
    Counts counts = new Counts(new AtomicLong(TRANSACTIONS), new AtomicLong(), new AtomicLong());
    try (var threads = Executors.newFixedThreadPool(PRODUCERS)) {
      IntStream.range(0, PRODUCERS)
          .mapToObj(id -> CompletableFuture.runAsync(() -> produce(endpoint, id, counts), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    session.record(Metric.COMMITS_FAILED, counts.failed().doubleValue());
    session.record(Metric.COMMITS_EARLY, counts.early().doubleValue());
    if (counts.early().get() == 0) {
      endpoint.requireRecords(topic, RECORDS * (TRANSACTIONS - counts.failed().get()));
    }
  }

  private record Counts(AtomicLong left, AtomicLong failed, AtomicLong early) {}

  /** Replaces the producer after a failure, which may be fatal. */
  private void produce(Endpoint endpoint, int id, Counts counts) {
    while (counts.left().get() > 0) {
      try (var producer = endpoint.producer(Map.of("transactional.id", name() + id))) {
        producer.initTransactions();
        commitUntilFailure(producer, counts);
      }
    }
  }

  private void commitUntilFailure(KafkaProducer<byte[], byte[]> producer, Counts counts) {
    var record = new ProducerRecord<byte[], byte[]>(name(), new byte[ProduceRow.VALUE_BYTES]);
    try {
      while (counts.left().getAndDecrement() > 0) {
        producer.beginTransaction();
        var sends = Stream.generate(() -> producer.send(record)).limit(RECORDS).toList();
        producer.commitTransaction();
        counts.early().addAndGet(sends.getLast().isDone() ? 0 : 1);
      }
    } catch (KafkaException e) {
      counts.failed().incrementAndGet();
      System.err.println("  " + e);
    }
  }
}
