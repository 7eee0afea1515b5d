package io.barnabas.benchmarks.client;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps the web console open, and repeatedly connects producers that write at full speed and
 * consumers that start far behind. Closing throws if any of them has failed.
 */
public final class Bursts implements AutoCloseable {
  private static final String TOPIC = "bursts";
  private static final int PARTITIONS = 12;
  private static final int CLIENTS = 8;
  private static final int RECORDS = 120;
  private static final byte[] VALUE = new byte[100_000];
  private static final List<String> PAGES =
      List.of("overview", "topics?rows=50", "groups?rows=50", "topics/bursts/search?text=absent");

  private final Endpoint endpoint;
  private final HttpClient http = HttpClient.newHttpClient();
  private final CompletableFuture<Void> loads;
  private volatile boolean isClosed;

  public Bursts(Endpoint endpoint, int consolePort) {
    this.endpoint = endpoint;
    endpoint.create(new NewTopic(TOPIC, PARTITIONS, (short) 1));
    loads =
        inParallel(Stream.of(() -> repeat(this::burst), () -> repeat(() -> browse(consolePort))));
  }

  private static CompletableFuture<Void> inParallel(Stream<Runnable> tasks) {
    return CompletableFuture.allOf(
        tasks
            .map(task -> CompletableFuture.runAsync(task, Thread.ofPlatform().daemon()::start))
            .toArray(CompletableFuture<?>[]::new));
  }

  private void repeat(Runnable task) {
    while (!isClosed) {
      task.run();
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(15));
    }
  }

  private void burst() {
    inParallel(
            IntStream.range(0, 2 * CLIENTS).mapToObj(i -> i < CLIENTS ? this::write : this::read))
        .join();
  }

  private void write() {
    try (var producer = endpoint.producer(Map.of())) {
      var sent =
          IntStream.range(0, RECORDS)
              .mapToObj(
                  i -> producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, VALUE)))
              .toList();
      producer.flush();
      sent.forEach(it -> it.resultNow());
    }
  }

  private void read() {
    try (var consumer = endpoint.consumer(Map.of("auto.offset.reset", "earliest"))) {
      consumer.assign(
          IntStream.range(0, PARTITIONS).mapToObj(it -> new TopicPartition(TOPIC, it)).toList());
      Patience.await(
          "the records of a burst", () -> !consumer.poll(Duration.ofSeconds(1)).isEmpty());
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(5)); // leaves the next response unread
    }
  }

  private void browse(int port) {
    for (String page : PAGES) {
      URI uri = URI.create("http://localhost:" + port + "/api/" + page);
      var request = HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(2)).build();
      int status =
          http.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join().statusCode();
      if (status != 200) {
        throw new IllegalStateException(uri + " returned status " + status);
      }
    }
  }

  @Override
  public void close() {
    isClosed = true;
    try (http) {
      loads.join();
    }
  }
}
