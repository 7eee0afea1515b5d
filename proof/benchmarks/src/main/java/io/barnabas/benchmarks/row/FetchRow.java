package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.FetchWorkload;
import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.wire.Batch;
import io.barnabas.benchmarks.wire.FetchFrame;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Fetches batches of 160 × 100 B from the start of 6 partitions to their end, again and again. */
record FetchRow(String name, Metric throughput, Metric cpu) implements Row {
  private static final int CONNECTIONS = 4;
  private static final int MAX_BYTES = 1 << 20;
  private static final long DATA_BYTES = 600_000_000;

  @Override
  public void measure(Session session) throws IOException {
    Filling.Filled filled =
        new Filling(name, ProduceRow.PARTITIONS, DATA_BYTES).into(session.broker(), session.data());
    try (LoadGenerator generator = session.generator()) {
      List<FetchWorkload> workloads = new ArrayList<>();
      for (int i = 0; i < CONNECTIONS; i++) {
        workloads.add(workload(filled.topicId(), i, filled.batch()));
        generator.connect(workloads.getLast(), 1);
      }
      Session.Measurement window =
          session.measure(
              name(),
              generator,
              () -> workloads.stream().mapToLong(FetchWorkload::bytes).sum(),
              Long.MAX_VALUE);
      session.record(throughput, window.perSecond() / 1e6);
      session.record(cpu, window.brokerCpuSeconds() / (window.count() / 1e9));
    }
  }

  private static FetchWorkload workload(Uuid topic, int firstTurn, Batch batch) {
    List<FetchFrame> frames =
        partitions().stream().map(p -> FetchFrame.of(topic, p, MAX_BYTES, 0)).toList();
    return new FetchWorkload(frames, firstTurn, batch.sizeInBytes(), batch.recordCount());
  }

  private static List<Integer> partitions() {
    return IntStream.range(0, ProduceRow.PARTITIONS).boxed().toList();
  }
}
