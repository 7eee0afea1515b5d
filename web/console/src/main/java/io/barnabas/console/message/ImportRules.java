package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.config.topic.ValidationSettings;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.protocol.primitive.Varint;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import io.barnabas.schema.decode.Framed;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the messages that a topic would reject. A broker rejects a whole batch for one of them, so
 * an import must know before it sends any.
 */
final class ImportRules {
  private static final int BATCH_BYTES = 61;

  /** The attributes and deltas of a batch's first record. */
  private static final int RECORD_BYTES = 3;

  private final boolean keepsTimes;
  private final long retentionMs;
  private final long maxBeforeMs;
  private final long maxAfterMs;
  private final long maxBytes;
  private final boolean needsKey;
  private final boolean validatesKeys;
  private final boolean validatesValues;
  private final boolean isScheduleTopic;

  /**
   * @param configs the topic's
   * @param times {@code now}, {@code keep}, or empty to keep timestamps unless retention would
   *     delete the message
   */
  private ImportRules(Map<String, String> configs, String times) {
    keepsTimes = !times.equals("now");
    boolean isTimed = !has(configs, "message.timestamp.type", "LogAppendTime");
    boolean expires = isTimed && times.isEmpty() && has(configs, "cleanup.policy", "delete");
    retentionMs = expires ? limit(configs, "retention.ms") : Long.MAX_VALUE;
    maxBeforeMs = isTimed ? limit(configs, "message.timestamp.before.max.ms") : Long.MAX_VALUE;
    maxAfterMs = isTimed ? limit(configs, "message.timestamp.after.max.ms") : Long.MAX_VALUE;
    maxBytes = limit(configs, "max.message.bytes");
    needsKey = has(configs, "cleanup.policy", "compact");
    validatesKeys = has(configs, ValidationSettings.KEYS, "true");
    validatesValues = has(configs, ValidationSettings.VALUES, "true");
    isScheduleTopic = !configs.getOrDefault(ScheduleSettings.TARGET, "").isEmpty();
  }

  static ImportRules of(Cluster cluster, String topic, String times) {
    if (!Set.of("", "now", "keep").contains(times)) {
      throw new BadRequestException("the parameter times must be now or keep, not '" + times + "'");
    }
    return new ImportRules(
        new ConfigAdmin(cluster)
            .describe(ConfigResource.topic(topic)).stream()
                .filter(it -> it.value() != null)
                .collect(
                    Collectors.toMap(ConfigEntry::name, it -> String.valueOf(it.value()).strip())),
        times);
  }

  ProducerRecord<ByteBuffer, ByteBuffer> recordOf(MessageLine message, String topic, long nowMs) {
    Long timeMs = message.time();
    if (!keepsTimes) {
      return message.withoutTime().to(topic, nowMs);
    }
    if (timeMs != null && timeMs >= 0) {
      checkTime(timeMs, nowMs);
    }
    return message.to(topic, nowMs);
  }

  private void checkTime(long timeMs, long nowMs) {
    if (nowMs - timeMs > retentionMs) {
      throw refusal(timeMs, nowMs, "the topic's retention would delete this record");
    }
    if (nowMs - timeMs > maxBeforeMs || timeMs - nowMs > maxAfterMs) {
      throw refusal(timeMs, nowMs, "the topic's timestamp limits would reject this record");
    }
  }

  private static BadRequestException refusal(long timeMs, long nowMs, String consequence) {
    String unit = timeMs < nowMs / 100 ? " (seconds instead of milliseconds?)" : "";
    return new BadRequestException(
        "its time is %s%s, so %s. Nothing was sent. Import with the present time (times=now)"
            .formatted(Instant.ofEpochMilli(timeMs), unit, consequence));
  }

  void check(ProducerRecord<ByteBuffer, ByteBuffer> record) {
    require(
        record.key() != null || !needsKey, "the topic is compacted, so every message needs a key");
    long bytes = batchBytes(record);
    if (bytes > maxBytes) {
      throw refusal(
          "the message takes %d bytes, and the topic's max.message.bytes is %d"
              .formatted(bytes, maxBytes));
    }
    require(
        !validatesKeys || hasSchemaId(record, record.key(), Framed.KEY_HEADER),
        "the topic validates schemas, and the key has no schema id");
    require(
        !validatesValues || hasSchemaId(record, record.value(), Framed.VALUE_HEADER),
        "the topic validates schemas, and the value has no schema id");
    if (isScheduleTopic) {
      require(
          !hasHeader(record, ScheduleHeaders.DONE),
          "this is a receipt (schedule-done), so the file also has delivered messages, which would be delivered again. Export only the pending messages, on the topic's Scheduled tab");
      require(
          Stream.of(ScheduleHeaders.DELAY, ScheduleHeaders.AT, ScheduleHeaders.CANCEL)
              .anyMatch(it -> hasHeader(record, it)),
          "the topic is a schedule topic, so every message needs the header schedule-delay, schedule-at or schedule-cancel");
    }
  }

  private static boolean hasSchemaId(
      ProducerRecord<?, ?> record, @Nullable ByteBuffer payload, String header) {
    return payload == null || Framed.of(payload, null).isPresent() || hasHeader(record, header);
  }

  private static boolean hasHeader(ProducerRecord<?, ?> record, String name) {
    return record.headers().stream().anyMatch(it -> it.key().equals(name));
  }

  /** The size of a batch with only this record. */
  static long batchBytes(ProducerRecord<ByteBuffer, ByteBuffer> record) {
    int body =
        RECORD_BYTES
            + sizeOf(record.key())
            + sizeOf(record.value())
            + Varint.sizeOfSigned(record.headers().size());
    for (RecordHeader header : record.headers()) {
      body += sizeOf(UTF_8.encode(header.key())) + sizeOf(header.value());
    }
    return (long) BATCH_BYTES + Varint.sizeOfSigned(body) + body;
  }

  private static int sizeOf(@Nullable ByteBuffer bytes) {
    return bytes == null ? 1 : Varint.sizeOfSigned(bytes.remaining()) + bytes.remaining();
  }

  private static boolean has(Map<String, String> configs, String config, String value) {
    return configs
        .getOrDefault(config, "")
        .toLowerCase(Locale.ROOT)
        .contains(value.toLowerCase(Locale.ROOT));
  }

  private static long limit(Map<String, String> configs, String name) {
    long limit = Long.parseLong(configs.getOrDefault(name, "-1"));
    return limit < 0 ? Long.MAX_VALUE : limit;
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw refusal(otherwise);
    }
  }

  private static BadRequestException refusal(String cause) {
    return new BadRequestException("nothing was sent: " + cause);
  }
}
