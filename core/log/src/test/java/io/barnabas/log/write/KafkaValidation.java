package io.barnabas.log.write;

import io.barnabas.log.LogConfig;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.PrimitiveRef;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogValidator;

/** Runs a produced batch through Apache Kafka's own broker validation and consumer decoding. */
final class KafkaValidation {
  /** Fixed, so that generated batches compress to the same bytes in every run. */
  static final long NOW_MS = 1_790_000_000_000L;

  private static final Time CLOCK =
      (Time)
          Proxy.newProxyInstance(
              Time.class.getClassLoader(), new Class<?>[] {Time.class}, (_, _, _) -> NOW_MS);

  private static final LogValidator.MetricsRecorder NO_METRICS =
      (LogValidator.MetricsRecorder)
          Proxy.newProxyInstance(
              LogValidator.class.getClassLoader(),
              new Class<?>[] {LogValidator.MetricsRecorder.class},
              (_, _, _) -> null);

  private static final ThreadLocal<BufferSupplier> BUFFERS =
      ThreadLocal.withInitial(BufferSupplier::create);

  private KafkaValidation() {}

  /** Returns the batch as Kafka's broker would store it, or throws the broker's exception. */
  static ByteBuffer store(ByteBuffer sent, LogConfig config) {
    return storeInPlace(ByteBuffer.allocate(sent.remaining()).put(sent.duplicate()).flip(), config);
  }

  static ByteBuffer storeInPlace(ByteBuffer sent, LogConfig config) {
    MemoryRecords records = MemoryRecords.readableRecords(sent);
    records.batches().forEach(batch -> batch.ensureValid());
    var source = records.firstBatch().compressionType();
    LogConfig.Messages messages = config.messages();
    String target =
        messages.compressionType() == null ? source.name : messages.compressionType().configName();
    return new LogValidator(
            records,
            new TopicPartition("topic", 0),
            CLOCK,
            source,
            Compression.of(target).build(),
            config.retention().compact(),
            (byte) 2,
            TimestampType.CREATE_TIME,
            messages.timestampBeforeMaxMs(),
            messages.timestampAfterMaxMs(),
            0,
            AppendOrigin.CLIENT,
            messages.maxDecompressedBytes())
        .validateMessagesAndAssignOffsets(PrimitiveRef.ofLong(0), NO_METRICS, BUFFERS.get())
        .validatedRecords()
        .buffer();
  }

  /** Returns the header's codec and maximum timestamp, then each record without its offset. */
  static List<Object> consume(ByteBuffer stored) {
    var batch = MemoryRecords.readableRecords(stored.duplicate()).firstBatch();
    batch.ensureValid();
    List<Object> read = new ArrayList<>(List.of(batch.compressionType(), batch.maxTimestamp()));
    try (var records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
      records.forEachRemaining(
          r -> read.add(Arrays.asList(r.timestamp(), r.key(), r.value(), List.of(r.headers()))));
    }
    return read;
  }

  static List<Long> offsets(ByteBuffer stored) {
    List<Long> offsets = new ArrayList<>();
    MemoryRecords.readableRecords(stored.duplicate())
        .records()
        .forEach(r -> offsets.add(r.offset()));
    return offsets;
  }
}
