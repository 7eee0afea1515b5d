package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.ClientWork;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Measures our client library beside kafka-clients, on the same broker. */
record LibraryRow() implements Row {
  private static final String OURS = "ours";
  private static final String KAFKA = "kafka";
  private static final int STARTS = 5;

  /** What a process printed, and how long after its start. */
  private record Printed(double figure, double seconds) {}

  @Override
  public String name() {
    return "library";
  }

  @Override
  public void measure(Session session) throws IOException {
    produceAndConsume(session, KAFKA, Metric.THEIR_PRODUCER, Metric.THEIR_CONSUMER);
    produceAndConsume(session, OURS, Metric.OUR_PRODUCER, Metric.OUR_CONSUMER);
    String topic = create(session, "library-waiting");
    session.record(Metric.THEIR_WAITING, run(session, KAFKA, "wait", topic).figure());
    session.record(
        Metric.THEIR_WAITING_AT_ONCE, run(session, "kafka-at-once", "wait", topic).figure());
    session.record(Metric.OUR_WAITING, run(session, OURS, "wait", topic).figure());
    for (int i = 0; i < STARTS; i++) {
      session.record(Metric.THEIR_FIRST, run(session, KAFKA, "first", topic).seconds());
      session.record(Metric.OUR_FIRST, run(session, OURS, "first", topic).seconds());
    }
  }

  private static void produceAndConsume(
      Session session, String library, Metric produced, Metric consumed) throws IOException {
    String topic = create(session, "library-" + library);
    session.record(produced, run(session, library, "produce", topic).figure());
    try (AdminConnection admin = session.admin()) {
      long there = admin.recordCount(topic, ClientWork.PARTITIONS);
      if (there != ClientWork.RECORDS) {
        throw new IllegalStateException(topic + " has " + there + " records");
      }
    }
    session.record(consumed, run(session, library, "consume", topic).figure());
  }

  private static String create(Session session, String topic) throws IOException {
    try (AdminConnection admin = session.admin()) {
      admin.createTopic(topic, ClientWork.PARTITIONS);
      admin.awaitReady(topic, ClientWork.PARTITIONS);
    }
    return topic;
  }

  private static Printed run(Session session, String library, String work, String topic)
      throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder command =
        new ProcessBuilder(
            java,
            "-Xms512m",
            "-Xmx512m",
            "--enable-native-access=ALL-UNNAMED",
            "-Dslf4j.internal.verbosity=ERROR",
            "-cp",
            classPath(library),
            ClientWork.class.getName(),
            library,
            work,
            "localhost:" + session.broker().address().getPort(),
            topic);
    long startNs = System.nanoTime();
    Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (BufferedReader output = process.inputReader()) {
      String line = output.readLine();
      if (line == null) {
        throw new IOException(library + " failed at " + work);
      }
      return new Printed(Double.parseDouble(line), (System.nanoTime() - startNs) / 1e9);
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }

  /** Neither library has to search the other's jars. */
  private static String classPath(String library) {
    String others = library.equals(OURS) ? "kafka-.*" : "(barnabas|netty|jackson)-.*";
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !Path.of(entry).getFileName().toString().matches(others))
        .collect(Collectors.joining(File.pathSeparator));
  }
}
