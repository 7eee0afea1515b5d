package io.barnabas.backup;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import io.barnabas.replication.Permits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads this broker's packs, two at a time. Confined to the home shard, except for the methods of
 * {@link Packs}.
 */
final class PackWriter implements Packs {
  private static final Logger LOG = LoggerFactory.getLogger(PackWriter.class);
  private static final int MAX_PACK_BYTES = 8 << 20;

  /** A pack can exceed {@link #MAX_PACK_BYTES}, because batches are never split. */
  private static final int MAX_READ_BYTES = 1 << 30;

  // The average number of bytes read back for verification per restore point.
  private static final int READ_BYTES = 1 << 20;
  private static final int READ_PACKS = 2;

  private final ShardStore store;
  private final int packBytes;
  private final Permits uploads;
  private final Set<Attempt> intact = ConcurrentHashMap.newKeySet();
  private final Map<Attempt, CompletionStage<?>> uploading = new LinkedHashMap<>();

  /** The checksums of the stored packs, in the order in which the packs are read back. */
  private final SequencedMap<Attempt, Integer> checksums = new LinkedHashMap<>();

  private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
  private long unreadBytes;
  private final List<ByteBuffer> filling = new ArrayList<>();
  private Attempt pack = new Attempt(0, 0);
  private int sizeBytes;
  private long number;
  private long checks;
  private String trouble = "";

  /** Back-pressure for writers: completes when the most recently filled pack starts uploading. */
  private CompletableFuture<Void> room = CompletableFuture.completedFuture(null);

  PackWriter(ShardStore store) {
    this.store = store;
    packBytes = Math.clamp(store.shard().budget().heapBytes() / 128, 1, MAX_PACK_BYTES);
    uploads = new Permits(store.shard(), 2);
  }

  /**
   * Starts the packs of a restore point, and checks that earlier packs still exist. The check costs
   * one listing per point on average.
   */
  CompletionStage<Void> begin(long pointNumber, boolean listsAll) {
    // A former controller's request may come late. Expiry would delete a pack with its old number.
    number = Math.max(number, pointNumber);
    readBack();
    if (intact.isEmpty() || (!listsAll && ++checks % (1 + intact.size() / 100) != 0)) {
      return Stages.done();
    }
    TreeMap<String, Attempt> sought = new TreeMap<>();
    intact.stream().filter(this::isStored).forEach(it -> sought.put(Packs.keyOf(it), it));
    String after = sought.isEmpty() ? "" : FOLDER + sought.firstEntry().getValue().prefix();
    return store
        .visit(FOLDER, after, it -> sought.remove(it.key()) == null || !sought.isEmpty())
        .thenRun(
            () -> sought.forEach((key, lost) -> drop(lost, "The bucket no longer has " + key)));
  }

  private void drop(Attempt lost, String cause) {
    if (intact.remove(lost)) {
      LOG.info("{}; the records that are still needed will be uploaded again", cause);
    }
  }

  /** Verifies some stored packs in the background, without delaying the restore point. */
  private void readBack() {
    checksums.keySet().retainAll(intact);
    if (reading.isDone()) {
      unreadBytes = Math.min(unreadBytes, 0) + READ_BYTES;
      List<Attempt> due = checksums.keySet().stream().limit(READ_PACKS).toList();
      reading =
          Stages.settled(Stages.each(store.shard(), due, 1, this::readBack)).toCompletableFuture();
    }
  }

  private CompletionStage<Void> readBack(Attempt due) {
    Integer crc = checksums.get(due);
    if (crc == null || unreadBytes <= 0) {
      return Stages.done();
    }
    checksums.putLast(due, crc);
    String key = Packs.keyOf(due);
    CompletionStage<Void> read =
        store
            .get(key, MAX_READ_BYTES)
            .thenAccept(
                bytes -> {
                  unreadBytes -= bytes.remaining();
                  if (Frame.crc(bytes) != crc) {
                    throw Frame.corrupt(key);
                  }
                });
    return ObjectStoreException.ifLost(
        read, it -> Stages.done().thenRun(() -> drop(due, String.valueOf(it.getMessage()))));
  }

  @Override
  public CompletionStage<SavedLog.Piece> add(Shard asker, ByteBuffer batches, long endOffset) {
    int crc = Frame.crc(batches);
    return Stages.ask(
        asker,
        store.shard(),
        () -> {
          if (filling.isEmpty()) {
            pack = new Attempt(number, store.shard().randomness().nextLong());
            intact.add(pack);
          }
          var piece = new SavedLog.Piece(pack, sizeBytes, batches.remaining(), crc, endOffset);
          filling.add(batches);
          sizeBytes += batches.remaining();
          if (sizeBytes >= packBytes) {
            send();
          }
          return room.thenApply(_ -> piece);
        });
  }

  private void send() {
    Attempt full = pack;
    ByteBuffer bytes = Frame.join(filling);
    int crc = Frame.crc(bytes);
    filling.clear();
    sizeBytes = 0;
    CompletableFuture<Void> turn = new CompletableFuture<>();
    room = turn;
    CompletionStage<Void> put =
        uploads.run(
            () -> {
              store.shard().execute(() -> turn.complete(null));
              return store.put(Packs.keyOf(full), bytes);
            });
    uploading.put(
        full,
        put.handle(
            outcome(
                (_, failure) -> {
                  if (failure != null) {
                    trouble = String.valueOf(failure.getMessage());
                    intact.remove(full);
                  }
                  checksums.put(full, crc);
                  uploading.remove(full);
                  return null;
                })));
  }

  /** Completes when every pack so far has been uploaded or has failed. */
  CompletionStage<Void> flush() {
    if (!filling.isEmpty()) {
      send();
    }
    return Stages.all(List.copyOf(uploading.values()));
  }

  @Override
  public boolean isIntact(Attempt sought) {
    return intact.contains(sought);
  }

  boolean isStored(Attempt sought) {
    return isIntact(sought)
        && !uploading.containsKey(sought)
        && (filling.isEmpty() || !pack.equals(sought));
  }

  /** Returns the cause of the most recent upload failure. */
  String trouble() {
    return trouble;
  }

  /**
   * Forgets old packs that are not in use. If a log's tail still refers to such a pack, the tail is
   * packed again.
   */
  void retain(Set<Attempt> used) {
    intact.removeIf(it -> !used.contains(it) && it.number() < number - 1);
  }
}
