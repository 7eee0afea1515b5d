package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.LoopbackS3;
import io.barnabas.metadata.controller.PartitionLimit;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;

/** Measures the live heap of many partitions that each have several pieces in backup packs. */
record BackupHeapRow() implements Row {
  private static final int PARTITIONS = 10_000;
  private static final int MAX_LAG_MS = 5_000;

  /** One more write would merge a partition's pieces into one. */
  private static final int WRITES = 7;

  @Override
  public String name() {
    return "backup-heap";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas)) {
      return;
    }

    session.record(
        Metric.BACKUP_HEAP_WITHOUT, addedBytes(session, session.contestant(), () -> {}) / 1e6);
    try (LoopbackS3 store = new LoopbackS3(session.data(), true)) {
      Contestant backingUp = Tiering.backingUp(session, store, MAX_LAG_MS);
      session.record(
          Metric.BACKUP_HEAP,
          addedBytes(session, backingUp, () -> Tiering.awaitPoint(store)) / 1e6);
    }
    session.record(
        Metric.BACKUP_HEAP_BUDGET, PARTITIONS * PartitionLimit.BACKED_UP_REPLICA_BYTES / 1e6);
  }

  private long addedBytes(Session session, Contestant contestant, Runnable awaitSaved)
      throws IOException {
    try (BrokerProcess broker = BrokerProcess.start(contestant, session.data())) {
      new Filling("first", 1, 0).into(broker, session.data());
      awaitSaved.run();
      long before = broker.liveHeapBytes();
      Filling filling = new Filling(name(), PARTITIONS, 0, 1, ProduceRow.VALUE_BYTES);
      Uuid topic = null;
      for (int i = 0; i < WRITES; i++) {
        topic = filling.into(broker, session.data(), topic).topicId();
        awaitSaved.run();
      }
      long after = broker.liveHeapBytes();
      broker.kill();
      return after - before;
    }
  }
}
