package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Shard;
import io.barnabas.remotelog.catalog.ShardStore;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PackWriterTest {
  private final SimulatedWorld world = new SimulatedWorld(1);
  private final Shard shard = world.start(world.newVolume(Path.of("/disk")), 1).shards().getFirst();
  private final PackWriter packs =
      new PackWriter(new ShardStore(new SimulatedObjectStore(world).connect(), shard));

  @Test
  void aLateRequestForAnEarlierPointGivesNoPackItsExpiredNumber() {
    var _ = packs.begin(16, false);
    var _ = packs.begin(13, false);

    var piece = packs.add(shard, ByteBuffer.allocate(100), 1).toCompletableFuture();

    assertThat(world.runUntil(piece::isDone, 1_000_000_000)).isTrue();
    assertThat(piece.join().pack().number()).isEqualTo(16);
  }
}
