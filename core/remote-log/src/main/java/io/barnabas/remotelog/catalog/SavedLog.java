package io.barnabas.remotelog.catalog;

import io.barnabas.environment.ObjectStore;
import io.barnabas.log.LogIdentity;
import io.barnabas.protocol.primitive.Uuid;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A partition's entry in a restore point: a catalog, plus the batches after the catalog's end.
 *
 * @param timeMs when the end offset was captured; older than the restore point if the partition
 *     could not be saved since
 * @param endOffset the high watermark at that time
 * @param tail the pieces in offset order; the first may overlap the catalog
 * @param committed the producers whose open transaction was decided as committed
 */
public record SavedLog(
    long timeMs,
    long startOffset,
    long endOffset,
    Merged merged,
    List<Piece> tail,
    List<Long> committed) {

  /** Identifies a partition. */
  public record Key(String topic, Uuid topicId, int partition) {
    public static Key of(LogIdentity log) {
      return new Key(log.topicPartition().topic(), log.topicId(), log.topicPartition().partition());
    }

    public RemotePartition in(ObjectStore store) {
      return new RemotePartition(store, RemotePartition.prefixOf(topic, topicId) + partition + "/");
    }

    public void write(DataOutput out) throws IOException {
      out.writeUTF(topic);
      out.writeLong(topicId.mostSignificantBits());
      out.writeLong(topicId.leastSignificantBits());
      out.writeInt(partition);
    }

    public static Key read(DataInput in) throws IOException {
      return new Key(in.readUTF().intern(), new Uuid(in.readLong(), in.readLong()), in.readInt());
    }

    @Override
    public String toString() {
      return topic + "-" + partition;
    }
  }

  /**
   * A reference to a catalog.
   *
   * @param endOffset 0 if the catalog has no segments
   */
  public record Merged(Attempt catalog, long endOffset, long expiredNumber) {
    public static Merged of(Catalog catalog) {
      long end = catalog.extents().isEmpty() ? 0 : catalog.endOffset();
      return new Merged(catalog.author().attempt(), end, catalog.expiredNumber());
    }
  }

  /** A run of whole batches within a pack, an object that many partitions share. */
  public record Piece(Attempt pack, int position, int sizeBytes, int crc, long endOffset) {
    public CompletionStage<ByteBuffer> load(ObjectStore store) {
      String key = Packs.keyOf(pack);
      return store
          .getRange(key, position, sizeBytes)
          .thenApply(
              bytes -> {
                if (Frame.crc(bytes) != crc) {
                  throw Frame.corrupt(key);
                }
                return bytes.slice();
              });
    }

    private void write(DataOutput out) throws IOException {
      pack.write(out);
      out.writeInt(position);
      out.writeInt(sizeBytes);
      out.writeInt(crc);
      out.writeLong(endOffset);
    }

    private static Piece read(DataInput in) throws IOException {
      return new Piece(Attempt.read(in), in.readInt(), in.readInt(), in.readInt(), in.readLong());
    }
  }

  /** Adds the time and the committed producers, known only once all brokers have reported. */
  public SavedLog at(long cutMs, List<Long> producers) {
    return new SavedLog(cutMs, startOffset, endOffset, merged, tail, producers);
  }

  public SavedLog endingAt(long offset) {
    var kept = new Merged(merged.catalog, Math.min(merged.endOffset, offset), merged.expiredNumber);
    return new SavedLog(timeMs, startOffset, offset, kept, tail, committed);
  }

  public void write(DataOutput out) throws IOException {
    out.writeLong(timeMs);
    out.writeLong(startOffset);
    out.writeLong(endOffset);
    merged.catalog.write(out);
    out.writeLong(merged.endOffset);
    out.writeLong(merged.expiredNumber);
    Fields.writeList(out, tail, Piece::write);
    Fields.writeList(out, committed, (id, _) -> out.writeLong(id));
  }

  public static SavedLog read(DataInput in) throws IOException {
    return new SavedLog(
        in.readLong(),
        in.readLong(),
        in.readLong(),
        new Merged(Attempt.read(in), in.readLong(), in.readLong()),
        Fields.readList(in, Piece::read),
        Fields.readList(in, DataInput::readLong));
  }
}
