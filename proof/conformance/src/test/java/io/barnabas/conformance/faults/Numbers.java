package io.barnabas.conformance.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends numbered records at a steady rate, and tells what has become of them. */
final class Numbers {
  private static final int PER_SECOND = 200;

  private final String topic;
  private final Callable<Collection<String>> finish;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger sent = new AtomicInteger();

  /**
   * @param lost acknowledged, and not stored
   */
  record Result(int sent, int failed, int lost, int repeated) {}

  /**
   * @param finish waits for the client, and returns the numbers that were acknowledged
   */
  private Numbers(String topic, Consumer<String> send, Callable<Collection<String>> finish) {
    this.topic = topic;
    this.finish = finish;
    var _ =
        timer.scheduleAtFixedRate(
            () -> send.accept(Integer.toString(sent.getAndIncrement())),
            0,
            1_000 / PER_SECOND,
            TimeUnit.MILLISECONDS);
  }

  /** Kafka's producer with {@code acks=1}, which is not idempotent. */
  static Numbers ofJava(String topic, int recordBytes) {
    var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", Testbed.SERVERS, "acks", "1"),
            new StringSerializer(),
            new StringSerializer());
    Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    return new Numbers(
        topic,
        number -> {
          var _ =
              producer.send(
                  new ProducerRecord<>(topic, number + " ".repeat(recordBytes)),
                  (_, failure) -> {
                    if (failure == null) {
                      acknowledged.add(number);
                    }
                  });
        },
        () -> {
          producer.close();
          return acknowledged;
        });
  }

  /**
   * A program that takes the servers and the topic, reads numbers, and prints those it has sent.
   */
  static Numbers of(List<String> program, String topic, Path folder) throws IOException {
    Path output = folder.resolve(topic + ".acknowledged");
    Process process =
        new ProcessBuilder(
                Stream.concat(program.stream(), Stream.of(Testbed.SERVERS, topic)).toList())
            .redirectOutput(output.toFile())
            .redirectError(folder.resolve(topic + ".log").toFile())
            .start();
    PrintWriter lines = new PrintWriter(process.outputWriter(), true);
    return new Numbers(
        topic,
        lines::println,
        () -> {
          lines.close();
          assertThat(process.waitFor()).as("the exit code of %s", program).isZero();
          return Files.readAllLines(output);
        });
  }

  void stop() {
    timer.close();
  }

  Result result() throws Exception {
    stop();
    Collection<String> acknowledged = finish.call();
    Thread.sleep(2_000); // a consumer sees only what the followers have
    List<String> stored = Testbed.stored(topic);
    Set<String> distinct = Set.copyOf(stored);
    int lost = (int) acknowledged.stream().filter(it -> !distinct.contains(it)).count();
    return new Result(
        sent.get(), sent.get() - acknowledged.size(), lost, stored.size() - distinct.size());
  }
}
