package io.barnabas.benchmarks.scale;

import io.barnabas.benchmarks.server.ApacheKafka;
import io.barnabas.benchmarks.server.Contestant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times topic creation, writes, reads and crash recovery on a broker with many partitions. */
@Command(
    name = "partitions",
    mixinStandardHelpOptions = true,
    description =
        "Creates partitions, writes a record to each, reads it, idles, and reads it again after kill -9.")
final class PartitionTimes implements Callable<Integer> {
  @Option(names = "--port", description = "The first of two ports to use.")
  int port = 19_400;

  @Option(names = "--count", description = "Partitions, in topics of 100.")
  int count = 32_000;

  @Option(names = "--idle-seconds", description = "For how long the idle broker is watched.")
  int idleSeconds = 60;

  @Option(
      names = "--kafka",
      description = "Measures Apache Kafka instead, from this folder of its jars.")
  @Nullable Path kafka;

  private long sinceNs;
  private double sinceCpuSeconds;

  @Override
  public Integer call() throws IOException, InterruptedException {
    System.out.println("| step | s | CPU s |");
    System.out.println("| --- | ---: | ---: |");
    try (Node node = start()) {
      node.awaitReady();
      try (ScaleLoad load = new ScaleLoad(node)) {
        begin(node.cpuSeconds());
        load.createPartitions(count);
        report("create", node);
        load.writeToEach(count);
        report("write a record to each", node);
        load.readEach(count);
        report("read each", node);
      }
      if (idleSeconds > 0) {
        // Wait out the next checkpoint, whose cost belongs to the writes and not to idling.
        Thread.sleep(Duration.ofSeconds(10));
        begin(node.cpuSeconds());
        Thread.sleep(Duration.ofSeconds(idleSeconds));
        report("idle", node);
      }
      begin(0);
      node.crashAndRestart();
      try (ScaleLoad load = new ScaleLoad(node)) {
        load.awaitEach(count, 1);
        report("kill -9, until all are open", node);
        load.readEach(count);
        report("read each again", node);
      }
    }
    return 0;
  }

  private Node start() throws IOException, InterruptedException {
    if (kafka == null) {
      return new Node(Scale.home(), port, List.of());
    }
    Path logging = Scale.home().resolve("proof/benchmarks/apache-kafka/log4j2.xml");
    Contestant other = new ApacheKafka(Contestant.APACHE_KAFKA, kafka, logging, List.of(), false);
    return new Node(port, "Kafka Server started", folder -> other.prepare(folder, port));
  }

  private void begin(double cpuSeconds) {
    sinceNs = System.nanoTime();
    sinceCpuSeconds = cpuSeconds;
  }

  private void report(String step, Node node) throws IOException {
    double cpuSeconds = node.cpuSeconds();
    System.out.printf(
        "| %s | %.1f | %.2f |%n",
        step, (System.nanoTime() - sinceNs) / 1e9, cpuSeconds - sinceCpuSeconds);
    begin(cpuSeconds);
  }
}
