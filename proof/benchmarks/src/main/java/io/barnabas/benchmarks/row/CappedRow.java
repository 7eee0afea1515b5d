package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.JsonRecords;
import io.barnabas.benchmarks.client.Replay;
import io.barnabas.benchmarks.client.SteadyClients;
import io.barnabas.benchmarks.client.Traffic;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.CloudVolume;
import io.barnabas.benchmarks.server.CloudVolume.Caps;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.DeviceFigures;
import io.barnabas.benchmarks.server.PageCache;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Measures Kafka's clients against one broker on a stand-in for a cloud volume. */
record CappedRow(Load load, CloudVolume.Kind kind) implements Row {
  private static final JsonRecords.Sizes SIZES = new JsonRecords.Sizes(2_500, 15_000);
  private static final int COLD_PARTITIONS = 48;
  private static final int SPARE_GIGABYTES = 10;

  /** By then, retention deletes as many segments as are rolled. */
  private static final Duration UNTIL_RETENTION = Duration.ofSeconds(80);

  /** The names of a load's {@link Metric}s start with its own. */
  enum Load {
    CAPPED(105, 48),
    CAPPED_LATENCY(40, 48),
    CAPPED_REPLAY(40, 48),
    CAPPED_IOPS(5, 1_000),
    CAPPED_HIGHEST(1_000, 300),
    CAPPED_HIGHEST_LZ4(1_000, 300);

    private final int megabytesPerSecond;
    private final int partitions;

    Load(int megabytesPerSecond, int partitions) {
      this.megabytesPerSecond = megabytesPerSecond;
      this.partitions = partitions;
    }

    boolean isFlood() {
      return this == CAPPED_HIGHEST || this == CAPPED_HIGHEST_LZ4;
    }

    Caps caps() {
      return this == CAPPED_IOPS ? Caps.FEW_REQUESTS : Caps.GP3;
    }

    Traffic traffic() {
      int perSecond = megabytesPerSecond * 1_000_000 / SIZES.meanBytes();
      // Fifty full buffers of the default size would not fit into this JVM.
      return isFlood()
          ? new Traffic(
              perSecond,
              partitions,
              50,
              1,
              Map.of(
                  "buffer.memory",
                  "8388608",
                  "compression.type",
                  this == CAPPED_HIGHEST ? "none" : "lz4"))
          : new Traffic(perSecond, partitions, 2, 1, Map.of());
    }

    Metric metric(String suffix) {
      return Metric.valueOf(name() + suffix);
    }
  }

  static List<Row> all(CloudVolume.Kind kind) {
    return Stream.of(Load.values()).<Row>map(it -> new CappedRow(it, kind)).toList();
  }

  @Override
  public String name() {
    return load.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public void measure(Session session) throws IOException {
    Duration longest =
        session.windows().maxWarmUp().plus(session.windows().measured().multipliedBy(2));
    try (var volume =
            new CloudVolume(
                kind, session.data(), SPARE_GIGABYTES + bytesIn(longest) / 1_000_000_000);
        var broker = BrokerProcess.start(contestant(session), volume.folder());
        var clients =
            new SteadyClients(
                Endpoint.of(broker), name(), 1, load.traffic(), new JsonRecords(SIZES))) {
      clients.prime();
      Session own = session.of(broker);
      if (load == Load.CAPPED_REPLAY) {
        measureBesideReplay(own, volume, clients);
      } else {
        warmUp(own, volume, clients);
        window(own, clients);
      }
      volume.uncap();
    }
  }

  private long bytesIn(Duration time) {
    return time.toSeconds() * load.caps().megabytesPerSecond() * 1_000_000;
  }

  private Contestant contestant(Session session) {
    return load.isFlood()
        ? session
            .contestant()
            .with(
                "log.roll.ms=60000",
                "log.roll.jitter.ms=50000",
                "log.retention.ms=20000",
                "log.retention.check.interval.ms=5000",
                "log.segment.delete.delay.ms=5000")
        : session.contestant();
  }

  private void measureBesideReplay(Session session, CloudVolume volume, SteadyClients clients)
      throws IOException {
    var cold =
        new Filling(
            "cold", COLD_PARTITIONS, bytesIn(session.windows().measured()), 32, SIZES.meanBytes());
    long records = cold.into(session.broker(), volume.folder()).records();
    PageCache.forget(session.broker().folder());
    warmUp(session, volume, clients);
    try (var replay = new Replay(Endpoint.of(session.broker()), cold.topic(), records)) {
      window(session, clients);
      session.record(Metric.CAPPED_REPLAY_READ, replay.stop() / 1e6);
    }
  }

  /**
   * Runs for the whole limit even if the compilers are idle, so that the kernel's write-back has
   * begun.
   */
  private void warmUp(Session session, CloudVolume volume, SteadyClients clients)
      throws IOException {
    BrokerProcess.writeBackDirtyPages(volume.folder());
    volume.cap(load.caps());
    run(clients, load.isFlood() ? UNTIL_RETENTION : session.windows().maxWarmUp());
  }

  /** Clients that can't hold their rate send for twice the given time. */
  private SteadyClients.Outcome run(SteadyClients clients, Duration time) {
    return clients.run(load.isFlood() ? time.dividedBy(2) : time, load.traffic().perSecond());
  }

  private void window(Session session, SteadyClients clients) throws IOException {
    BrokerProcess broker = session.broker();
    session.profiler().begin(broker.pid());
    DeviceFigures before = DeviceFigures.under(broker.folder()).orElseThrow();
    long dirtyBefore = PageCache.dirtyBytes();
    double cpuBefore = broker.figures().workSeconds();
    long startNanos = System.nanoTime();
    SteadyClients.Outcome outcome = run(clients, session.windows().measured());
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    double cpu = broker.figures().workSeconds() - cpuBefore;
    DeviceFigures after = DeviceFigures.under(broker.folder()).orElseThrow();
    long unwrittenBytes = PageCache.dirtyBytes() - dirtyBefore;
    session.profiler().end(broker.pid(), session.contestant().title() + " " + name());

    long writtenBytes = after.writtenBytes() - before.writtenBytes();
    session.record(load.metric(""), outcome.rateShare() * load.megabytesPerSecond);
    if (!load.isFlood()) {
      session.record(load.metric("_P50"), load.metric("_P99"), outcome.endToEndNanos());
    }
    session.record(load.metric("_DEVICE"), writtenBytes / seconds / 1e6);
    session.record(load.metric("_WRITES"), (after.writes() - before.writes()) / seconds);
    session.record(load.metric("_CPU"), 100 * cpu / seconds);
    if (unwrittenBytes > writtenBytes / 10) {
      session.note(
          name(),
          "unwritten data in the page cache grew by %d MB, so a longer run may be slower"
              .formatted(unwrittenBytes / 1_000_000));
    }
  }
}
