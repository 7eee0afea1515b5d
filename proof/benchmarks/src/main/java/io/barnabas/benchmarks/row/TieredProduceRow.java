package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.ProduceWorkload;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.LoopbackS3;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.benchmarks.wire.Batch;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/** Produces to one topic at full speed, before and after tiering is enabled. */
record TieredProduceRow(ProduceRow load) implements Row {
  private static final long LIMITED_BYTES_PER_SECOND = 50_000_000;

  @Override
  public String name() {
    return load.name();
  }

  @Override
  public void measure(Session turn) throws IOException {
    try (LoopbackS3 store = new LoopbackS3(turn.data(), false);
        BrokerProcess broker = BrokerProcess.start(Tiering.contestant(turn, store), turn.data());
        Tiering tiering = new Tiering(broker);
        AdminConnection admin = turn.of(broker).admin();
        LoadGenerator generator = turn.of(broker).generator()) {
      Session session = turn.of(broker);
      Batch batch = load.batch();
      List<ProduceWorkload> workloads = load.connect(generator, admin, batch);
      LongSupplier bytes = () -> ProduceRow.acknowledged(workloads) * batch.sizeInBytes();
      session.record(
          load.throughput(),
          session.measure(name() + "-before", generator, bytes, ProduceRow.MAX_BYTES).perSecond()
              / 1e6);
      tiering.enable(name(), -2);
      session.warmUp(name(), generator, bytes, ProduceRow.MAX_BYTES);
      long uploaded = store.receivedBytes();
      Session.Measurement window = session.window(name(), generator, bytes, ProduceRow.MAX_BYTES);
      session.record(Metric.TIERED_PRODUCE, window.perSecond() / 1e6);
      session.record(
          Metric.TIERED_PRODUCE_UPLOAD,
          (store.receivedBytes() - uploaded) / 1e6 / window.seconds());
      tiering.limitUploads(LIMITED_BYTES_PER_SECOND);
      session.record(
          Metric.TIERED_PRODUCE_LIMITED,
          session.measure(name() + "-limited", generator, bytes, ProduceRow.MAX_BYTES).perSecond()
              / 1e6);
      broker.kill();
    }
  }
}
