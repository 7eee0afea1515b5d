package io.barnabas.remotelog.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.Manifest;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.remotelog.catalog.SavedLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SavedBatchesTest extends BackupFixture {
  private long newestEnd(Optional<SavedLog> saved) {
    return await(SavedBatches.newest(shard, objects, saved)).saved().endOffset();
  }

  @Test
  void eachOffsetOfThePointIsReadOnce() {
    upload(data(0), data(1), data(2));
    SavedLog saved = point(1, 5, pack(data(2), data(3)), pack(data(4), data(5)));
    upload(data(3), data(4), data(5), data(6));

    assertThat(read(open(saved)).seen).containsExactly("1", "2", "3", "4");
  }

  @Test
  void aCatalogBelowTheLogStartIsNotNeeded() {
    upload(data(0));
    bucket.remove(objects.catalogKey(1));

    assertThat(read(open(point(2, 3, pack(data(1), data(2))))).seen).containsExactly("2");
    assertFails(SavedBatches.of(shard, objects, point(0, 1)), Reason.MISSING);
  }

  @Test
  void anotherCatalogOfTheSameNumberIsRefused() {
    upload(data(0));
    SavedLog saved = point(0, 1);
    var rival = new Catalog.Author(new Attempt(1, -1), 1, EPOCH, 0);
    await(store.put(objects.catalogKey(1), catalog.by(rival).encode()));

    assertFails(SavedBatches.of(shard, objects, saved), Reason.MISSING);
  }

  @ParameterizedTest
  @EnumSource(names = {"MISSING", "CORRUPT"})
  void aLostPackFailsTheReadUnlessGapsAreAccepted(Reason reason) {
    SavedLog.Piece lost = pack(data(1));
    SavedBatches source = open(point(0, 3, pack(data(0)), lost, pack(data(2))));
    if (reason == Reason.MISSING) {
      bucket.remove(Packs.keyOf(lost.pack()));
    } else {
      await(store.put(Packs.keyOf(lost.pack()), ByteBuffer.allocate(1_000)));
    }

    assertFails(source.tail(new Recording()), reason);
    assertThat(read(source.withoutLostPacks()).seen).containsExactly("0", "gap", "2");
  }

  @Test
  void anOutageIsNoGap() {
    SavedBatches source = open(point(0, 1, pack(data(0)))).withoutLostPacks();
    bucket.refuse(Reason.UNAVAILABLE, Long.MAX_VALUE);
    assertFails(source.tail(new Recording()), Reason.UNAVAILABLE);
  }

  @Test
  void theDecidedPartEndsBeforeTheOpenTransaction() {
    upload(data(0));
    SavedLog saved =
        point(0, 5, pack(transactional(1, 0), marker(2, true), transactional(3, 1), data(4)));

    assertThat(read(await(open(saved).decided())).seen).containsExactly("0", "1", "2");
  }

  @Test
  void aTransactionAtACatalogsEndIsCommittedUnlessAManifestNamesIt() {
    upload(transactional(0, 0));
    assertThat(await(SavedBatches.of(shard, objects, catalog)).saved().committed())
        .containsExactly(PRODUCER);

    Extent old = catalog.extents().getFirst();
    var manifest =
        new Manifest(
            await(objects.manifest(old)).blocks(),
            List.of(new AbortedTransaction(PRODUCER, 0, 4, 5)));
    await(store.put(objects.key(old), manifest.encodeWith(await(objects.producers(old)))));
    Catalog aborted =
        new Catalog(
            catalog.author(),
            0,
            1,
            0,
            catalog.epochs(),
            List.of(manifest.segment(old.attempt(), 0, 1, 0)));
    assertThat(await(SavedBatches.of(shard, objects, aborted)).saved().committed()).isEmpty();
  }

  @Test
  void aCatalogReplacesThePointOnlyIfItIsLongerAndLater() {
    upload(data(0));
    Optional<SavedLog> saved = Optional.of(point(0, 2, pack(data(1))));
    world.runFor(60_000_000_000L);
    upload(data(1));
    assertThat(await(SavedBatches.newest(shard, objects, saved)).saved())
        .isEqualTo(saved.orElseThrow());

    upload(data(2));

    assertThat(newestEnd(saved)).isEqualTo(3);
    assertThat(newestEnd(Optional.empty())).isEqualTo(3);
  }

  @Test
  void aPartitionThatLostItsCatalogsIsNotEmpty() {
    assertThat(newestEnd(Optional.empty())).isZero();
    upload(data(0));
    upload(data(1));
    bucket.remove(objects.catalogKey(1));
    bucket.remove(objects.catalogKey(2));

    assertFails(SavedBatches.newest(shard, objects, Optional.empty()), Reason.MISSING);
  }
}
