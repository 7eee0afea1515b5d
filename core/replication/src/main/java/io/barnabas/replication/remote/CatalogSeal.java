package io.barnabas.replication.remote;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.producer.ProducerSnapshot;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes a partition in the bucket ready to be restored. It writes one catalog, as a leader of its
 * own epoch would. That fences earlier leaders, and appends the markers that lay beyond the end. So
 * all replicas download the same complete log. One shard.
 *
 * @param leastEpoch a catalog of this generation and epoch is sealed already
 * @param resetsProducers whether the log may hold producers of a mirror's source, and takes writes
 */
@Internal
public record CatalogSeal(
    Shard shard,
    RemotePartition objects,
    long generation,
    int leastEpoch,
    boolean resetsProducers) {
  /** More elections than the bucket is taken to have missed. */
  public static final int EPOCH_GAP = 1_000;

  /** The upper half of a seal's attempt id. */
  private static final long MARK = 0x5ea1ed00L;

  /** Reads a log, and gives batches to append to it. */
  public interface Amendment {
    void read(RecordBatch batch);

    List<ByteBuffer> batches();
  }

  public static boolean isSealed(Catalog catalog) {
    return catalog.author().attempt().id() >>> 32 == MARK;
  }

  /** The end of what the old leaders wrote. */
  public static long recordsEnd(Catalog catalog) {
    return catalog.epochs().stream()
        .filter(it -> isSealed(catalog) && it.epoch() == catalog.author().leaderEpoch())
        .mapToLong(LeaderEpochs.Entry::startOffset)
        .findFirst()
        .orElse(catalog.endOffset());
  }

  /** Completes with the sealed catalog. It may be repeated, and run twice at once. */
  public CompletionStage<Catalog> run(Supplier<Optional<Amendment>> amendment) {
    return objects
        .latest()
        .thenCompose(
            old -> {
              Catalog.Author last = old.author();
              if (last.generation() < generation
                  || (last.generation() == generation && last.leaderEpoch() < leastEpoch)) {
                return successor(old, amendment.get())
                    .thenCompose(objects::commit)
                    .thenCompose(_ -> run(amendment));
              }
              if (last.generation() > generation || !isSealed(old)) {
                throw new RefusedException(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    "another restore has taken over " + objects.prefix());
              }
              return CompletableFuture.completedStage(old);
            });
  }

  private CompletionStage<Catalog> successor(Catalog old, Optional<Amendment> amendment) {
    Catalog next =
        old.by(
            new Catalog.Author(
                new Attempt(
                    old.number() + 1, (MARK << 32) | (shard.randomness().nextLong() >>> 32)),
                generation,
                Math.max(leastEpoch, old.author().leaderEpoch() + EPOCH_GAP),
                shard.clock().wallMs()));
    CatalogScan scan = new CatalogScan(shard, objects, old);
    return RemoteSeed.find(objects, old, old.endOffset())
        .thenApply(seed -> seed.map(this::producersOf).orElseGet(ProducerStates::new))
        .thenCompose(
            producers ->
                markers(scan, producers)
                    .thenApply(markers -> withReset(markers, producers))
                    .thenCompose(
                        markers ->
                            amendment.isEmpty()
                                ? CompletableFuture.completedStage(markers)
                                : amend(scan, markers, amendment.get()))
                    .thenCompose(batches -> append(next, batches, producers)));
  }

  private ProducerStates producersOf(RemoteSeed seed) {
    try {
      return ProducerSnapshot.decode(Path.of(objects.prefix()), seed.producers());
    } catch (MalformedFileException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A transaction that begins below the end is decided, and manifests name the aborted ones. */
  private static CompletionStage<List<ByteBuffer>> markers(
      CatalogScan scan, ProducerStates producers) {
    Set<Long> aborted = new HashSet<>();
    return scan.manifests(
            producers.firstUnstableOffset(),
            (_, manifest) -> {
              manifest.aborted().stream()
                  .filter(
                      it ->
                          it.lastOffset() >= scan.catalog().endOffset()
                              && it.firstOffset() < scan.catalog().endOffset())
                  .forEach(it -> aborted.add(it.producerId()));
              return Stages.done();
            })
        .thenApply(
            _ ->
                producers.activeProducers().stream()
                    .filter(it -> it.currentTransactionStartOffset() >= 0)
                    .map(
                        it ->
                            new EndTransactionMarker(
                                    !aborted.contains(it.producerId()),
                                    Math.max(0, it.coordinatorEpoch()))
                                .toBatch(it.producerId(), it.producerEpoch(), it.lastTimestampMs()))
                    .toList());
  }

  /** The marker takes the records' time, so that it does not prolong their retention. */
  private List<ByteBuffer> withReset(List<ByteBuffer> markers, ProducerStates producers) {
    Stream<ByteBuffer> reset =
        producers.activeProducers().stream()
            .filter(_ -> resetsProducers)
            .mapToLong(it -> it.lastTimestampMs())
            .max()
            .stream()
            .mapToObj(
                timeMs ->
                    new EndTransactionMarker(false, 0)
                        .toBatch(RecordBatch.RESET_PRODUCER_ID, (short) 0, timeMs));
    return Stream.concat(markers.stream(), reset).toList();
  }

  private static CompletionStage<List<ByteBuffer>> amend(
      CatalogScan scan, List<ByteBuffer> markers, Amendment amendment) {
    return scan.batches(
            batches -> {
              batches.forEach(amendment::read);
              return Stages.done();
            })
        .thenApply(
            _ -> {
              markers.forEach(it -> amendment.read(RecordBatch.at(it, 0)));
              return Stream.concat(markers.stream(), amendment.batches().stream()).toList();
            });
  }

  private CompletionStage<Catalog> append(
      Catalog next, List<ByteBuffer> batches, ProducerStates producers) {
    if (batches.isEmpty()) {
      return CompletableFuture.completedStage(next);
    }
    long base = next.endOffset();
    long end = base;
    long timestampMs = 0;
    ByteBuffer bytes = ByteBuffer.allocate(batches.stream().mapToInt(ByteBuffer::remaining).sum());
    for (ByteBuffer added : batches) {
      RecordBatch batch = RecordBatch.at(added, 0);
      batch.assignOffset(end);
      batch.assignPartitionLeaderEpoch(next.author().leaderEpoch());
      producers.update(batch);
      end = batch.nextOffset();
      timestampMs = Math.max(timestampMs, batch.maxTimestamp());
      bytes.put(added);
    }
    bytes.flip();
    var block = new Manifest.Block(base, 0, bytes.limit(), end, timestampMs, Frame.crc(bytes));
    ByteBuffer index = new Manifest(List.of(block), List.of()).encode();
    ByteBuffer snapshot = ProducerSnapshot.encode(producers);
    ByteBuffer manifest =
        Frame.join(index, Frame.write(snapshot.remaining(), out -> out.put(snapshot)));
    Extent segment =
        new Extent(
            Extent.Kind.SEGMENT,
            next.author().attempt(),
            base,
            end,
            bytes.limit(),
            timestampMs,
            index.limit());
    LeaderEpochs epochs = new LeaderEpochs();
    epochs.assign(next.author().leaderEpoch(), base);
    return objects
        .store()
        .put(objects.key(segment, block), bytes)
        .thenCompose(_ -> objects.store().put(objects.key(segment), manifest))
        .thenApply(_ -> next.append(List.of(segment), epochs));
  }
}
