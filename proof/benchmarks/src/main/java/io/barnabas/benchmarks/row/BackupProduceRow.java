package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.ProduceWorkload;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.LoopbackS3;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.benchmarks.wire.Batch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Produces at full speed, alternating between a broker without a bucket and a broker with backup.
 * The turns are short, because the disk's speed drifts by more than the difference being measured.
 */
record BackupProduceRow(ProduceRow load) implements Row {
  private static final int MAX_LAG_MS = 2_500;
  private static final int TURNS = 6;

  /** The unmeasured start of each turn, which gives the uploads time to begin. */
  private static final Duration LEAD = Duration.ofMillis(1_500);

  @Override
  public String name() {
    return load.name();
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas)) {
      return;
    }
    try (LoopbackS3 store = new LoopbackS3(session.data(), false);
        Side without = new Side(session, session.contestant(), store);
        Side with = new Side(session, Tiering.backingUp(session, store, MAX_LAG_MS), store)) {
      Tiering.awaitPoint(store);
      without.warmUp();
      with.warmUp();
      for (int turn = 0; turn < TURNS; turn++) {
        Tiering.awaitPoint(store);
        without.takeTurn();
        with.takeTurn();
      }
      session.record(load.throughput(), without.producedBytes / without.seconds / 1e6);
      session.record(Metric.BACKUP_PRODUCE, with.producedBytes / with.seconds / 1e6);
      session.record(Metric.BACKUP_UPLOAD, with.uploadedBytes / with.seconds / 1e6);
    }
  }

  /** One of the two brokers, with its producers and the sums of its turns. */
  private final class Side implements AutoCloseable {
    private final Session session;
    private final LoopbackS3 store;
    private final LoadGenerator generator;
    private final LongSupplier bytes;
    private long producedBytes;
    private long uploadedBytes;
    private double seconds;

    Side(Session turn, Contestant contestant, LoopbackS3 store) throws IOException {
      this.store = store;
      session = turn.of(BrokerProcess.start(contestant, turn.data()));
      generator = session.generator();
      Batch batch = load.batch();
      try (AdminConnection admin = session.admin()) {
        List<ProduceWorkload> workloads = load.connect(generator, admin, batch);
        bytes = () -> ProduceRow.acknowledged(workloads) * batch.sizeInBytes();
      }
    }

    void warmUp() throws IOException {
      session.warmUp(name(), generator, bytes, ProduceRow.MAX_BYTES);
    }

    void takeTurn() throws IOException {
      BrokerProcess.writeBackDirtyPages(session.data());
      generator.run(LEAD.toNanos(), () -> false);
      long uploaded = store.receivedBytes();
      Session.Measurement window = session.window(name(), generator, bytes, ProduceRow.MAX_BYTES);
      uploadedBytes += store.receivedBytes() - uploaded;
      producedBytes += window.count();
      seconds += window.seconds();
      System.err.printf("  %.0f MB/s%n", window.perSecond() / 1e6);
    }

    @Override
    public void close() throws IOException {
      try (BrokerProcess broker = session.broker();
          generator) {
        broker.kill();
      }
    }
  }
}
