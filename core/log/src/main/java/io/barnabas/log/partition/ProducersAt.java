package io.barnabas.log.partition;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.producer.ProducerSnapshot;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.log.segment.BatchLocator;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;

/** Computes the producer snapshot at an earlier offset. Read-only, because the log is open. */
record ProducersAt(Path folder, long offset) implements DiskWork<ByteBuffer> {
  @Override
  public ByteBuffer run(Volume volume) throws IOException {
    List<String> names = volume.list(folder).stream().map(Volume.Entry::name).toList();
    NavigableSet<Long> logs = MissingSegments.bases(names, SegmentPaths.LOG).headSet(offset, true);
    long first = logs.isEmpty() ? offset : logs.first();
    for (long at :
        MissingSegments.bases(names, SegmentPaths.PRODUCER_SNAPSHOT)
            .subSet(first, true, offset, true)
            .reversed()) {
      Optional<ProducerStates> states = snapshot(volume, at);
      if (states.isPresent()) {
        return replay(volume, logs, at, states.get());
      }
    }
    return replay(volume, logs, first, new ProducerStates());
  }

  /** Reads a snapshot. Returns empty if the file is being written or deleted. */
  private Optional<ProducerStates> snapshot(Volume volume, long at) throws IOException {
    try (VolumeFile file =
        volume.open(new SegmentPaths(folder, at).producerSnapshot(), OpenMode.READ)) {
      return Optional.of(ProducerSnapshot.readFrom(file));
    } catch (MalformedFileException | NoSuchFileException e) {
      return Optional.empty();
    }
  }

  private ByteBuffer replay(
      Volume volume, NavigableSet<Long> logs, long from, ProducerStates states) throws IOException {
    if (from < offset) {
      for (long base : logs.subSet(logs.floor(from), offset)) {
        replay(volume, new SegmentPaths(folder, base), from, states);
      }
    }
    return ProducerSnapshot.encode(states);
  }

  private void replay(Volume volume, SegmentPaths paths, long from, ProducerStates states)
      throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      long sizeBytes = log.size();
      long position =
          new BatchLocator(volume, paths, log, sizeBytes).startFor(from, Integer.MAX_VALUE);
      BatchScanner scanner = new BatchScanner(log, position, sizeBytes);
      long nextOffset = from;
      for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
        nextOffset = batch.nextOffset();
        if (batch.baseOffset() >= from && nextOffset <= offset && batch.hasProducerId()) {
          states.update(batch.isControl() ? scanner.whole() : batch);
          states.settle(nextOffset);
        }
        if (nextOffset >= offset) {
          return;
        }
      }
      if (scanner.end() < sizeBytes) {
        throw new DamagedSegmentException(paths.log(), scanner.end(), nextOffset);
      }
    }
  }
}
