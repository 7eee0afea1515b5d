package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.FetchWorkload;
import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.LoopbackS3;
import io.barnabas.benchmarks.wire.FetchFrame;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Extent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the heap after starting Barnabas on catalogs of increasing length and reading their last
 * segment. Only the last segment exists, since uploading a million would take days.
 */
record TieredHeapRow() implements Row {
  private static final int PAGE_SEGMENTS = 256;

  @Override
  public String name() {
    return "tiered-heap";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (session.contestant() instanceof Barnabas) {
      session.record(Metric.TIERED_HEAP_FEW, heapBytes(session, 100_000) / 1e6);
      session.record(Metric.TIERED_HEAP_MANY, heapBytes(session, 1_000_000) / 1e6);
    }
  }

  private long heapBytes(Session session, int segments) throws IOException {
    try (LoopbackS3 store = new LoopbackS3(session.data(), true);
        BrokerProcess first =
            BrokerProcess.start(Tiering.contestant(session, store), session.data())) {
      Filling.Filled filled =
          new Filling(name(), 1, 2L * Tiering.SEGMENT_BYTES).into(first, session.data());
      long end;
      try (Tiering tiering = new Tiering(first)) {
        end = tiering.offload(name(), filled, 1);
      }
      Path catalog = store.find("/catalog/");
      lengthen(catalog, segments);
      Path checkpoint = first.folder().resolve("data", name() + "-0", LocalTier.CHECKPOINT_FILE);
      Files.delete(checkpoint);
      BrokerProcess broker = first.crash();
      try (LoadGenerator generator = session.of(broker).generator()) {
        Tiering.await(() -> checkpoint.toFile().length() > catalog.toFile().length());
        BrokerProcess.writeBackDirtyPages(session.data());
        FetchWorkload reader =
            new FetchWorkload(
                List.of(FetchFrame.of(filled.topicId(), 0, 1 << 20, 500)),
                0,
                filled.batch().sizeInBytes(),
                filled.batch().recordCount());
        generator.connect(reader.between(end - 1, end), 1);
        generator.run(Long.MAX_VALUE, () -> reader.bytes() > 0);
        return broker.liveHeapBytes();
      } finally {
        broker.kill();
        ProcessHandle.of(broker.pid()).ifPresent(it -> it.onExit().join());
      }
    }
  }

  /** Replaces all catalog entries but the last with one fake segment and many fake pages. */
  private static void lengthen(Path file, int segments) throws IOException {
    Catalog real = Catalog.decode(file.toString(), ByteBuffer.wrap(Files.readAllBytes(file)));
    Extent last = real.extents().getLast();
    List<Extent> extents = new ArrayList<>();
    int pages = Math.ceilDiv(segments, PAGE_SEGMENTS);
    for (int i = 0; i <= pages; i++) {
      extents.add(
          new Extent(
              i == 0 ? Extent.Kind.SEGMENT : Extent.Kind.PAGE,
              last.attempt(),
              last.baseOffset() * i / (pages + 1),
              last.baseOffset() * (i + 1) / (pages + 1),
              last.sizeBytes(),
              last.maxTimestampMs(),
              last.indexBytes()));
    }
    extents.add(last);
    try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
      out.write(
          new Catalog(
                  real.author(),
                  real.startOffset(),
                  real.endOffset(),
                  real.expiredNumber(),
                  real.epochs(),
                  extents)
              .encode());
    }
  }
}
