package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadConnection;
import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.PacedProducer;
import io.barnabas.benchmarks.load.TimedProducer;
import io.barnabas.benchmarks.wire.Batch;
import io.barnabas.benchmarks.wire.ProduceFrame;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/**
 * Produces single records at a fixed rate, whatever the answers do, and takes the time from when
 * each was due until it was acknowledged.
 */
record PacedLoad(
    LoadGenerator generator, LoadConnection connection, PacedProducer paced, TimedProducer timed) {
  static final Duration INTERVAL = Duration.ofMillis(1);
  private static final int MAX_IN_FLIGHT = 1000;

  /** The first record is due this late, so that it does not wait for the connection. */
  private static final long CONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The latencies in ns of a load on a connection of its own, to partition 0. */
  static Histogram latencies(InetSocketAddress server, Uuid topic, Duration interval, Duration time)
      throws IOException {
    try (LoadGenerator generator = LoadGenerator.towards(server)) {
      PacedLoad load = on(generator, topic, interval);
      load.run(time.toNanos(), () -> false);
      generator.drain();
      return load.timed().histogram();
    }
  }

  /** A load of 1,000 records a second. */
  static PacedLoad on(LoadGenerator generator, Uuid topic) throws IOException {
    return on(generator, topic, INTERVAL);
  }

  private static PacedLoad on(LoadGenerator generator, Uuid topic, Duration interval)
      throws IOException {
    System.gc(); // a pause of this JVM would count as the server's latency
    Batch batch = Batch.of(1, ProduceRow.VALUE_BYTES, System.currentTimeMillis());
    PacedProducer paced =
        new PacedProducer(
            ProduceFrame.of(topic, List.of(0), batch),
            System.nanoTime() + CONNECT_NANOS,
            interval.toNanos());
    TimedProducer timed = new TimedProducer(paced);
    return new PacedLoad(generator, generator.connect(timed, MAX_IN_FLIGHT), paced, timed);
  }

  /** Produces until the time is over or it is enough; gives the 99th percentile in ms. */
  double run(long nanos, BooleanSupplier enough) throws IOException {
    timed.histogram().reset();
    generator.run(connection, paced, nanos, enough);
    return timed.histogram().getValueAtPercentile(99) / 1e6;
  }
}
