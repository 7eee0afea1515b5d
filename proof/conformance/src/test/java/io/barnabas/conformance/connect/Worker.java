package io.barnabas.conformance.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A Connect worker whose sources write exactly once. Closing kills it. */
public final class Worker implements AutoCloseable {
  private static final Path JARS = Path.of("target", "kafka-connect", "*");

  private static final String SETTINGS =
      """
      bootstrap.servers=%s
      listeners=http://127.0.0.1:%d
      group.id=%s
      exactly.once.source.support=enabled
      key.converter=org.apache.kafka.connect.storage.StringConverter
      value.converter=org.apache.kafka.connect.storage.StringConverter
      plugin.discovery=service_load
      config.storage.topic=%3$s-configs
      offset.storage.topic=%3$s-offsets
      status.storage.topic=%3$s-status
      config.storage.replication.factor=1
      offset.storage.replication.factor=1
      status.storage.replication.factor=1
      offset.storage.partitions=1
      status.storage.partitions=1
      scheduled.rebalance.max.delay.ms=0
      session.timeout.ms=2000
      heartbeat.interval.ms=500
      """;

  private final HttpClient http = HttpClient.newHttpClient();
  private final int port;
  private final Path output;
  private final Process process;

  /**
   * @param cluster the name of the workers that work together
   * @param folder for this one's files
   */
  Worker(Broker broker, String cluster, Path folder) throws IOException {
    this(broker, cluster, folder, Ports.free());
  }

  public Worker(Broker broker, String cluster, Path folder, int port) throws IOException {
    this.port = port;
    Files.createDirectories(folder);
    Path settings =
        Files.writeString(
            folder.resolve("worker.properties"),
            SETTINGS.formatted(broker.bootstrapServers(), port, cluster));
    output = folder.resolve("output");
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                JARS.toString(),
                "org.apache.kafka.connect.cli.ConnectDistributed",
                settings.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  /** Has a connector run, as soon as the worker takes it. */
  public void run(String connector, String configs) {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:%d/connectors/%s/config".formatted(port, connector)))
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString(configs))
            .build();
    awaitTaken(request);
  }

  private void awaitTaken(HttpRequest request) {
    // Only the test's timeout limits the wait: a worker starts slowly on a busy machine.
    while (!isTaken(request)) {
      process.onExit().completeOnTimeout(process, 100, TimeUnit.MILLISECONDS).join();
      assertThat(process.isAlive()).as(this::output).isTrue();
    }
  }

  private boolean isTaken(HttpRequest request) {
    try {
      return http.send(request, BodyHandlers.ofString()).statusCode() / 100 == 2;
    } catch (IOException e) {
      return false; // it does not listen yet
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The state of its connectors and tasks, with the cause of a failure. It logs none of that. */
  public String status() {
    if (!process.isAlive()) {
      return "The worker has exited with " + process.exitValue();
    }
    return http.sendAsync(
            HttpRequest.newBuilder(URI.create(url() + "/connectors?expand=status")).build(),
            BodyHandlers.ofString())
        .orTimeout(30, TimeUnit.SECONDS)
        .handle((answer, failure) -> failure == null ? answer.body() : failure.toString())
        .join();
  }

  /** What it has said. */
  String output() {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    http.close();
  }
}
