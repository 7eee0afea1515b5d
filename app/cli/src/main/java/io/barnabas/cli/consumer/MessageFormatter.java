package io.barnabas.cli.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.UsageException;
import io.barnabas.cli.dump.CoordinatorDecoder;
import io.barnabas.client.consume.ConsumerRecord;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.Set;

/** Prints records as the class of Kafka's that {@code --formatter} names. */
interface MessageFormatter {
  /**
   * Prints a record, all of it or nothing.
   *
   * @throws IllegalArgumentException if it can't be decoded
   */
  void print(ConsumerRecord<ByteBuffer, ByteBuffer> record);

  /**
   * The formatter of a class, under its name in any release of Kafka. The internal topics are
   * always printed as Kafka 4 prints them.
   *
   * @throws UsageException if it is not built in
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
