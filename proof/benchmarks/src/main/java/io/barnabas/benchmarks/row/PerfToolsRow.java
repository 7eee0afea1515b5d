package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs Kafka's own two performance tools with their defaults, on a gigabyte of 1 KB records. */
record PerfToolsRow() implements Row {
  private static final int RECORDS = 1_000_000;
  private static final int RECORD_BYTES = 1024;
  static final long BYTES = (long) RECORDS * RECORD_BYTES;

  /** The tools count in MiB. */
  private static final double MB_PER_MIB = 1.048576;

  private static final Pattern PRODUCED =
      Pattern.compile("(?m)^" + RECORDS + " records sent, [\\d.]+ records/sec \\(([\\d.]+) MB/sec");

  /** Captures the ninth column, the rate without the group's rebalance time. */
  private static final Pattern CONSUMED =
      Pattern.compile("(?m)^\\d{4}-(?:[^,]*, ){4}" + RECORDS + ", (?:[^,]*, ){3}([\\d.]+),");

  @Override
  public String name() {
    return "perf-tools";
  }

  @Override
  public void measure(Session session) throws IOException {
    try (AdminConnection admin = session.admin()) {
      admin.createTopic(name(), ProduceRow.PARTITIONS);
      admin.awaitReady(name(), ProduceRow.PARTITIONS);
    }
    session.record(Metric.PRODUCER_TOOL, produce(session, name()));
    long readBefore = session.broker().figures().deviceBytesRead();
    session.record(Metric.CONSUMER_TOOL, run(session, "ConsumerPerformance", name(), CONSUMED));
    session.record(
        Metric.CONSUMER_TOOL_READ,
        (session.broker().figures().deviceBytesRead() - readBefore) / 1e6);
  }

  /** Returns the MB/s at which the tool has produced {@link #BYTES}. */
  static double produce(Session session, String topic) throws IOException {
    return run(
        session,
        "ProducerPerformance --throughput -1 --record-size " + RECORD_BYTES,
        topic,
        PRODUCED);
  }

  private static double run(Session session, String tool, String topic, Pattern rate)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512M",
                "-XX:+UseG1GC",
                "-Duser.language=en",
                "-cp",
                session.data().resolveSibling("kafka/libs/*").toString()));
    String server = " --bootstrap-server localhost:" + session.broker().address().getPort();
    String work = " --num-records " + RECORDS + " --topic " + topic;
    command.addAll(List.of(("org.apache.kafka.tools." + tool + work + server).split(" ")));
    Path output = session.broker().folder().resolve("tool.out");
    BrokerProcess.runToEnd(command, output);
    String printed = Files.readString(output);
    Matcher found = rate.matcher(printed);
    if (!found.find()) {
      throw new IOException(tool + " has not handled all records: " + printed);
    }
    return Double.parseDouble(found.group(1)) * MB_PER_MIB;
  }
}
