package com.example.shop;

import io.barnabas.test.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/**
 * Prints the time taken to start and stop a broker with one topic. Run it with {@code
 * -Dtest=StartBenchmark}.
 */
class StartBenchmark {
  @Test
  void beside_the_broker_of_embedded_kafka() {
    measure("barnabas-test", () -> TestCluster.builder().topic("orders", 3).start().close());
    measure(
        "@EmbeddedKafka",
        () -> {
          var kafka = new EmbeddedKafkaKraftBroker(1, 3, "orders");
          kafka.afterPropertiesSet();
          kafka.destroy();
        });
  }

  private static void measure(String name, Runnable startAndStop) {
    for (int round = 1; round <= 4; round++) {
      long startNs = System.nanoTime();
      Duration cpu = cpu();
      startAndStop.run();
      System.out.printf(
          "%s, round %d: %d ms, %d ms of CPU%n",
          name, round, (System.nanoTime() - startNs) / 1_000_000, cpu().minus(cpu).toMillis());
    }
  }

  private static Duration cpu() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
