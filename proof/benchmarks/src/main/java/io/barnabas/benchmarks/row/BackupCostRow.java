package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prices the requests and storage that {@link SimulatedBill} counts, for S3 Standard in us-east-1.
 * Deletions are free.
 */
record BackupCostRow() implements Row {
  private static final double DOLLARS_PER_PUT_OR_LIST = 0.005 / 1000;
  private static final double DOLLARS_PER_GET = 0.0004 / 1000;
  private static final double DOLLARS_PER_BYTE_AND_MONTH = 0.023 / (1 << 30);
  private static final double DAYS_PER_MONTH = 365 / 12.0;

  @Override
  public String name() {
    return "backup-cost";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas)) {
      return;
    }

    Path classes = Path.of(System.getProperty("java.class.path").split(":", 2)[0]);
    Path output = session.data().resolve("bill");
    BrokerProcess.runToEnd(
        List.of(
            System.getProperty("java.home") + "/bin/java",
            "-Xms1G",
            "-Xmx3G",
            "-XX:+UseSerialGC",
            "-cp",
            classes + ":" + Files.readString(classes.resolveSibling("jmh.classpath")).strip(),
            SimulatedBill.class.getName()),
        output);
    List<String> lines = Files.readAllLines(output);
    lines.stream().filter(it -> it.startsWith("  ")).forEach(System.err::println);
    double[] figures =
        Stream.of(lines.getLast().split(" ")).mapToDouble(Double::parseDouble).toArray();
    double dollarsPerDay = figures[0] * DOLLARS_PER_PUT_OR_LIST + figures[1] * DOLLARS_PER_GET;
    session.record(
        Metric.BACKUP_COST,
        dollarsPerDay * DAYS_PER_MONTH + figures[2] * DOLLARS_PER_BYTE_AND_MONTH);
    session.record(Metric.BACKUP_WRITES, figures[0]);
    session.record(Metric.BACKUP_READS, figures[1]);
    session.record(Metric.BACKUP_STORED, figures[2] / 1e6);
  }
}
