package io.barnabas.cli.demo;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.consume.Consumer;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Reads orders as the only member of a group, on a thread of its own.
 *
 * @param pauseMs how long it rests after each poll
 * @param maxBytes how much it takes of a partition at a time
 */
record Reader(String group, int pauseMs, int maxBytes) {
  Thread start(Supplier<Cluster> clusters, BooleanSupplier isOver) {
    return Thread.ofPlatform().name(group).start(() -> read(clusters, isOver));
  }

  private void read(Supplier<Cluster> clusters, BooleanSupplier isOver) {
    ClientProperties properties =
        new ClientProperties(
            Map.of(
                "group.id",
                group,
                "auto.offset.reset",
                "earliest",
                "auto.commit.interval.ms",
                "1000",
                "max.partition.fetch.bytes",
                Integer.toString(maxBytes)));
    try (Cluster cluster = clusters.get();
        Consumer<byte[], byte[]> consumer =
            Consumer.open(cluster, properties, Deserializer.bytes(), Deserializer.bytes())) {
      consumer.subscribe(Set.of(Orders.ORDERS));
      while (!isOver.getAsBoolean()) {
        consumer.poll(Duration.ofMillis(500));
        Thread.sleep(pauseMs);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ClientException e) {
      System.err.println(group + " ends: " + e.getMessage());
    }
  }
}
