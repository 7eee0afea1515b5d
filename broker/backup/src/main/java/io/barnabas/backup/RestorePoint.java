package io.barnabas.backup;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Fields;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.io.DataInput;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of the whole cluster at one consistent cut. The point's object is immutable, and is
 * written after all objects that it references.
 *
 * @param metadata identifies the point's {@link MetadataCopies.Copy}, in the same generation
 * @param gaps tells the operator which partitions are missing or date from an earlier cut, and why
 */
public record RestorePoint(
    Name name, Attempt metadata, Map<SavedLog.Key, SavedLog> logs, List<String> gaps) {
  public static final String FOLDER = "backup/points/";
  private static final int MAX_BYTES = 1 << 30;

  /**
   * The properties of a restore point that a bucket listing shows.
   *
   * @param isBreak whether the point lacks a partition of the previous point, or needs older
   *     objects than that point
   * @param storedMs the upload time by the store's clock; 0 unless the name comes from a listing
   */
  public record Name(
      long generation,
      long number,
      long timeMs,
      boolean isComplete,
      boolean isBreak,
      long storedMs) {
    private static final Pattern KEY =
        Pattern.compile(FOLDER + "(00\\d{18})-(00\\d{18})-(\\d{1,18})-(complete|partial)(-break)?");

    public static Optional<Name> of(String key, long storedMs) {
      return Optional.of(KEY.matcher(key))
          .filter(Matcher::matches)
          .map(
              it ->
                  new Name(
                      Long.parseLong(it.group(1)),
                      Long.parseLong(it.group(2)),
                      Long.parseLong(it.group(3)),
                      it.group(4).equals("complete"),
                      it.group(5) != null,
                      storedMs));
    }

    public String key() {
      return FOLDER
          + Attempt.digits(generation)
          + "-"
          + Attempt.digits(number)
          + "-"
          + timeMs
          + (isComplete ? "-complete" : "-partial")
          + (isBreak ? "-break" : "");
    }

    /**
     * Returns the id shown to operators. Its last part distinguishes points that two brokers wrote
     * with the same number.
     */
    public String id() {
      return generation + "-" + number + "-" + HexFormat.of().toHexDigits((short) key().hashCode());
    }

    /** Whether a text has the form of an {@link #id}. */
    public static boolean isId(String text) {
      return text.matches("\\d+-\\d+-[0-9a-f]{4}");
    }

    public Instant time() {
      return Instant.ofEpochMilli(timeMs);
    }

    public CompletionStage<RestorePoint> read(ShardStore store) {
      return store
          .get(key(), MAX_BYTES)
          .thenCompose(bytes -> lane(store).submit(_ -> decode(this, bytes)));
    }
  }

  MetadataCopies.Name metadataName() {
    return new MetadataCopies.Name(name.generation, metadata.number(), metadata.id());
  }

  Set<Attempt> packs() {
    return logs.values().stream()
        .flatMap(it -> it.tail().stream())
        .map(SavedLog.Piece::pack)
        .collect(Collectors.toSet());
  }

  /**
   * Whether this point has a later record than {@code other}, or a partition that {@code other}
   * lacks.
   */
  boolean hasMoreThan(RestorePoint other, Predicate<Uuid> isIgnoredTopic) {
    return logs.entrySet().stream()
        .filter(it -> !isIgnoredTopic.test(it.getKey().topicId()))
        .anyMatch(
            it ->
                it.getValue().endOffset()
                    > Optional.ofNullable(other.logs.get(it.getKey()))
                        .map(SavedLog::endOffset)
                        .orElse(-1L));
  }

  Set<Uuid> topicIds() {
    return logs.keySet().stream().map(SavedLog.Key::topicId).collect(Collectors.toSet());
  }

  /**
   * Returns this point, marked as a break if it lacks a partition of the previous point or needs
   * older objects.
   */
  RestorePoint after(@Nullable RestorePoint before) {
    boolean isBreak =
        before == null
            || !before
                .packs()
                .containsAll(packs().stream().filter(it -> it.number() < name.number).toList())
            || metadata.number() < before.metadata.number()
            || before.logs.entrySet().stream()
                .anyMatch(it -> goesBack(it.getValue().merged(), logs.get(it.getKey())));
    return new RestorePoint(
        new Name(name.generation, name.number, name.timeMs, name.isComplete, isBreak, 0),
        metadata,
        logs,
        gaps);
  }

  private static boolean goesBack(SavedLog.Merged before, @Nullable SavedLog now) {
    return now == null
        || now.merged().catalog().number() < before.catalog().number()
        || now.merged().expiredNumber() < before.expiredNumber();
  }

  CompletionStage<Void> write(ShardStore store) {
    return lane(store).submit(_ -> encode()).thenCompose(bytes -> writeOnce(store, bytes));
  }

  /**
   * Fails if another broker wrote a different point under this key. Two brokers that both wait for
   * a third can start their cuts in the same millisecond.
   */
  private CompletionStage<Void> writeOnce(ShardStore store, ByteBuffer bytes) {
    return store
        .putIfAbsent(name.key(), bytes.duplicate())
        .thenCompose(
            isNew ->
                isNew ? CompletableFuture.completedStage(bytes) : store.get(name.key(), MAX_BYTES))
        .thenAccept(
            stored -> {
              if (!stored.equals(bytes)) {
                throw ClusterRestore.refusal(
                    "another broker has just written the same restore point");
              }
            });
  }

  private static Lane lane(ShardStore store) {
    return store.shard().disk().lane(DiskUse.COMPUTE, FOLDER.hashCode());
  }

  ByteBuffer encode() {
    byte[] body =
        Fields.write(
            out -> {
              metadata.write(out);
              Fields.writeList(out, gaps, (gap, _) -> out.writeUTF(gap));
              Fields.writeList(
                  out,
                  logs.entrySet(),
                  (log, _) -> {
                    log.getKey().write(out);
                    log.getValue().write(out);
                  });
            });
    return Frame.write(body.length, out -> out.put(body));
  }

  public static RestorePoint decode(Name name, ByteBuffer bytes) {
    return Fields.read(
        Fields.bytesOf(Frame.read(name.key(), bytes)),
        in -> {
          Attempt metadata = Attempt.read(in);
          List<String> gaps = Fields.readList(in, DataInput::readUTF);
          Map<SavedLog.Key, SavedLog> logs = new LinkedHashMap<>();
          for (int left = in.readInt(); left > 0; left--) {
            logs.put(SavedLog.Key.read(in), SavedLog.read(in));
          }
          return new RestorePoint(name, metadata, logs, gaps);
        });
  }
}
