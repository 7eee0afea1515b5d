package io.barnabas.schedule;

import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.log.TopicPartition;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.RecordScanner;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;

/**
 * Finds out whether the target would take a record, as it is configured now. Confined to one batch.
 */
final class TargetCheck {
  /** Several codecs add this much to a small input that does not compress. */
  private static final int FRAME_BYTES = 100;

  /** A record with fewer header bytes can't have too many headers. */
  private static final int FEW_HEADER_BYTES = 20_000;

  private final Target target;
  private final TopicPartition source;
  private final CompressionType sentCodec;
  private final CompressionType storedCodec;

  TargetCheck(Target target, TopicPartition source, CompressionType codec) {
    this.target = target;
    this.source = source;
    sentCodec = codec;
    storedCodec =
        Objects.requireNonNullElse(
            TopicTerms.compressionType(target.config().compressionType()), codec);
  }

  /** Throws an {@link IllegalArgumentException} with the remedy. */
  void check(RecordScanner record, long recordBytes) {
    if (target.config().isCompacted() && record.keyBytes() < 0) {
      throw new IllegalArgumentException(
          "it needs a key, because the target " + target.name() + " is compacted");
    }
    long maxBytes =
        DeliveredHeaders.maxRecordBytes(record, recordBytes, source.topic())
            + RecordBatch.HEADER_BYTES;
    if (maxBytes + maxBytes / 100 + FRAME_BYTES
            > Math.min(target.maxBatchBytes(), target.config().maxDecompressedMessageBytes())
        || recordBytes - record.keyBytes() - record.valueBytes() > FEW_HEADER_BYTES) {
      checkSize(record);
    }
  }

  /** Builds the batch in which the record would be delivered alone. */
  private void checkSize(RecordScanner record) {
    List<RecordHeader> stored =
        DeliveredHeaders.stored(record)
            .orElseThrow(() -> new IllegalArgumentException(DeliveredHeaders.TOO_MANY));
    for (CompressionType codec : EnumSet.of(sentCodec, storedCodec)) {
      RecordBatchBuilder batch =
          new RecordBatchBuilder(codec, codec.defaultLevel())
              .add(
                  0,
                  record.keyCopy(),
                  record.valueCopy(),
                  DeliveredHeaders.of(stored, source + "@" + Long.MAX_VALUE));
      if (sentCodec != CompressionType.NONE) {
        require(
            batch.uncompressedBytes(),
            target.config().maxDecompressedMessageBytes(),
            "max.decompressed.message.bytes");
      }
      require(batch.build().remaining(), target.maxBatchBytes(), "max.message.bytes");
    }
  }

  private void require(int bytes, int limit, String config) {
    if (bytes > limit) {
      throw new IllegalArgumentException(
          "it is too large: it would take %d bytes in the target %s, which allows %d. Raise that topic's %s"
              .formatted(bytes, target.name(), limit, config));
    }
  }
}
