package io.barnabas.log.producer;

import io.barnabas.log.MalformedFileException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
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
  private static final ProducerBatch NO_BATCH = new ProducerBatch(-1, -1, 0, -1);

  private ProducerSnapshot() {}

  public static ByteBuffer encode(ProducerStates states) {
    List<ProducerState> producers = states.inOrder();
    int entries = producers.stream().mapToInt(it -> Math.max(1, it.batches().size())).sum();
    ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + entries * ENTRY_BYTES);
    bytes.putShort(VERSION).putInt(0).putInt(entries);
    for (ProducerState producer : producers) {
      if (producer.batches().isEmpty()) {
        write(bytes, producer, NO_BATCH);
      }
      producer.batches().forEach(batch -> write(bytes, producer, batch));
    }
    bytes.flip();
    return bytes.putInt(CRC_POSITION, checksum(bytes));
  }

  private static void write(ByteBuffer bytes, ProducerState state, ProducerBatch batch) {
    bytes.putLong(state.producerId()).putShort(state.epoch()).putInt(batch.lastSequence());
    bytes.putLong(batch.lastOffset()).putInt(batch.offsetDelta());
    bytes.putLong(state.lastTimestampMs());
    bytes.putInt(state.coordinatorEpoch());
    bytes.putLong(state.transactionStart());
  }

  public static ProducerStates decode(Path file, ByteBuffer bytes) throws MalformedFileException {
    checkHeader(file, bytes);
    ProducerStates states = new ProducerStates();
    bytes.position(HEADER_BYTES);
    while (bytes.hasRemaining()) {
      states.restore(read(bytes));
    }
    return states;
  }

  private static void checkHeader(Path file, ByteBuffer bytes) throws MalformedFileException {
    if (bytes.limit() < HEADER_BYTES) {
      throw new MalformedFileException(file, "the header is cut off");
    }
    if (bytes.getShort(0) != VERSION) {
      throw new MalformedFileException(file, "unknown version " + bytes.getShort(0));
    }
    if (bytes.getInt(CRC_POSITION) != checksum(bytes)) {
      throw new MalformedFileException(file, "the checksum is wrong");
    }
    long expectedBytes = HEADER_BYTES + (long) bytes.getInt(ENTRIES_POSITION) * ENTRY_BYTES;
    if (bytes.limit() != expectedBytes) {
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

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(ENTRIES_POSITION, bytes.limit() - ENTRIES_POSITION));
    return (int) crc.getValue();
  }
}
