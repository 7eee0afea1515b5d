package io.barnabas.cli.consumer;

import io.barnabas.cli.Console;
import io.barnabas.cli.OrderlyEnd;
import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Reads and prints until a limit is reached or the process is told to stop; then says how many. */
final class RecordPrinting {
  private static final Duration PATIENCE = Duration.ofMillis(500);

  private final Consumer<ByteBuffer, ByteBuffer> source;
  private final MessageFormatter formatter;
  private final Console console;
  private final Limits limits;
  private long printed;

  /**
   * When to end.
   *
   * @param maxRecords after so many
   * @param idleMs when none has come for so long
   * @param skipUnprintable whether to go on after a record that can't be printed
   */
  record Limits(long maxRecords, long idleMs, boolean skipUnprintable) {}

  RecordPrinting(
      Consumer<ByteBuffer, ByteBuffer> source,
      MessageFormatter formatter,
      Console console,
      Limits limits) {
    this.source = source;
    this.formatter = formatter;
    this.console = console;
    this.limits = limits;
  }

  /**
   * Prints records until a limit is reached, or the end is asked for.
   *
   * @throws ClientException if they can't be read or printed
   */
  void run(OrderlyEnd end) {
    try {
      printUntilLimit(end);
    } catch (ClientException e) {
      // An interrupt has done its work: what is left to do may wait for a broker again.
      if (!Thread.interrupted() && !end.isAskedFor()) {
        throw e;
      }
    } finally {
      sayHowMany();
    }
  }

  private void printUntilLimit(OrderlyEnd end) {
    long lastRecordNanos = System.nanoTime();
    do {
      List<ConsumerRecord<ByteBuffer, ByteBuffer>> records = source.poll(PATIENCE);
      if (!records.isEmpty()) {
        printAll(records);
        lastRecordNanos = System.nanoTime();
      }
    } while (printed < limits.maxRecords
        && idleMs(lastRecordNanos) < limits.idleMs
        && !end.isAskedFor());
  }

  private static long idleMs(long sinceNanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
  }

  private void printAll(List<ConsumerRecord<ByteBuffer, ByteBuffer>> records) {
    Map<TopicPartition, Long> unprinted = new HashMap<>();
    for (ConsumerRecord<ByteBuffer, ByteBuffer> record : records) {
      if (printed < limits.maxRecords) {
        print(record);
      } else {
        unprinted.putIfAbsent(record.partition(), record.offset());
      }
    }
    // This flushes. Nobody knows which records a full disk or a closed pipe has taken.
    boolean hasFailed = console.out().checkError();
    if (hasFailed) {
      records.forEach(record -> unprinted.merge(record.partition(), record.offset(), Math::min));
    }
    unprinted.forEach(source::seek);
    if (hasFailed) {
      throw new ClientException("can't write to standard output");
    }
  }

  private void print(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    try {
      formatter.print(record);
      printed++;
    } catch (IllegalArgumentException e) {
      String where = record.partition() + " at offset " + record.offset();
      if (!limits.skipUnprintable) {
        throw new ClientException(
            "the record of " + where + " can't be printed: " + e.getMessage(), e);
      }
      console.err().println("left out the record of " + where + ": " + e.getMessage());
    }
  }

  private void sayHowMany() {
    console.out().flush();
    console.err().println("Processed a total of " + printed + " messages");
  }
}
