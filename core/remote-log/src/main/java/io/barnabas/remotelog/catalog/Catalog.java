package io.barnabas.remotelog.catalog;

import io.barnabas.log.LeaderEpochs;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The index of a partition's data in the bucket. Catalogs are numbered and immutable, and the
 * highest number is current.
 *
 * @param endOffset exclusive; all records below it are committed and in no open transaction
 * @param expiredNumber objects with this number or a lower one are no longer needed
 * @param extents in offset order; the first may begin below the start offset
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

  /** Who wrote a catalog, and when. A higher generation or leader epoch fences earlier writers. */
  public record Author(Attempt attempt, long generation, int leaderEpoch, long timeMs) {
    public boolean isAfter(long otherGeneration, int otherEpoch) {
      return generation > otherGeneration
          || (generation == otherGeneration && leaderEpoch > otherEpoch);
    }
  }

  /** When the upload of a compacted log began, and the log's cleaned offset at that time. */
  public record Copy(long beganMs, long cleanedOffset) {
    public static final Copy UNKNOWN = new Copy(0, 0);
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
   * The part of a catalog that stays on the heap. Its size does not depend on the segment count.
   *
   * @param head the catalog with only its first extent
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

  public Catalog as(Copy begun) {
    return new Catalog(author, startOffset, endOffset, expiredNumber, epochs, extents, begun);
  }

  public Catalog with(List<Extent> changed) {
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

  /** Drops the extents that lie entirely below a new start offset. */
  public Catalog startingAt(long offset) {
    List<Extent> kept = extents.stream().filter(it -> it.endOffset() > offset).toList();
    if (kept.isEmpty()) {
      return emptyAt(offset, extents.isEmpty() ? expiredNumber : number());
    }
    // A page is written after its segments, so its number cannot be used to expire objects.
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

  /** Truncates the catalog. The offset must not lie inside a page. */
  public Catalog truncatedTo(long offset) {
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

  /** This catalog's leader epochs that start below the offset, followed by {@code later}. */
  public LeaderEpochs epochsBelow(long offset, LeaderEpochs later) {
    LeaderEpochs all = new LeaderEpochs();
    Stream.concat(epochs.stream().filter(it -> it.startOffset() < offset), later.entries().stream())
        .forEach(it -> all.assign(it.epoch(), it.startOffset()));
    return all;
  }

  /** The offset up to which this catalog matches a log, judged by leader epochs (KIP-101). */
  public long commonEnd(LeaderEpochs ofLog, long logEndOffset) {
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

  /** The end offset of the latest leader epoch in both the catalog and the log; 0 if none. */
  public long endOfSharedEpoch(LeaderEpochs ofLog, long logEndOffset) {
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
            out.putLong(copy.beganMs()).putLong(copy.cleanedOffset());
          }
        });
  }

  /** Decodes one frame, and leaves any following bytes in the buffer. */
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
