package io.barnabas.cli.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientException;
import io.barnabas.client.ledger.LedgerValue;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserTextException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The sequence numbers that each partition has acknowledged, and their file. Thread-safe. */
final class TrialLedger {
  /** One bit each, and two more during a check. */
  static final int MAX_RECORDS = 500_000_000;

  static final int MAX_PARTITIONS = 10_000;

  private static final Pattern RANGE = Pattern.compile("(\\d{1,9})(?:-(\\d{1,9}))?");

  final String topic;
  final int recordBytes;
  private final List<BitSet> acknowledged;

  TrialLedger(String topic, int partitions, int recordBytes) {
    this.topic = topic;
    this.recordBytes = recordBytes;
    acknowledged = Stream.generate(BitSet::new).limit(partitions).toList();
  }

  int partitions() {
    return acknowledged.size();
  }

  synchronized void acknowledge(int partition, int sequence) {
    acknowledged.get(partition).set(sequence);
  }

  synchronized BitSet acknowledgedBy(int partition) {
    return (BitSet) acknowledged.get(partition).clone();
  }

  synchronized long count() {
    return acknowledged.stream().mapToLong(BitSet::cardinality).sum();
  }

  /** As {@code 0-99,101}. */
  static String rangesOf(BitSet numbers) {
    StringJoiner ranges = new StringJoiner(",");
    for (int first = numbers.nextSetBit(0); first >= 0; ) {
      int end = numbers.nextClearBit(first);
      ranges.add(end == first + 1 ? "" + first : first + "-" + (end - 1));
      first = numbers.nextSetBit(end);
    }
    return ranges.toString();
  }

  private synchronized String text() {
    StringBuilder text =
        new StringBuilder("# The acknowledged records of a run of barnabas trial, by partition.\n");
    text.append(
        "topic=%s\nrecord.size=%d\npartitions=%d\n".formatted(topic, recordBytes, partitions()));
    for (int partition = 0; partition < partitions(); partition++) {
      text.append(partition).append('=').append(rangesOf(acknowledged.get(partition))).append('\n');
    }
    return text.append("acknowledged=").append(count()).append('\n').toString();
  }

  /** Replaces the file durably, so that it also outlives a power cut of this machine. */
  void save(Path file) throws IOException {
    new NioVolume().replace(file.toAbsolutePath(), UTF_8.encode(text()));
  }

  /**
   * @throws ClientException unless the file is a whole ledger
   */
  static TrialLedger load(Path file) {
    try {
      Map<String, String> lines = UserProperties.read(file);
      var ledger =
          new TrialLedger(
              line(lines, "topic"),
              number(lines, "partitions", 1, MAX_PARTITIONS),
              number(lines, "record.size", LedgerValue.MIN_LENGTH, Integer.MAX_VALUE));
      for (int partition = 0; partition < ledger.partitions(); partition++) {
        BitSet numbers = ledger.acknowledged.get(partition);
        RANGE
            .matcher(line(lines, "" + partition))
            .results()
            .forEach(
                it ->
                    numbers.set(
                        Integer.parseInt(it.group(1)),
                        Integer.parseInt(it.group(it.group(2) == null ? 1 : 2)) + 1));
      }
      if (ledger.count() != number(lines, "acknowledged", 0, MAX_RECORDS)) {
        throw new IllegalArgumentException("its ranges do not add up to its total");
      }
      return ledger;
    } catch (UserTextException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new ClientException(
          "%s is not a whole ledger of barnabas trial: %s".formatted(file, e.getMessage()), e);
    }
  }

  private static String line(Map<String, String> lines, String name) {
    return Optional.ofNullable(lines.get(name))
        .map(String::strip)
        .orElseThrow(() -> new IllegalArgumentException("the line " + name + "= is missing"));
  }

  private static int number(Map<String, String> lines, String name, int least, int most) {
    int number = Integer.parseInt(line(lines, name));
    if (number < least || number > most) {
      throw new IllegalArgumentException(name + " is out of range");
    }
    return number;
  }
}
