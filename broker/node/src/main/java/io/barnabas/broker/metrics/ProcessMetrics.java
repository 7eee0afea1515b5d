package io.barnabas.broker.metrics;

import io.barnabas.environment.Supervisor.Trouble;
import io.barnabas.environment.real.ProcessTasks;
import io.barnabas.observability.BuildInfo;
import io.barnabas.observability.logging.DroppedLines;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The metrics that a simulated node lacks: request memory, event loop utilization and disk I/O.
 * Must not be read on a shard.
 */
public final class ProcessMetrics implements MetricSource {
  private static final Path IO = Path.of("/proc/self/io");
  private static final long MIN_SAMPLE_NS = TimeUnit.SECONDS.toNanos(5);

  private final LongSupplier usedRequestBytes;
  private final long maxRequestBytes;
  private final LongSupplier workersCpuNs;
  private final int workers;
  private long sampledNs = System.nanoTime();
  private long sampledCpuNs;
  private double idle = Double.NaN;
  private long idleNs;

  /**
   * Creates the metrics.
   *
   * @param workersCpuNs the CPU time that the shards have used so far
   * @param workers how many threads may run the shards at a time
   */
  public ProcessMetrics(
      LongSupplier workersCpuNs, int workers, LongSupplier usedRequestBytes, long maxRequestBytes) {
    this.workersCpuNs = workersCpuNs;
    this.workers = workers;
    this.usedRequestBytes = usedRequestBytes;
    this.maxRequestBytes = maxRequestBytes;
  }

  @Override
  public void writeTo(MetricWriter out) {
    out.attribute(MetricTypes.APP_INFO, "version", BuildInfo.CURRENT.version());
    out.attribute(MetricTypes.APP_INFO, "commit-id", BuildInfo.CURRENT.commit());
    long used = usedRequestBytes.getAsLong();
    out.gauge(MetricTypes.SOCKETS, "MemoryPoolUsed", used);
    out.gauge(MetricTypes.SOCKETS, "MemoryPoolAvailable", Math.max(0, maxRequestBytes - used));
    writeIdle(out);
    writeTasks(out);
    out.meter(MetricTypes.LOGGING, "DroppedLinesPerSec", DroppedLines.ofProcess(), "lines");
    for (String line : diskCounters()) {
      String[] field = line.split(": ", 2);
      if (field[0].equals("read_bytes") || field[0].equals("write_bytes")) {
        out.gauge(
            MetricTypes.SERVER,
            "linux-disk-" + field[0].replace('_', '-'),
            Long.parseLong(field[1].strip()));
      }
    }
  }

  private static void writeTasks(MetricWriter out) {
    List<ProcessTasks.Seen> seen = ProcessTasks.defects();
    long defects = seen.stream().mapToLong(ProcessTasks.Seen::count).sum();
    long recent = seen.stream().filter(ProcessTasks.Seen::isRecent).count();
    List<Trouble> troubles = ProcessTasks.troubles();
    long stopped = troubles.stream().filter(Trouble::hasStopped).count();
    out.meter(MetricTypes.TASKS, "UnexpectedFailuresPerSec", defects, "failures");
    out.gauge(MetricTypes.TASKS, "RecentlyFailedCount", recent);
    out.gauge(MetricTypes.TASKS, "FailingCount", troubles.size() - stopped);
    out.gauge(MetricTypes.TASKS, "StoppedCount", stopped);
  }

  /**
   * Both metrics have the same value, because the worker threads do the work of Kafka's network
   * threads and request handlers.
   */
  private synchronized void writeIdle(MetricWriter out) {
    double recent = idle();
    out.gauge(MetricTypes.SOCKETS, "NetworkProcessorAvgIdlePercent", recent);
    out.timeShare(MetricTypes.HANDLERS, "RequestHandlerAvgIdlePercent", idleNs, recent);
  }

  /**
   * Returns the fraction of time in which the workers used no CPU. Ranges from 0 to 1, although
   * Kafka's metric name says percent.
   */
  private double idle() {
    long nowNs = System.nanoTime();
    if (nowNs - sampledNs >= MIN_SAMPLE_NS || Double.isNaN(idle)) {
      long cpuNs = workersCpuNs.getAsLong();
      double capacityNs = (double) Math.max(1, nowNs - sampledNs) * Math.max(1, workers);
      idle = Math.clamp(1 - (cpuNs - sampledCpuNs) / capacityNs, 0.0, 1.0);
      idleNs += (long) (idle * (nowNs - sampledNs));
      sampledNs = nowNs;
      sampledCpuNs = cpuNs;
    }
    return idle;
  }

  private static List<String> diskCounters() {
    try {
      return Files.readAllLines(IO);
    } catch (IOException notLinux) {
      return List.of();
    }
  }
}
