package io.barnabas.cli.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.UsageException;
import io.barnabas.cli.dump.CoordinatorDecoder;
import io.barnabas.client.consume.ConsumerRecord;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.Set;

/** Prints records in the format of the Kafka formatter class that {@code --formatter} names. */
interface MessageFormatter {
  /**
   * Prints a record completely or not at all.
   *
   * @throws IllegalArgumentException if the record can't be decoded
   */
  void print(ConsumerRecord<ByteBuffer, ByteBuffer> record);

  /**
   * Returns the formatter for a class name from any Kafka release. Internal topics are always
   * printed in Kafka 4's format.
   *
   * @throws UsageException if the formatter is not built in
   */
  static MessageFormatter of(String className, FormatConfig config, PrintStream out) {
    return switch (className.replaceFirst("^(org\\.apache\\.)?kafka\\..*[.$]", "")) {
      case "DefaultMessageFormatter", "LoggingMessageFormatter" -> new RecordFormatter(config, out);
      case "NoOpMessageFormatter" -> _ -> {};
      case "OffsetsMessageFormatter" -> json(CoordinatorDecoder.GROUPS, Set.of(0, 1), out);
      case "GroupMetadataMessageFormatter" -> json(CoordinatorDecoder.GROUPS, Set.of(2), out);
      case "TransactionLogMessageFormatter" ->
          json(CoordinatorDecoder.TRANSACTIONS, Set.of(0), out);
      default -> throw ConsoleConsumerCommand.notBuiltIn(className);
    };
  }

  private static MessageFormatter json(
      CoordinatorDecoder decoder, Set<Integer> keyTypes, PrintStream out) {
    return record ->
        decoder
            .document(record.key(), record.value(), keyTypes)
            .ifPresent(json -> out.writeBytes((json + "\n").getBytes(UTF_8)));
  }
}
