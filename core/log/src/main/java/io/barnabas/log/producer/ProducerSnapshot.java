package io.barnabas.log.producer;

import io.barnabas.environment.VolumeFile;
import io.barnabas.log.MalformedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The file of a log's producers as of an offset, in Kafka's format (schema {@code
 * ProducerSnapshot}, version 1).
 *
 * <p>Kafka writes one entry for each producer, with its last batch. Here each remembered batch has
 * one, the last one last, which is the one that Kafka keeps when it reads. Else a producer that
 * repeats an earlier batch after a restart is refused, and writes it twice under a new epoch.
 */
public final class ProducerSnapshot {
  private static final short VERSION = 1;
  private static final int CRC_POSITION = 2;
  private static final int ENTRIES_POSITION = 6;
  private static final int HEADER_BYTES = 10;
  private static final int ENTRY_BYTES = 46;
  private static final int PIECE_ENTRIES = 1024;
  private static final ProducerBatch NO_BATCH = new ProducerBatch(-1, -1, 0, -1);

  private ProducerSnapshot() {}

  public static ByteBuffer encode(ProducerStates states) {
    ProducerTable producers = states.frozen();
    int entries = entries(producers);
    ByteBuffer bytes =
        ByteBuffer.allocate(HEADER_BYTES + entries * ENTRY_BYTES).put(header(entries));
    producers.forEach(producer -> write(bytes, producer));
    CRC32C crc = new CRC32C();
    crc.update(bytes.flip().duplicate().position(ENTRIES_POSITION));
    return bytes.putInt(CRC_POSITION, (int) crc.getValue());
  }

  /** As {@link #encode}, piece by piece into an empty file. Blocking. */
  public static void writeTo(VolumeFile file, ProducerTable producers) throws IOException {
    int entries = entries(producers);
    ByteBuffer header = header(entries);
    CRC32C crc = new CRC32C();
    crc.update(header.duplicate().position(ENTRIES_POSITION));
    ByteBuffer piece = ByteBuffer.allocate(Math.min(entries, PIECE_ENTRIES) * ENTRY_BYTES);
    long position = HEADER_BYTES;
    for (ProducerState producer : producers) {
      if (piece.remaining() < entries(producer) * ENTRY_BYTES) {
        position += drain(piece, crc, file, position);
      }
      write(piece, producer);
    }
    drain(piece, crc, file, position);
    file.write(0, header.putInt(CRC_POSITION, (int) crc.getValue()));
  }

  private static int drain(ByteBuffer piece, CRC32C crc, VolumeFile file, long position)
      throws IOException {
    int bytes = piece.position();
    crc.update(piece.slice(0, bytes));
    file.write(position, piece.flip());
    piece.clear();
    return bytes;
  }

  private static ByteBuffer header(int entries) {
    return ByteBuffer.allocate(HEADER_BYTES).putShort(VERSION).putInt(0).putInt(entries).flip();
  }

  private static int entries(ProducerTable producers) {
    return producers.stream().mapToInt(ProducerSnapshot::entries).sum();
  }

  private static int entries(ProducerState producer) {
    return Math.max(1, producer.batches().size());
  }

  private static void write(ByteBuffer bytes, ProducerState producer) {
    if (producer.batches().isEmpty()) {
      write(bytes, producer, NO_BATCH);
    }
    producer.batches().forEach(batch -> write(bytes, producer, batch));
  }

  private static void write(ByteBuffer bytes, ProducerState state, ProducerBatch batch) {
    bytes.putLong(state.producerId()).putShort(state.epoch()).putInt(batch.lastSequence());
    bytes.putLong(batch.lastOffset()).putInt(batch.offsetDelta());
    bytes.putLong(state.lastTimestampMs());
    bytes.putInt(state.coordinatorEpoch());
    bytes.putLong(state.transactionStart());
  }

  public static ProducerStates decode(Path file, ByteBuffer bytes) throws MalformedFileException {
    checkHeader(file, bytes, bytes.limit());
    CRC32C crc = new CRC32C();
    crc.update(bytes.position(ENTRIES_POSITION));
    checkCrc(file, bytes, crc);
    ProducerStates states = new ProducerStates();
    restore(bytes.position(HEADER_BYTES), states);
    return states;
  }

  /** As {@link #decode}, piece by piece. Blocking. */
  public static ProducerStates readFrom(VolumeFile file) throws IOException {
    long sizeBytes = file.size();
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    file.read(header, 0);
    checkHeader(file.path(), header.flip(), sizeBytes);
    CRC32C crc = new CRC32C();
    crc.update(header.position(ENTRIES_POSITION));
    ProducerStates states = new ProducerStates();
    ByteBuffer piece = ByteBuffer.allocate((int) Math.min(sizeBytes, PIECE_ENTRIES * ENTRY_BYTES));
    for (long position = HEADER_BYTES; position < sizeBytes; position += piece.capacity()) {
      crc.update(piece.array(), 0, file.read(piece.clear(), position));
      restore(piece.flip(), states);
    }
    checkCrc(file.path(), header, crc);
    return states;
  }

  private static void restore(ByteBuffer entries, ProducerStates states) {
    while (entries.remaining() >= ENTRY_BYTES) {
      states.restore(read(entries));
    }
  }

  private static void checkCrc(Path file, ByteBuffer header, CRC32C crc)
      throws MalformedFileException {
    if (header.getInt(CRC_POSITION) != (int) crc.getValue()) {
      throw new MalformedFileException(file, "the checksum is wrong");
    }
  }

  private static void checkHeader(Path file, ByteBuffer bytes, long sizeBytes)
      throws MalformedFileException {
    if (bytes.limit() < HEADER_BYTES) {
      throw new MalformedFileException(file, "the header is truncated");
    }
    if (bytes.getShort(0) != VERSION) {
      throw new MalformedFileException(file, "unknown version " + bytes.getShort(0));
    }

    long expectedBytes = HEADER_BYTES + (long) bytes.getInt(ENTRIES_POSITION) * ENTRY_BYTES;
    if (sizeBytes != expectedBytes) {
      throw new MalformedFileException(file, "the size does not fit the number of entries");
    }
  }

  private static ProducerState read(ByteBuffer bytes) {
    long producerId = bytes.getLong();
    short epoch = bytes.getShort();
    int lastSequence = bytes.getInt();
    long lastOffset = bytes.getLong();
    int offsetDelta = bytes.getInt();
    long timestampMs = bytes.getLong();
    int coordinatorEpoch = bytes.getInt();
    long transactionStart = bytes.getLong();
    ProducerState state = new ProducerState(producerId, epoch, timestampMs);
    state.restoreTransaction(coordinatorEpoch, transactionStart);
    if (lastOffset >= 0) { // else it has only ended transactions here
      state.add(epoch, new ProducerBatch(lastSequence, lastOffset, offsetDelta, timestampMs));
    }
    return state;
  }
}
