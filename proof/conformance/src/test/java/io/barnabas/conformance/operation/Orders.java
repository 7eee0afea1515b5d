package io.barnabas.conformance.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.Reading;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Writes numbered records to all partitions of the topic orders, until it is told to stop. */
final class Orders implements AutoCloseable {
  private static final String TOPIC = "orders";
  private static final int PARTITIONS = 6;

  private final Clients clients;
  private final CompletableFuture<Integer> rounds;
  private volatile boolean ended;

  /**
   * @param pause between two rounds, each of which waits for its acknowledgements
   */
  Orders(Clients clients, Duration pause) {
    this.clients = clients;
    this.rounds =
        CompletableFuture.supplyAsync(() -> write(pause), Thread.ofPlatform().daemon()::start);
  }

  private int write(Duration pause) {
    int round = 0;
    try (OfficialProducer producer = clients.producer()) {
      while (!ended) {
        String value = Integer.toString(round++);
        producer.send(
            IntStream.range(0, PARTITIONS)
                .mapToObj(it -> Outgoing.of(TOPIC, it, null, value))
                .toList());
        LockSupport.parkNanos(pause.toNanos());
      }
    }
    return round;
  }

  /** Stops. No record may have been refused, and each must be there once, in its place. */
  void assertAllArrived() {
    close();
    int count = rounds.join();
    List<Incoming> read = Reading.fromStart(clients, TOPIC, PARTITIONS, count * PARTITIONS);
    assertThat(read)
        .isNotEmpty()
        .hasSize(count * PARTITIONS)
        .allMatch(it -> Long.toString(it.offset()).equals(it.value()));
  }

  @Override
  public void close() {
    ended = true;
  }
}
