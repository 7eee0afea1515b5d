package io.barnabas.client.ledger;

import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A record's value: its sequence number in the partition, its due time, and filler that follows
 * from both.
 *
 * <p>Internal: for the trial and the endurance run.
 *
 * @param dueMs 0 unless the record is scheduled
 */
public record LedgerValue(long sequence, long dueMs) {
  /** Leaves room for some filler behind the numbers. */
  public static final int MIN_LENGTH = 40;

  private static final Pattern NUMBERS = Pattern.compile("(\\d{1,18})_(\\d{1,18})_");

  public String text(String topic, int partition, int length) {
    String numbers = sequence + "_" + dueMs + "_";
    byte[] filler = new byte[length / 2];
    new SplittableRandom(Objects.hash(topic, partition, sequence, dueMs)).nextBytes(filler);
    return (numbers + HexFormat.of().formatHex(filler)).substring(0, length);
  }

  /** Empty if the text is corrupt, or was not made for this partition. */
  public static Optional<LedgerValue> parse(String topic, int partition, int length, String text) {
    Matcher numbers = NUMBERS.matcher(text);
    return Optional.of(numbers)
        .filter(Matcher::lookingAt)
        .map(it -> new LedgerValue(Long.parseLong(it.group(1)), Long.parseLong(it.group(2))))
        .filter(it -> it.text(topic, partition, length).equals(text));
  }
}
