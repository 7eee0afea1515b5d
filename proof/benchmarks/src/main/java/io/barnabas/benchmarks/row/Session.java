package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.report.Results;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.Profiler;
import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/**
 * One broker's turn in one round.
 *
 * @param contestant which broker it is
 * @param broker the broker itself, running
 * @param data the folder under which brokers keep their data
 * @param windows how long to warm up and to measure
 * @param profiler told when a measured window begins and ends
 * @param results where the figures go
 * @param isEncrypted whether the load goes over TLS
 */
public record Session(
    Contestant contestant,
    BrokerProcess broker,
    Path data,
    Windows windows,
    Profiler profiler,
    Results results,
    boolean isEncrypted) {

  /**
   * How long each row warms the broker up, and how long it then measures.
   *
   * @param maxWarmUp up to which the warm-up is repeated while the JIT compilers are busy
   */
  public record Windows(Duration warmUp, Duration maxWarmUp, Duration measured) {}

  /** What a measured window gave. */
  record Measurement(long count, double seconds, double brokerCpuSeconds) {
    double perSecond() {
      return count / seconds;
    }
  }

  void record(Metric metric, double figure) {
    results.add(metric, contestant.title(), figure);
    System.err.println("  = " + metric.describe(figure));
  }

  /** Adds a caveat below the table. */
  public void note(String row, String text) {
    results.addNote("%s, `%s`: %s".formatted(contestant.title(), row, text));
    System.err.printf("  ! %s: %s%n", row, text);
  }

  void record(Metric p50, Metric p99, Histogram nanos) {
    record(p50, nanos.getValueAtPercentile(50) / 1e6);
    record(p99, nanos.getValueAtPercentile(99) / 1e6);
  }

  /** The machine alone is measured once a round, in the turn of Barnabas. */
  boolean measuresMachine() {
    return contestant.title().equals(Contestant.BARNABAS);
  }

  AdminConnection admin() throws IOException {
    return AdminConnection.open(broker.address());
  }

  LoadGenerator generator() throws IOException {
    InetSocketAddress address = broker.address();
    return isEncrypted
        ? LoadGenerator.encryptedTowards(
            new InetSocketAddress(address.getAddress(), Contestant.tlsPort(address.getPort())))
        : LoadGenerator.towards(address);
  }

  /** The same turn, in which another process is watched. */
  Session of(BrokerProcess other) {
    return new Session(contestant, other, data, windows, profiler, results, isEncrypted);
  }

  Session warmingUpLonger(int factor) {
    Windows longer =
        new Windows(windows.warmUp(), windows.maxWarmUp().multipliedBy(factor), windows.measured());
    return new Session(contestant, broker, data, longer, profiler, results, isEncrypted);
  }

  Session encrypted() {
    return new Session(contestant, broker, data, windows, profiler, results, true);
  }

  /**
   * Warms up, then measures by how much {@code counter} grows in a window, then drains. The window
   * ends early when it has grown by {@code atMost}; the warm-up then lets the disk catch up, and
   * goes on. What it wrote is on disk when the window begins.
   */
  Measurement measure(String row, LoadGenerator generator, LongSupplier counter, long atMost)
      throws IOException {
    warmUp(row, generator, counter, atMost);
    return window(row, generator, counter, atMost);
  }

  /** The measured part of {@link #measure}. */
  Measurement window(String row, LoadGenerator generator, LongSupplier counter, long atMost)
      throws IOException {
    profiler.begin(broker.pid());
    double cpuBefore = broker.figures().cpuSeconds();
    long threadBefore = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    long countBefore = counter.getAsLong();
    long start = System.nanoTime();
    generator.run(windows.measured().toNanos(), () -> counter.getAsLong() - countBefore >= atMost);
    long nanos = System.nanoTime() - start;
    long count = counter.getAsLong() - countBefore;
    long thread = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - threadBefore;
    double cpu = broker.figures().cpuSeconds() - cpuBefore;
    profiler.end(broker.pid(), contestant.title() + " " + row);
    generator.drain();
    results.addGeneratorShare(row, contestant.title(), (double) thread / nanos);
    return new Measurement(count, nanos / 1e9, cpu);
  }

  void warmUp(String row, WarmUp.Load load, WarmUp.Compilers compilers) throws IOException {
    WarmUp.run(load, compilers, windows.maxWarmUp()).ifPresent(remark -> note(row, remark));
  }

  void warmUp(String row, LoadGenerator generator, LongSupplier counter, long atMost)
      throws IOException {
    warmUp(row, () -> warmUpOnce(generator, counter, atMost), broker.figures()::compilerSeconds);
  }

  private void warmUpOnce(LoadGenerator generator, LongSupplier counter, long atMost)
      throws IOException {
    long leftNanos = windows.warmUp().toNanos();
    while (leftNanos > 0) {
      long countBefore = counter.getAsLong();
      long start = System.nanoTime();
      generator.run(leftNanos, () -> counter.getAsLong() - countBefore >= atMost);
      leftNanos -= System.nanoTime() - start;
      generator.drain();
      BrokerProcess.writeBackDirtyPages(data);
    }
  }
}
