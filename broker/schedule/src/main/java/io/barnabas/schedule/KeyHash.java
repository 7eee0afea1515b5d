package io.barnabas.schedule;

import io.barnabas.client.produce.Murmur2;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The default partitioners of common clients. Their bits are on the wire, see {@link KeyPlacement}.
 */
enum KeyHash {
  /** Java, KafkaJS, kafka-python and franz-go. */
  MURMUR2(1),
  /** librdkafka. */
  CRC32(2),
  /** Sarama. */
  FNV1A(4);

  static final List<KeyHash> ALL = List.of(values());

  final int bit;

  KeyHash(int bit) {
    this.bit = bit;
  }

  int partitionOf(ByteBuffer key, int partitions) {
    byte[] bytes = new byte[key.remaining()];
    key.get(key.position(), bytes);
    return switch (this) {
      case MURMUR2 -> Murmur2.partition(bytes, partitions);
      case CRC32 -> {
        var crc = new java.util.zip.CRC32();
        crc.update(bytes);
        yield (int) (crc.getValue() % partitions);
      }
      case FNV1A -> {
        int hash = 0x811c9dc5;
        for (byte next : bytes) {
          hash = (hash ^ (next & 0xff)) * 0x01000193;
        }
        yield Math.abs(hash % partitions);
      }
    };
  }
}
