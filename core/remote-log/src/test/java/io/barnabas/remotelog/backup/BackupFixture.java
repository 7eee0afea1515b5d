package io.barnabas.remotelog.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.CatalogScan;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A partition in a simulated bucket, written by the leaders of generation 1. */
abstract class BackupFixture {
  static final int EPOCH = 3;
  static final long PRODUCER = 7;

  final SimulatedWorld world = new SimulatedWorld(1);
  final SimulatedProcess process = world.start(world.newVolume(Path.of("/data")), 1);
  final Shard shard = process.shards().getFirst();
  final SimulatedObjectStore bucket = new SimulatedObjectStore(world);
  final ShardStore store = new ShardStore(bucket.connect(process), shard);
  final RemotePartition objects = new SavedLog.Key("t", new Uuid(1, 2), 0).in(store);
  final Events events = new Events();
  private final ProducerStates producers = new ProducerStates();
  private int packs;

  /** The latest catalog. */
  Catalog catalog = Catalog.EMPTY;

  /** Records the events that a seal reports. */
  static final class Events implements CatalogSeal.Observer {
    final List<String> seen = new ArrayList<>();

    @Override
    public void onGap(long fromOffset, long toOffset) {
      seen.add("gap " + fromOffset + ".." + toOffset);
    }

    @Override
    public void onTorn(long producerId, long fromOffset, long toOffset) {
      seen.add("torn " + producerId + " " + fromOffset + ".." + toOffset);
    }

    @Override
    public void onLeftOut(long fromOffset, long toOffset) {
      seen.add("left out " + fromOffset + ".." + toOffset);
    }
  }

  /** Records the batches and gaps that are read. Consecutive gaps count once. */
  static final class Recording implements SavedBatches.Sink {
    final List<RecordBatch> batches = new ArrayList<>();
    final List<String> seen = new ArrayList<>();

    @Override
    public CompletionStage<?> add(List<RecordBatch> added) {
      batches.addAll(added);
      added.forEach(it -> seen.add(Long.toString(it.baseOffset())));
      return Stages.done();
    }

    @Override
    public void gap() {
      if (seen.isEmpty() || !seen.getLast().equals("gap")) {
        seen.add("gap");
      }
    }
  }

  <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    world.runUntil(future::isDone, 600_000_000_000L);
    assertThat(future).as("completed in time").isDone();
    return future.join();
  }

  void assertFails(CompletionStage<?> stage, ObjectStoreException.Reason reason) {
    assertThatThrownBy(() -> await(stage))
        .cause()
        .isInstanceOfSatisfying(
            ObjectStoreException.class, it -> assertThat(it.reason()).isEqualTo(reason));
  }

  static RecordBatch data(long offset) {
    return data(offset, 10);
  }

  static RecordBatch data(long offset, int valueBytes) {
    return placed(
        new RecordBatchBuilder().add(1_000 + offset, null, ByteBuffer.allocate(valueBytes)).build(),
        offset);
  }

  static RecordBatch transactional(long offset, int sequence) {
    return transactional(offset, 0, sequence);
  }

  static RecordBatch transactional(long offset, int producerEpoch, int sequence) {
    return placed(
        new RecordBatchBuilder()
            .producer(PRODUCER, (short) producerEpoch, sequence)
            .transactional()
            .add(1_000, null, null)
            .build(),
        offset);
  }

  static RecordBatch marker(long offset, boolean isCommit) {
    return placed(
        new EndTransactionMarker(isCommit, 0).toBatch(PRODUCER, (short) 0, 1_000), offset);
  }

  private static RecordBatch placed(ByteBuffer bytes, long offset) {
    RecordBatch batch = RecordBatch.at(bytes, 0);
    batch.assignOffset(offset);
    batch.assignPartitionLeaderEpoch(EPOCH);
    return batch;
  }

  /** A writer of the next catalog's segments. */
  SegmentWriter writer() {
    var attempt = new Attempt(catalog.number() + 1, shard.randomness().nextLong() >>> 32);
    var author = new Catalog.Author(attempt, 1, EPOCH, shard.clock().wallMs());
    return new SegmentWriter(objects, catalog.by(author), producers, events);
  }

  /** Adds one remote segment, and commits its catalog. */
  void upload(RecordBatch... batches) {
    SegmentWriter writer = writer();
    await(writer.add(List.of(batches)));
    catalog = await(writer.finish());
    assertThat(await(objects.commitBeside(catalog))).isTrue();
  }

  /** Stores the batches in a pack, after some bytes of another partition. */
  SavedLog.Piece pack(RecordBatch... batches) {
    ByteBuffer bytes = Frame.join(Stream.of(batches).map(RecordBatch::bytes).toList());
    Attempt pack = new Attempt(1, ++packs);
    await(store.put(Packs.keyOf(pack), Frame.join(List.of(ByteBuffer.allocate(5), bytes))));
    return new SavedLog.Piece(
        pack, 5, bytes.remaining(), Frame.crc(bytes), batches[batches.length - 1].nextOffset());
  }

  /** A restore point's entry with the latest catalog. */
  SavedLog point(long startOffset, long endOffset, SavedLog.Piece... tail) {
    return new SavedLog(
        shard.clock().wallMs(),
        startOffset,
        endOffset,
        SavedLog.Merged.of(catalog),
        List.of(tail),
        List.of());
  }

  SavedBatches open(SavedLog saved) {
    return await(SavedBatches.of(shard, objects, saved));
  }

  Recording read(SavedBatches source) {
    Recording read = new Recording();
    await(source.merged(read).thenCompose(_ -> source.tail(read)));
    return read;
  }

  List<RecordBatch> batchesOf(RemotePartition partition, Catalog written) {
    Recording read = new Recording();
    await(new CatalogScan(shard, partition, written).batches(read::add));
    return read.batches;
  }

  /** Describes each batch by its base offset and its kind. */
  List<String> contentOf(Catalog written) {
    return batchesOf(objects, written).stream()
        .map(it -> it.baseOffset() + " " + kindOf(it))
        .toList();
  }

  private static String kindOf(RecordBatch batch) {
    if (!batch.isControl()) {
      return batch.recordCount() == 0 ? "empty" : "data";
    }
    EndTransactionMarker marker = Objects.requireNonNull(EndTransactionMarker.in(batch));
    if (batch.producerId() == RecordBatch.RESET_PRODUCER_ID) {
      return marker.equals(EndTransactionMarker.ofFailover()) ? "failover" : "reset";
    }
    return marker.committed() ? "commit" : "abort";
  }
}
