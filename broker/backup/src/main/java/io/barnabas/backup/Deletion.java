package io.barnabas.backup;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.Fields;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/**
 * The object {@code deleted/TOPIC_ID/NUMBER}, which describes a deleted topic that is still in the
 * bucket. The object with the highest number is current. A restore and a purge must each write the
 * next number first, so only one of them can start.
 *
 * @param timeMs when the topic entered this state
 */
record Deletion(long number, State state, long timeMs, SavedTopic topic) {
  /** The minimum time for which a restore postpones the purge. */
  static final long HOLD_MS = 3_600_000;

  private static final String FOLDER = "deleted/";
  private static final int MAX_BYTES = 4 << 20;

  enum State {
    KEPT,
    RESTORING,
    PURGING
  }

  static CompletionStage<Map<Uuid, Deletion>> list(ShardStore store) {
    Map<Uuid, Deletion> found = new TreeMap<>();
    return keys(store)
        .thenCompose(
            keys ->
                Stages.each(
                    store.shard(),
                    keys,
                    8,
                    key ->
                        read(store, key)
                            .thenAccept(
                                it ->
                                    found.merge(
                                        it.topic.id(), it, (a, b) -> a.number > b.number ? a : b))))
        .thenApply(_ -> found);
  }

  static CompletionStage<List<String>> keys(ShardStore store) {
    return new Listing(store)
        .names(FOLDER)
        .thenApply(
            names ->
                names.stream()
                    .filter(it -> it.matches("[\\w-]{22}/\\d+"))
                    .map(it -> FOLDER + it)
                    .toList());
  }

  static CompletionStage<Deletion> read(ObjectStore store, String key) {
    return store
        .get(key, MAX_BYTES)
        .thenApply(
            bytes ->
                Fields.read(
                    Fields.bytesOf(Frame.read(key, bytes)),
                    in ->
                        new Deletion(
                            in.readLong(),
                            State.valueOf(in.readUTF()),
                            in.readLong(),
                            SavedTopic.read(in))));
  }

  /** Negative or 0 when the purge is due. */
  long remainingMs(long graceMs, long nowMs) {
    long ageMs = Math.max(0, nowMs - timeMs);
    return switch (state) {
      case KEPT -> graceMs - ageMs;
      case RESTORING -> Math.max(graceMs, HOLD_MS) - ageMs;
      case PURGING -> 0;
    };
  }

  /**
   * Writes this object if absent. Completes with the stored object, which may come from a competing
   * writer.
   */
  CompletionStage<Deletion> write(ObjectStore store) {
    byte[] body =
        Fields.write(
            out -> {
              out.writeLong(number);
              out.writeUTF(state.name());
              out.writeLong(timeMs);
              topic.write(out);
            });
    return store
        .putIfAbsent(key(number), Frame.write(body.length, out -> out.put(body)))
        .thenCompose(_ -> read(store, key(number)));
  }

  /** Deletes the topic's deletion objects, with the current (highest) number last. */
  CompletionStage<Void> forget(ShardStore store) {
    return Stages.each(
        store.shard(),
        LongStream.rangeClosed(1, number).boxed().toList(),
        1,
        it -> store.delete(key(it)));
  }

  private String key(long of) {
    return FOLDER + topic.id() + "/" + of;
  }
}
