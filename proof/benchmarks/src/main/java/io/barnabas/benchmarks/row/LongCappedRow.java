package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.JsonRecords;
import io.barnabas.benchmarks.client.SteadyClients;
import io.barnabas.benchmarks.client.Traffic;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.CloudVolume;
import io.barnabas.benchmarks.server.CloudVolume.Caps;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.LoopbackS3;
import io.barnabas.benchmarks.server.PageCache;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;

/** Holds two thirds of a volume's cap on a tiered topic, through an outage of the bucket. */
record LongCappedRow(CloudVolume.Kind kind) implements Row {
  private static final int STEPS = 60;
  private static final int OUTAGE_FROM = 15;
  private static final int OUTAGE_TO = 20;
  private static final int PARTITIONS = 48;
  private static final int SEGMENT_BYTES = 32 << 20;
  private static final int GIGABYTES = 40;

  @Override
  public String name() {
    return "capped-long";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas)) {
      return;
    }
    int bytesPerSecond = Caps.GP3.megabytesPerSecond() * 1_000_000 / kind.slowdown() * 2 / 3;
    var traffic =
        new Traffic(bytesPerSecond / CappedRow.SIZES.meanBytes(), PARTITIONS, 2, 1, Map.of());
    try (var volume = new CloudVolume(kind, session.data(), GIGABYTES);
        var store = new LoopbackS3(session.data(), false);
        var broker = BrokerProcess.start(contestant(session, store), volume.folder());
        var tiering = new Tiering(broker);
        var clients =
            new SteadyClients(
                Endpoint.of(broker),
                new NewTopic(name(), PARTITIONS, (short) 1),
                traffic,
                new JsonRecords(CappedRow.SIZES))) {
      tiering.enable(name(), SEGMENT_BYTES);
      clients.prime();
      volume.cap(Caps.GP3);
      clients.run(session.windows().maxWarmUp(), traffic.perSecond());
      runSteps(session.of(broker), store, clients, traffic.perSecond());
      volume.uncap();
    }
  }

  private static Contestant contestant(Session session, LoopbackS3 store) {
    return session
        .contestant()
        .tieringTo(store)
        .with("log.segment.bytes=" + SEGMENT_BYTES, "log.retention.check.interval.ms=10000");
  }

  private void runSteps(Session session, LoopbackS3 store, SteadyClients clients, int perSecond)
      throws IOException {
    Duration step = session.windows().measured().dividedBy(STEPS);
    FileStore disk = Files.getFileStore(session.broker().folder());
    List<Long> percent = new ArrayList<>();
    List<Long> p99Ms = new ArrayList<>();
    List<Long> usedMegabytes = new ArrayList<>();
    long startNs = System.nanoTime();
    for (int at = 0; at < STEPS; at++) {
      if (at == OUTAGE_TO) {
        PageCache.forget(session.broker().folder()); // as if the outage had outlasted the memory
      }
      store.setDown(at >= OUTAGE_FROM && at < OUTAGE_TO);
      long endNs = startNs + (at + 1) * step.toNanos();
      SteadyClients.Outcome outcome = clients.run(step, perSecond, () -> System.nanoTime() > endNs);
      percent.add(Math.round(100 * outcome.rateShare()));
      p99Ms.add(outcome.endToEndNanos().getValueAtPercentile(99) / 1_000_000);
      usedMegabytes.add((disk.getTotalSpace() - disk.getUnallocatedSpace()) / 1_000_000);
      System.err.printf(
          "  step %d: %d %%, p99 %d ms, %d MB%n",
          at, percent.getLast(), p99Ms.getLast(), usedMegabytes.getLast());
    }
    session.note(name(), "% of the offered rate in each step: " + percent);
    session.note(name(), "end-to-end p99, ms: " + p99Ms);
    session.note(name(), "used disk space, MB: " + usedMegabytes);
  }
}
