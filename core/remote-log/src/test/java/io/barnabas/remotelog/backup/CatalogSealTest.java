package io.barnabas.remotelog.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.backup.CatalogSeal.Ending;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.simulated.SimulatedObjectStore;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The restore point has one remote segment, and a tail that ends in an open transaction. */
class CatalogSealTest extends BackupFixture {
  private static final long GENERATION = 2;

  private final SavedLog saved;

  CatalogSealTest() {
    upload(data(0), data(1));
    saved = point(0, 4, pack(data(2), transactional(3, 0)));
  }

  private CatalogSeal seal(long generation) {
    return new CatalogSeal(objects, generation, Ending.MARKERS, 0);
  }

  private CompletionStage<Catalog> run(CatalogSeal seal, SavedLog point) {
    return seal.run(open(point), 0, () -> events);
  }

  private void assertFenced(CompletionStage<?> stage) {
    assertThatThrownBy(() -> await(stage))
        .cause()
        .isInstanceOfSatisfying(
            RefusedException.class,
            it -> assertThat(it.error()).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH));
  }

  @Test
  void theSealIsTheLatestCatalogInALeaderEpochOfItsOwn() {
    Catalog sealed = await(run(seal(GENERATION), saved));

    assertThat(await(objects.latest())).isEqualTo(sealed);
    assertThat(CatalogSeal.isSealed(sealed)).isTrue();
    assertThat(CatalogSeal.isSealed(catalog)).isFalse();
    assertThat(sealed.epochs())
        .containsExactly(
            new LeaderEpochs.Entry(EPOCH, 0),
            new LeaderEpochs.Entry(EPOCH + CatalogSeal.EPOCH_GAP, 4));
    assertThat(CatalogSeal.recordsEnd(sealed)).isEqualTo(4);
    assertThat(sealed.extents()).startsWith(catalog.extents().getFirst());
    assertThat(await(objects.catalog(catalog.number()))).isEqualTo(catalog);
  }

  @ParameterizedTest
  @CsvSource({
    "NOTHING, 1, 3 data",
    "MARKERS, 0, 3 data; 4 abort",
    "MARKERS, 2, 3 data; 4 abort; 5 failover; 6 failover",
    "MARKERS_AND_RESET, 0, 3 data; 4 abort; 5 reset"
  })
  void theEndingDecidesWhatFollowsTheRecords(Ending ending, int idGaps, String end) {
    Catalog sealed = await(run(new CatalogSeal(objects, GENERATION, ending, idGaps), saved));

    assertThat(String.join("; ", contentOf(sealed))).isEqualTo("0 data; 1 data; 2 data; " + end);
  }

  @Test
  void aDecidedTransactionIsCommitted() {
    Catalog sealed = await(run(seal(GENERATION), saved.at(0, List.of(PRODUCER))));
    assertThat(contentOf(sealed)).endsWith("3 data", "4 commit");
  }

  @Test
  void aTieredMirrorEndsBeforeItsOpenTransaction() {
    var seal = new CatalogSeal(objects, GENERATION, Ending.ofMirror(true), 0);

    assertThat(contentOf(await(run(seal, saved)))).containsExactly("0 data", "1 data", "2 data");
    assertThat(events.seen).containsExactly("left out 3..4");
  }

  @Test
  void recordsAfterThePointAreDropped() {
    upload(data(2), data(3), data(4), data(5), data(6));

    Catalog sealed = await(run(seal(GENERATION), saved));

    assertThat(sealed.number()).isGreaterThan(catalog.number());
    assertThat(contentOf(sealed)).endsWith("3 data", "4 abort");
  }

  @Test
  void concurrentAndRepeatedRunsAgree() {
    SavedBatches source = open(saved);
    CompletionStage<Catalog> first = seal(GENERATION).run(source, 0, Events::new);
    CompletionStage<Catalog> second = seal(GENERATION).run(source, 0, Events::new);
    assertThat(await(first)).isEqualTo(await(second));
    long puts = bucket.requests(SimulatedObjectStore.Request.PUT);

    assertThat(await(run(seal(GENERATION), saved))).isEqualTo(await(first));
    assertThat(bucket.requests(SimulatedObjectStore.Request.PUT)).isEqualTo(puts);
  }

  @Test
  void aLaterRestoreFencesAnEarlierOne() {
    Catalog later = await(run(seal(GENERATION + 1), saved));

    assertFenced(run(seal(GENERATION), saved));
    assertFenced(seal(GENERATION).runAsLeader(open(saved), Integer.MAX_VALUE));
    assertThat(await(objects.latest())).isEqualTo(later);
  }

  @Test
  void aCatalogOfTheGenerationsOwnLeaderIsNotReplaced() {
    assertFenced(run(seal(1), saved));
    assertFenced(seal(1).runAsLeader(open(saved), EPOCH - 1));
    assertThat(await(objects.latest())).isEqualTo(catalog);
  }

  @Test
  void anEmptyLeaderSealsInItsOwnEpoch() {
    await(seal(1).runAsLeader(open(saved), EPOCH + 1));

    Catalog sealed = await(objects.latest());
    assertThat(CatalogSeal.isSealed(sealed)).isTrue();
    assertThat(sealed.author().leaderEpoch()).isEqualTo(EPOCH + 1);
  }

  @Test
  void aCorruptLaterCatalogDoesNotStopTheRestore() {
    upload(data(2));
    bucket.corrupt(objects.catalogKey(catalog.number()));

    assertThat(contentOf(await(run(seal(GENERATION), saved)))).hasSize(5);
  }

  @Test
  void aLostPackCommitsNoCatalog() {
    bucket.remove(Packs.keyOf(saved.tail().getFirst().pack()));

    assertFails(run(seal(GENERATION), saved), Reason.MISSING);
    assertThat(await(objects.latest())).isEqualTo(catalog);
  }

  @Test
  void aTopicUnderAnotherNameNeedsNoObjectOfTheOriginal() {
    RemotePartition copy = new SavedLog.Key("copy", new Uuid(3, 4), 0).in(store);

    Catalog sealed = await(run(new CatalogSeal(copy, GENERATION, Ending.MARKERS, 0), saved));
    bucket.content().keySet().stream()
        .filter(it -> !it.startsWith(copy.prefix()))
        .forEach(bucket::remove);

    assertThat(batchesOf(copy, sealed))
        .extracting(RecordBatch::baseOffset)
        .containsExactly(0L, 1L, 2L, 3L, 4L);
  }

  @Test
  void anAbandonedPartitionIsEmptyForAnyLeaderOfTheGeneration() {
    await(CatalogSeal.abandon(shard, objects, GENERATION));
    Catalog empty = await(objects.latest());
    await(CatalogSeal.abandon(shard, objects, GENERATION));

    assertThat(await(objects.latest())).isEqualTo(empty);
    assertThat(empty.extents()).isEmpty();
    assertThat(empty.author().isAfter(1, Integer.MAX_VALUE)).isTrue();
    assertThat(empty.author().isAfter(GENERATION, 0)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"t, 5, 0", "_schemas, 0, 1", "_schemas, 5, 5", "_schemas, 9999999999, 100"})
  void onlyTheSchemaRegistrySkipsIds(String topic, long restores, int gaps) {
    assertThat(CatalogSeal.idGapsOf(topic, restores)).isEqualTo(gaps);
  }
}
