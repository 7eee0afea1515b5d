package io.barnabas.cli;

import io.barnabas.protocol.ErrorCode;
import java.util.Locale;
import java.util.regex.Pattern;

/** Names errors as Kafka's tools do, by the exception of its client: scripts look for them. */
public final class ExceptionName {
  private static final Pattern WORD = Pattern.compile("([A-Z])([A-Z]*)_?");

  private ExceptionName() {}

  /** Such as org.apache.kafka.common.errors.KafkaStorageException for KAFKA_STORAGE_ERROR. */
  public static String of(ErrorCode error) {
    String words = error.name().replaceFirst("_(ERROR|FAILED|EXCEPTION)$", "");
    return "org.apache.kafka.common.errors."
        + WORD.matcher(words)
            .replaceAll(word -> word.group(1) + word.group(2).toLowerCase(Locale.ROOT))
        + "Exception";
  }
}
