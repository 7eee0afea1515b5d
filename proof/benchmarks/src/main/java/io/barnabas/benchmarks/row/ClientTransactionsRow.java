package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.JsonRecords;
import io.barnabas.benchmarks.report.Metric;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;

/** Counts the transactions that one of Kafka's producers commits, one after the other. */
record ClientTransactionsRow() implements Row {
  private static final int RECORDS = 10;

  /** Well above the number of calls after which HotSpot optimizes a method. */
  private static final int WARM_UP_TRANSACTIONS = 30_000;

  private static final int WARM_UP_PRODUCERS = 6;

  @Override
  public String name() {
    return "client-transactions";
  }

  @Override
  public void measure(Session session) throws IOException {
    Endpoint endpoint = Endpoint.of(session.broker());
    NewTopic topic = new NewTopic(name(), ProduceRow.PARTITIONS, (short) 1);
    endpoint.create(topic);
    warmUpInParallel(endpoint);
    Histogram warmUp = new Histogram(3);
    try (var producer = endpoint.producer(Map.of("transactional.id", name()))) {
      producer.initTransactions();
      new SteadyMeter(session.warmingUpLonger(3), name(), List.of(session.broker()))
          .warmUp(() -> warmUp.add(commit(producer, session.windows().warmUp())));
      session.profiler().begin(session.broker().pid());
      long startNanos = System.nanoTime();
      Histogram nanos = commit(producer, session.windows().measured());
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      session.profiler().end(session.broker().pid(), session.contestant().title() + " " + name());
      endpoint.requireRecords(
          topic, RECORDS * (WARM_UP_TRANSACTIONS + warmUp.getTotalCount() + nanos.getTotalCount()));
      session.record(Metric.CLIENT_TRANSACTIONS, nanos.getTotalCount() / seconds);
      session.record(Metric.TRANSACTION_P50, Metric.TRANSACTION_P99, nanos);
    }
  }

  /**
   * A single producer commits so slowly on a cold Kafka that the JIT compilers look idle long
   * before the transaction path is compiled.
   */
  private void warmUpInParallel(Endpoint endpoint) {
    try (var threads = Executors.newFixedThreadPool(WARM_UP_PRODUCERS)) {
      IntStream.range(0, WARM_UP_PRODUCERS)
          .mapToObj(id -> CompletableFuture.runAsync(() -> warmUp(endpoint, id), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private void warmUp(Endpoint endpoint, int id) {
    JsonRecords records = new JsonRecords();
    try (var producer = endpoint.producer(Map.of("transactional.id", "warm-up-" + id))) {
      producer.initTransactions();
      for (int i = 0; i < WARM_UP_TRANSACTIONS / WARM_UP_PRODUCERS; i++) {
        begin(producer, records, System.nanoTime());
        // On busy cores, the producer's EndTxn can overtake unsent records.
        producer.flush();
        producer.commitTransaction();
      }
    }
  }

  /** Returns how long each transaction took. */
  private Histogram commit(KafkaProducer<byte[], byte[]> producer, Duration time) {
    JsonRecords records = new JsonRecords();
    Histogram nanos = new Histogram(3);
    long startNanos = System.nanoTime();
    for (long now = startNanos; now - startNanos < time.toNanos(); now = System.nanoTime()) {
      begin(producer, records, now);
      producer.commitTransaction();
      nanos.recordValue(System.nanoTime() - now);
    }
    // Shows whether the rate had levelled off when the warm-up ended.
    System.err.println(
        "  " + nanos.getTotalCount() + " transactions in " + time.toSeconds() + " s");
    return nanos;
  }

  /** Begins a transaction and sends its records. */
  private void begin(KafkaProducer<byte[], byte[]> producer, JsonRecords records, long nowNanos) {
    producer.beginTransaction();
    for (int i = 0; i < RECORDS; i++) {
      var _ = producer.send(records.next(name(), nowNanos));
    }
  }
}
