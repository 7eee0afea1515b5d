package io.barnabas.benchmarks.client;

import io.barnabas.benchmarks.server.ChildJvm;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Sixteen of Kafka's producers with their defaults, on a thread each. They have a JVM of their own,
 * as each may buffer 32 MB.
 */
public final class ManyProducers implements AutoCloseable {
  private static final int PRODUCERS = 16;
  private static final String SENT = "sent ";

  private final Process process;

  public ManyProducers(String server, String topic) throws IOException {
    process =
        new ProcessBuilder(ChildJvm.command(ManyProducers.class, server, topic))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
  }

  /**
   * Sends records of 1 KB for the given time, waits for all responses, and returns the number sent.
   */
  public long run(Duration time) throws IOException {
    process.outputWriter().append(time + "\n").flush();
    return process
        .inputReader()
        .lines()
        .filter(line -> line.startsWith(SENT))
        .map(line -> Long.parseLong(line.substring(SENT.length())))
        .findFirst()
        .orElseThrow(() -> new IOException("The producers' JVM has ended"));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  /** Makes one run for each line of input. */
  public static void main(String[] arguments) {
    Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0]);
    List<KafkaProducer<byte[], byte[]>> producers =
        Stream.generate(
                () ->
                    new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer()))
            .limit(PRODUCERS)
            .toList();
    for (String time = IO.readln(); time != null; time = IO.readln()) {
      long endNanos = System.nanoTime() + Duration.parse(time).toNanos();
      List<CompletableFuture<Long>> counts = new ArrayList<>();
      for (var producer : producers) {
        counts.add(
            CompletableFuture.supplyAsync(
                () -> send(producer, arguments[1], endNanos), Thread.ofPlatform()::start));
      }
      IO.println(SENT + counts.stream().mapToLong(CompletableFuture::join).sum());
    }
  }

  private static long send(KafkaProducer<byte[], byte[]> producer, String topic, long endNanos) {
    byte[] value = new byte[OfficialClients.VALUE_BYTES];
    new SplittableRandom(1).nextBytes(value);
    long count = 0;
    for (; System.nanoTime() - endNanos < 0; count++) {
      var _ = producer.send(new ProducerRecord<>(topic, value));
    }
    producer.flush();
    return count;
  }
}
