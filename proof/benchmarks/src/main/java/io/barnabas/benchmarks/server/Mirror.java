package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Mirrors the topics with a given prefix: with MirrorMaker 2 if the target is Kafka, or with a link
 * if it is Barnabas.
 */
public final class Mirror implements AutoCloseable {
  private final BrokerProcess target;
  private final List<Process> workers;
  private final Thread endWithJvm = new Thread(this::kill);

  private Mirror(BrokerProcess target, List<Process> workers) {
    this.target = target;
    this.workers = workers;
    Runtime.getRuntime().addShutdownHook(endWithJvm);
  }

  /** Starts MirrorMaker 2 or creates a link, depending on the kind of target. */
  public static Mirror start(
      Contestant make, BrokerProcess source, BrokerProcess target, String prefix)
      throws IOException {
    Path output = target.folder().resolve("mirror.out");
    return switch (make) {
      case ApacheKafka kafka -> {
        Path folder = Files.createDirectories(target.folder().resolve("mirror-maker"));
        Path file =
            Files.writeString(folder.resolve("mm2.properties"), settings(source, target, prefix));
        yield new Mirror(
            target,
            List.of(
                new ProcessBuilder(kafka.mirrorMaker(folder, file))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start()));
      }
      case Barnabas barnabas -> {
        BrokerProcess.runToEnd(
            List.of(
                barnabas.root().resolve("bin/kafka-cluster-mirrors.sh").toString(),
                "--bootstrap-server=" + address(target),
                "--create",
                "--mirror=source",
                "--config=bootstrap.servers=" + address(source),
                "--topics=" + prefix + ".*"),
            output);
        yield new Mirror(target, List.of());
      }
    };
  }

  /** Tuned for throughput: by default there is one task, and batches have 16 KB. */
  private static String settings(BrokerProcess source, BrokerProcess target, String prefix) {
    return """
        clusters=A,B
        A.bootstrap.servers=%s
        B.bootstrap.servers=%s
        A->B.enabled=true
        A->B.topics=%s.*
        replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy
        emit.heartbeats.enabled=false
        tasks.max=%d
        offset.lag.max=10000
        A.consumer.max.poll.records=2000
        A.consumer.receive.buffer.bytes=-1
        B.producer.batch.size=524288
        B.producer.send.buffer.bytes=-1
        B.plugin.discovery=service_load
        replication.factor=1
        checkpoints.topic.replication.factor=1
        heartbeats.topic.replication.factor=1
        offset-syncs.topic.replication.factor=1
        offset.storage.replication.factor=1
        status.storage.replication.factor=1
        config.storage.replication.factor=1
        """
        .formatted(
            address(source), address(target), prefix, Runtime.getRuntime().availableProcessors());
  }

  public static String address(BrokerProcess broker) {
    return "localhost:" + broker.address().getPort();
  }

  /**
   * Returns the CPU time of the target broker and any MirrorMaker workers. Throws if one of them
   * has exited.
   */
  public double cpuSeconds() throws IOException {
    double seconds = target.figures().cpuSeconds();
    for (Process worker : workers) {
      seconds += new ProcessFigures(worker.pid()).cpuSeconds();
    }
    return seconds;
  }

  private void kill() {
    workers.forEach(it -> it.destroyForcibly().onExit().join());
  }

  @Override
  public void close() {
    kill();
    Runtime.getRuntime().removeShutdownHook(endWithJvm);
  }
}
