package io.barnabas.backup.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.backup.RestorePoint;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.observability.status.BackupStatus;
import io.barnabas.remotelog.catalog.ShardStore;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class PointListingTest {
  private static final long MINUTE_NS = 60_000_000_000L;

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final SimulatedObjectStore bucket = new SimulatedObjectStore(world);
  private final Shard shard = world.start(world.newVolume(Path.of("/disk")), 1).shards().getFirst();
  private final PointListing listing = new PointListing(new ShardStore(bucket.connect(), shard));

  private BackupStatus page(long untilMs) {
    var page = listing.page(shard, untilMs, List.of()).toCompletableFuture();
    assertThat(world.runUntil(page::isDone, MINUTE_NS)).isTrue();
    return page.join();
  }

  @Test
  void thePagesOfManyPointsAreSmallAndShareAListing() {
    for (int i = 1; i <= 20_000; i++) {
      var _ =
          bucket
              .connect()
              .put(
                  new RestorePoint.Name(1, i, i, i < 20_000, false, 0).key(),
                  ByteBuffer.allocate(1));
    }
    world.runFor(MINUTE_NS);
    BackupStatus newest = page(Long.MAX_VALUE);
    assertThat(newest.summary())
        .isEqualTo(new BackupStatus.Summary(newest.summary().nowMs(), 20_000, 1, 19_999, 20_000));
    assertThat(newest.points()).hasSize(20).startsWith(new BackupStatus.Point(20_000, false));
    assertThat(newest.gaps().getFirst()).startsWith("unknown: backup/points/");
    assertThat(page(2).points()).map(BackupStatus.Point::timeMs).containsExactly(2L, 1L);
    assertThat(bucket.requests(SimulatedObjectStore.Request.LIST)).isEqualTo(21);
  }

  @Test
  void anOutageDoesNotPassForAnEmptyBucket() {
    bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, MINUTE_NS);
    assertThat(page(0).summary().count()).isNegative();
    assertThat(page(0).troubles()).hasSize(1);
    world.runFor(MINUTE_NS);
    assertThat(page(0).summary().count()).isZero();
  }
}
