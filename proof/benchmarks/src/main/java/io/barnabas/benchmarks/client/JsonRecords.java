package io.barnabas.benchmarks.client;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Generates keyed JSON orders, by default of 1 KB. Each order carries its scheduled send time. */
public final class JsonRecords {
  static final int VALUE_BYTES = 1_000;
  private static final int KEYS = 1_000_000;
  private static final int ITEMS_PER_KB = 7;
  private static final String START = "{\"due\":\"";
  private static final int TIME_DIGITS = 16;
  private static final List<String> WORDS =
      List.of("garden", "kitchen", "office", "outdoor", "toys", "books", "audio", "tools");

  /** There are more values than fit in a batch, so that compression never sees a value twice. */
  private static final int VALUES = 4_096;

  private static final List<byte[]> USUAL_VALUES = values(new Sizes(VALUE_BYTES, VALUE_BYTES));

  private final List<byte[]> values;

  private final SplittableRandom chance = new SplittableRandom(1);
  private int index;

  /** The range over which the sizes of values are evenly spread. */
  public record Sizes(int minBytes, int maxBytes) {
    public int meanBytes() {
      return (minBytes + maxBytes) / 2;
    }
  }

  public JsonRecords() {
    values = USUAL_VALUES;
  }

  public JsonRecords(Sizes sizes) {
    values = values(sizes);
  }

  private static List<byte[]> values(Sizes sizes) {
    SplittableRandom size = new SplittableRandom(1);
    return IntStream.range(0, VALUES)
        .mapToObj(
            seed ->
                order(
                    new SplittableRandom(seed),
                    size.nextInt(sizes.minBytes(), sizes.maxBytes() + 1)))
        .toList();
  }

  public ProducerRecord<byte[], byte[]> next(String topic, long dueNanos) {
    index = (index + 1) % VALUES;
    byte[] value = values.get(index).clone();
    System.arraycopy(
        bytes(HexFormat.of().toHexDigits(dueNanos)), 0, value, START.length(), TIME_DIGITS);
    return new ProducerRecord<>(topic, bytes("customer-" + chance.nextInt(KEYS)), value);
  }

  static long dueNanos(byte[] value) {
    return HexFormat.fromHexDigitsToLong(
        new String(value, START.length(), TIME_DIGITS, StandardCharsets.US_ASCII));
  }

  private static byte[] order(SplittableRandom chance, int sizeBytes) {
    String items =
        Stream.generate(() -> item(chance))
            .limit(ITEMS_PER_KB * sizeBytes / VALUE_BYTES)
            .collect(Collectors.joining(","));
    StringBuilder json = new StringBuilder(START).repeat('0', TIME_DIGITS);
    json.append(
        "\",\"id\":\"%s\",\"items\":[%s],\"note\":\""
            .formatted(new UUID(chance.nextLong(), chance.nextLong()), items));
    while (json.length() < sizeBytes) {
      json.append(word(chance)).append(' ');
    }
    return bytes(json.substring(0, sizeBytes - 2) + "\"}");
  }

  private static String item(SplittableRandom chance) {
    return "{\"sku\":\"%08x\",\"category\":\"%s\",\"quantity\":%s,\"cents\":%s,\"currency\":\"EUR\",\"warehouse\":%s,\"gift\":%s}"
        .formatted(
            chance.nextInt(),
            word(chance),
            chance.nextInt(1, 10),
            chance.nextInt(100_000),
            chance.nextInt(100),
            chance.nextBoolean());
  }

  private static String word(SplittableRandom chance) {
    return WORDS.get(chance.nextInt(WORDS.size()));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
