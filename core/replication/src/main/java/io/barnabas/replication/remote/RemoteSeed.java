package io.barnabas.replication.remote;

import io.barnabas.environment.Volume;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.directory.PartitionMetadata;
import io.barnabas.log.segment.SegmentPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What a replica needs to begin its local log at the end of a remote segment.
 *
 * @param producers the snapshot as of the offset
 */
public record RemoteSeed(Catalog catalog, long offset, ByteBuffer producers) {
  /** The first at or after an offset; empty if the catalog has none. */
  public static CompletionStage<Optional<RemoteSeed>> find(
      RemotePartition objects, Catalog catalog, long offset) {
    return Stages.first(
        catalog.extents().stream().filter(it -> it.endOffset() >= offset).iterator(),
        extent ->
            objects
                .segments(extent)
                .thenCompose(
                    segments ->
                        Stages.first(
                            segments.stream()
                                .filter(
                                    it ->
                                        it.endOffset() >= offset
                                            && it.kind() == Extent.Kind.SEGMENT)
                                .iterator(),
                            it ->
                                objects
                                    .producers(it)
                                    .thenApply(
                                        bytes ->
                                            Optional.of(
                                                new RemoteSeed(catalog, it.endOffset(), bytes))))));
  }

  /** Makes the log's folder. The segment comes last, for it makes the log begin there. Blocking. */
  public void write(Volume volume, LogIdentity log) throws IOException {
    SegmentPaths first = new SegmentPaths(log.folder(), offset);
    volume.createDirectoriesDurably(log.folder());
    volume.replace(
        log.folder().resolve(PartitionMetadata.FILE_NAME),
        new PartitionMetadata(log.topicId()).encode());
    volume.replace(first.producerSnapshot(), producers.duplicate());
    new RemoteCheckpoint(catalog, catalog.startOffset(), 0).write(volume, log);
    volume.replace(first.log(), ByteBuffer.allocate(0));
  }
}
