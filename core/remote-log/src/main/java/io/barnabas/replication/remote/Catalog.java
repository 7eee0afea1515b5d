package io.barnabas.replication.remote;

import io.barnabas.log.LeaderEpochs;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What the bucket holds of a partition. Catalogs are numbered and immutable; the highest counts.
 *
 * @param endOffset exclusive; all below it is committed and in no open transaction
 * @param expiredNumber no object of this number or a lower one is needed any more
 * @param extents ascending. The first may begin below the start offset
 */
public record Catalog(
    Author author,
    long startOffset,
    long endOffset,
    long expiredNumber,
    List<LeaderEpochs.Entry> epochs,
    List<Extent> extents,
    Copy copy) {
  public static final Catalog EMPTY =
      new Catalog(new Author(new Attempt(0, 0), 0, -1, 0), 0, 0, 0, List.of(), List.of());

  /** Who wrote it, and when. A writer stops at a higher generation or leader epoch. */
  public record Author(Attempt attempt, long generation, int leaderEpoch, long timeMs) {
    public boolean isAfter(long otherGeneration, int otherEpoch) {
      return generation > otherGeneration
          || (generation == otherGeneration && leaderEpoch > otherEpoch);
    }
  }

  /** When the first segment was read from a compacted log, and how far that was cleaned then. */
  public record Copy(long beganMs, long cleanedOffset) {
    static final Copy UNKNOWN = new Copy(0, 0);
  }

  public Catalog(
      Author author,
      long startOffset,
      long endOffset,
      long expiredNumber,
      List<LeaderEpochs.Entry> epochs,
      List<Extent> extents) {
    this(author, startOffset, endOffset, expiredNumber, epochs, extents, Copy.UNKNOWN);
  }

  /**
   * What stays on the heap, whatever the number of segments.
   *
   * @param head the catalog with its first extent only
   */
  public record Summary(Catalog head, long sizeBytes, long segments, long maxTimestampMs) {}

  public long number() {
    return author.attempt().number();
  }

  public Summary summary() {
    return new Summary(
        with(extents.stream().limit(1).toList()),
        Extent.sizeOf(extents),
        extents.stream().mapToLong(it -> it.isPage() ? Extent.PAGE_SEGMENTS : 1).sum(),
        Extent.maxTimestampOf(extents));
  }

  public Catalog by(Author next) {
    return new Catalog(next, startOffset, endOffset, expiredNumber, epochs, extents, copy);
  }

  Catalog as(Copy begun) {
    return new Catalog(author, startOffset, endOffset, expiredNumber, epochs, extents, begun);
  }

  Catalog with(List<Extent> changed) {
    return new Catalog(
        author, startOffset, endOffset, expiredNumber, epochs, List.copyOf(changed), copy);
  }

  /** Adds segments at the end, with their leader epochs. */
  public Catalog append(List<Extent> segments, LeaderEpochs ofLog) {
    long end = segments.getLast().endOffset();
    LeaderEpochs all = epochsBelow(endOffset, ofLog);
    all.truncateFromEnd(end);
    return new Catalog(
        author,
        startOffset,
        end,
        expiredNumber,
        all.entries(),
        Stream.concat(extents.stream(), segments.stream()).toList(),
        copy);
  }

  /** Drops what lies wholly below a new start offset. */
  public Catalog startingAt(long offset) {
    List<Extent> kept = extents.stream().filter(it -> it.endOffset() > offset).toList();
    if (kept.isEmpty()) {
      return emptyAt(offset, extents.isEmpty() ? expiredNumber : number());
    }
    // A page is younger than its segments, so its number says nothing of theirs.
    boolean expires = kept.size() < extents.size() && !kept.getFirst().isPage();
    LeaderEpochs left = epochsBelow(endOffset, new LeaderEpochs());
    left.truncateFromStart(offset);
    return new Catalog(
        author,
        offset,
        endOffset,
        expires ? kept.getFirst().attempt().number() - 1 : expiredNumber,
        left.entries(),
        kept,
        copy);
  }

  public Catalog emptyAt(long offset, long expired) {
    return new Catalog(author, offset, offset, expired, List.of(), List.of());
  }

  /** No page may reach across the offset. */
  Catalog truncatedTo(long offset) {
    return new Catalog(
        author,
        startOffset,
        offset,
        expiredNumber,
        epochsBelow(offset, new LeaderEpochs()).entries(),
        extents.stream()
            .filter(it -> it.baseOffset() < offset)
            .map(it -> it.truncatedTo(offset))
            .toList(),
        copy);
  }

  /** Its leader epochs that begin below an offset, continued by later ones. */
  public LeaderEpochs epochsBelow(long offset, LeaderEpochs later) {
    LeaderEpochs all = new LeaderEpochs();
    Stream.concat(epochs.stream().filter(it -> it.startOffset() < offset), later.entries().stream())
        .forEach(it -> all.assign(it.epoch(), it.startOffset()));
    return all;
  }

  /** Up to where it has the same records as a log, judged by leader epochs (KIP-101). */
  long commonEnd(LeaderEpochs ofLog, long logEndOffset) {
    LeaderEpochs own = epochsBelow(endOffset, new LeaderEpochs());
    long end = Math.min(endOffset, logEndOffset);
    for (LeaderEpochs.Entry change :
        Stream.concat(epochs.stream(), ofLog.entries().stream()).toList()) {
      long offset = change.startOffset();
      OptionalInt there = ofLog.epochAt(offset);
      if (offset < end
          && there.isPresent()
          && (there.getAsInt() > author.leaderEpoch()
              || own.epochAt(offset).orElse(there.getAsInt()) != there.getAsInt())) {
        end = offset;
      }
    }
    return end;
  }

  /** Where the latest leader epoch ends that both have; 0 if there is none. */
  long endOfSharedEpoch(LeaderEpochs ofLog, long logEndOffset) {
    long end = Math.min(endOffset, logEndOffset);
    for (LeaderEpochs.Entry own : epochs.reversed()) {
      if (ofLog.entries().stream().anyMatch(it -> it.epoch() == own.epoch())) {
        return Math.min(end, ofLog.endOffsetFor(own.epoch(), logEndOffset).endOffset());
      }
      end = Math.min(end, own.startOffset());
    }
    return 0;
  }

  public ByteBuffer encode() {
    return Frame.write(
        84 + 12 * epochs.size() + Extent.BYTES * extents.size(),
        out -> {
          out.putLong(number()).putLong(author.attempt().id());
          out.putLong(author.generation()).putInt(author.leaderEpoch()).putLong(author.timeMs());
          out.putLong(startOffset).putLong(endOffset).putLong(expiredNumber);
          Frame.putList(out, epochs, it -> out.putInt(it.epoch()).putLong(it.startOffset()));
          Extent.write(out, extents);
          if (!copy.equals(Copy.UNKNOWN)) {
            out.putLong(copy.beganMs()).putLong(copy.cleanedOffset()); // 0.3.0 passes over it
          }
        });
  }

  /** Reads one frame, and leaves what follows it. */
  public static Catalog decode(String name, ByteBuffer bytes) {
    ByteBuffer in = Frame.read(name, bytes);
    return new Catalog(
        new Author(
            new Attempt(in.getLong(), in.getLong()), in.getLong(), in.getInt(), in.getLong()),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        Frame.getList(in, () -> new LeaderEpochs.Entry(in.getInt(), in.getLong())),
        Extent.read(in),
        in.hasRemaining() ? new Copy(in.getLong(), in.getLong()) : Copy.UNKNOWN);
  }
}
