package io.barnabas.remotelog.backup;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.SavedLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads the surviving records of a corrupt catalog, finding their objects by name. No checksum
 * remains for a batch's offset and leader epoch, so neither is trusted on its own. Use an instance
 * only once.
 */
final class Salvage {
  private static final Pattern NAME =
      Pattern.compile("((0\\d{19})-\\w{16}-)(0\\d{19})\\.(log|manifest|diverged)");
  private static final int MAX_OBJECT_BYTES = 1 << 30;

  private final SavedBatches source;
  private final SavedLog.Merged merged;
  private final SavedBatches.Sink sink;

  /** The data objects by base offset. Their ranges are contiguous, even in a compacted log. */
  private final NavigableMap<Long, Stored> objects = new TreeMap<>();

  /**
   * A data object. An unclean election may have truncated its records from {@code endOffset} on.
   */
  private record Stored(String key, long endOffset) {}

  /**
   * Maps an attempt to its segment's end offset in the catalog, or to -1 if it is not listed.
   * Without a catalog, every attempt is accepted.
   */
  private ToLongFunction<String> endOfAttempt = _ -> Long.MAX_VALUE;

  private LeaderEpochs epochs = new LeaderEpochs();
  private long nextOffset;

  Salvage(SavedBatches source, SavedBatches.Sink sink) {
    this.source = source;
    this.sink = sink;
    merged = source.saved().merged();
    nextOffset = source.saved().startOffset();
  }

  CompletionStage<Void> run() {
    String prefix = source.objects().dataPrefix();
    String after = prefix + Attempt.digits(merged.expiredNumber() + 1);
    return ObjectStoreException.ifLost(readCatalog(), _ -> Stages.done())
        .thenCompose(_ -> source.scan().store().visit(prefix, after, it -> note(it.key())))
        .thenCompose(
            _ ->
                Stages.each(
                    source.shard(), objects.headMap(merged.endOffset()).keySet(), 1, this::read))
        .thenRun(() -> expect(merged.endOffset()));
  }

  private CompletionStage<Void> readCatalog() {
    return source
        .objects()
        .catalog(merged.catalog())
        .thenCompose(
            catalog -> {
              epochs = catalog.epochsBelow(catalog.endOffset(), new LeaderEpochs());
              return source.scan().endsByAttempt(catalog);
            })
        .thenAccept(ends -> endOfAttempt = it -> ends.getOrDefault(it, -1L));
  }

  /** Records a listed object. A later attempt replaces all objects from its base offset on. */
  private boolean note(String key) {
    Matcher name = NAME.matcher(key.substring(source.objects().dataPrefix().length()));
    if (name.matches()
        && endOfAttempt.applyAsLong(name.group(1)) >= 0
        && Long.parseLong(name.group(2)) <= merged.catalog().number()) {
      long offset = Long.parseLong(name.group(3));
      String own = key.substring(0, key.lastIndexOf('.')) + ".log";
      objects.tailMap(offset).values().removeIf(it -> !it.key.equals(own));
      Map.Entry<Long, Stored> before = objects.lowerEntry(offset);
      if (before != null && before.getValue().endOffset > offset) {
        objects.put(before.getKey(), new Stored(before.getValue().key, offset));
      }
      if (key.equals(own)) {
        objects.put(offset, new Stored(key, endOfAttempt.applyAsLong(name.group(1))));
      }
    }
    return true;
  }

  private void expect(long offset) {
    if (offset > nextOffset) {
      sink.gap();
    }
  }

  private CompletionStage<?> read(long offset) {
    Stored object = Objects.requireNonNull(objects.get(offset));
    long end = Math.min(merged.endOffset(), object.endOffset);
    expect(offset);
    return source
        .objects()
        .store()
        .get(object.key, MAX_OBJECT_BYTES)
        .thenCompose(bytes -> take(framed(Frame.join(List.of(bytes))), offset, end));
  }

  private CompletionStage<Void> take(List<RecordBatch> batches, long offset, long endOffset) {
    long[] expected = {offset};
    return Stages.each(
        source.shard(),
        IntStream.range(0, batches.size()).boxed().toList(),
        1,
        index -> {
          RecordBatch batch = batches.get(index);
          long following =
              index + 1 < batches.size() ? batches.get(index + 1).baseOffset() : endOffset;
          boolean isValid =
              batch.isCrcValid()
                  && batch.nextOffset() <= endOffset
                  && fits(batch, expected[0], following, index == 0);
          expected[0] = isValid ? batch.nextOffset() : expected[0];
          return take(batch, isValid, endOffset);
        });
  }

  /**
   * Whether a batch's offset is plausible between its neighbours. Compaction leaves gaps between
   * batches, and a log may start inside its first batch.
   */
  private static boolean fits(RecordBatch batch, long expected, long following, boolean isFirst) {
    return batch.baseOffset() == expected
        || (batch.nextOffset() > batch.baseOffset()
            && batch.baseOffset() > expected
            && batch.nextOffset() <= following)
        || (isFirst && batch.nextOffset() > expected && batch.nextOffset() == following);
  }

  private CompletionStage<?> take(RecordBatch batch, boolean isValid, long endOffset) {
    if (isValid && batch.nextOffset() > nextOffset) {
      nextOffset = batch.nextOffset();
      if (!batch.isLegacy()) {
        // Falling back to epoch 0 is safe: it cannot make a consumer's epoch seem to end earlier.
        batch.assignPartitionLeaderEpoch(epochs.epochAt(batch.lastOffset()).orElse(0));
      }
      return sink.add(List.of(batch));
    }
    if (!isValid || nextOffset > source.saved().startOffset()) {
      expect(endOffset);
    }
    return Stages.done();
  }

  /** The batches up to the first whose length is wrong. */
  private static List<RecordBatch> framed(ByteBuffer bytes) {
    List<RecordBatch> batches = new ArrayList<>();
    try {
      RecordBatches.withPartialTail(bytes).forEach(batches::add);
    } catch (InvalidBatchException e) {
      // The next object's offset shows the gap.
    }
    return batches;
  }
}
