package io.barnabas.simulator.mixed;

import io.barnabas.record.RecordBatch;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.Site;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The old primary's batches beyond the promotion's end offset, captured before the failback. */
record Tail(Partition partition, long offset, boolean hasPrefix, List<RecordBatch> batches) {
  static Tail of(Link link, Partition partition) {
    long offset = link.noted(partition).end().offset();
    long start = link.source().startOffset(partition);
    // A tiered log is mirrored again if a transaction was open at that offset, because its uploads
    // record the transaction's outcome.
    boolean isRecopied =
        link.noted(partition).end().abortedTransactions() > 0
            && !link.source().site().mix().tiering().mirrorSettings().isEmpty();
    return new Tail(
        partition,
        offset,
        start < offset && !isRecopied,
        link.source().read(partition, Math.max(start, offset)).batches());
  }

  /**
   * Requires that the failback truncates at the promotion's end offset, and so copies only the
   * difference.
   */
  void requireCut(Link back) {
    long cut = back.noted(partition).cut().offset();
    if (hasPrefix && cut != offset) {
      throw new Violation("%s fails back from %d, not from %d".formatted(partition, cut, offset));
    }
  }

  /** Each batch must be durable in a stray folder of some broker. */
  void requireSetAside(Site site) {
    StringBuilder kept = new StringBuilder();
    for (SimulatedVolume machine : site.brokerMachines()) {
      machine.fileSizes().keySet().stream()
          .map(Path::getParent)
          .distinct()
          .filter(
              folder -> String.valueOf(folder).matches(".*/" + partition + "[.]diverged.*-stray"))
          .flatMap(folder -> machine.sureFiles(folder).values().stream())
          .forEach(content -> kept.append(text(ByteBuffer.wrap(content))));
    }
    for (RecordBatch batch : batches) {
      if (kept.indexOf(text(batch.bytes())) < 0) {
        throw new Violation("The failback of %s has not set aside %s".formatted(partition, batch));
      }
    }
  }

  private static String text(ByteBuffer bytes) {
    return StandardCharsets.ISO_8859_1.decode(bytes).toString();
  }
}
