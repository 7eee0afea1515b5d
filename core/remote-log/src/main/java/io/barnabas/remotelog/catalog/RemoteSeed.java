package io.barnabas.remotelog.catalog;

import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.replication.RemoteLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The state that a replica needs to start its local log at the end of a remote segment.
 *
 * @param producers the producer snapshot at the offset
 */
public record RemoteSeed(Catalog catalog, long offset, ByteBuffer producers)
    implements RemoteLog.Seed {
  /** Finds the first segment end at or after the offset; empty if the catalog has none. */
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

  @Override
  public void write(Volume volume, LogIdentity log) throws IOException {
    var checkpoint = new RemoteCheckpoint(catalog, catalog.startOffset(), 0);
    LocalTier.seed(volume, log, offset, producers, it -> checkpoint.write(it, log));
  }
}
