package io.barnabas.config;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** The delivery settings of one share group. Stored overrides that are invalid here are ignored. */
public final class ShareGroupConfig {
  static final String RESET = "share.auto.offset.reset";
  private static final String BY_DURATION = "by_duration:";
  static final String BACKOFF = "share.retry.backoff.ms";
  static final String DELIVERY_LIMIT = "share.delivery.count.limit";
  static final String COPY = "errors.deadletterqueue.copy.record.enable";
  private static final String MAX_BACKOFF = "share.retry.backoff.max.ms";
  private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

  private final GroupValues bounded;
  private final ConfigValues own;
  private final boolean keepsFailed;

  ShareGroupConfig(ConfigValues broker, Map<String, String> overrides, boolean keepsFailed) {
    this.keepsFailed = keepsFailed;
    this.bounded = new GroupValues(broker, overrides);
    this.own = ConfigValues.parse(ConfigTable.GROUP, ConfigTable.GROUP.usable(overrides)::get);
  }

  public int lockDurationMs() {
    return bounded.intOf("share.record.lock.duration.ms");
  }

  public int deliveryLimit() {
    return bounded.intOf(DELIVERY_LIMIT);
  }

  /** Whether records are retried beyond the delivery limit, because no topic would keep them. */
  public boolean retriesForever() {
    return keepsFailed && deadLetterTopic().isEmpty();
  }

  public int maxLocks() {
    return bounded.intOf("share.partition.max.record.locks");
  }

  public boolean isReadCommitted() {
    return own.stringOf("share.isolation.level").equals("read_committed");
  }

  public boolean allowsRenewal() {
    return own.booleanOf("share.renew.acknowledge.enable");
  }

  public boolean startsAtEarliest() {
    return own.stringOf(RESET).equals("earliest");
  }

  /** Returns the duration of a {@code by_duration} offset reset, or empty for other strategies. */
  public OptionalLong startsBeforeMs() {
    String text = own.stringOf(RESET);
    if (!text.startsWith(BY_DURATION)) {
      return OptionalLong.empty();
    }
    try {
      Duration duration = Duration.parse(text.substring(BY_DURATION.length()));
      return duration.isNegative()
          ? OptionalLong.empty()
          : OptionalLong.of(TimeUnit.MILLISECONDS.convert(duration));
    } catch (DateTimeParseException e) {
      return OptionalLong.empty();
    }
  }

  public long backoffMs() {
    return own.longOf(BACKOFF);
  }

  /** Returns at least {@link #backoffMs}. */
  public long maxBackoffMs() {
    return Math.max(backoffMs(), own.longOf(MAX_BACKOFF));
  }

  public long delayMs() {
    return own.longOf("share.delivery.delay.ms");
  }

  public boolean isOrderedByKey() {
    return own.stringOf("share.delivery.order").equals("key");
  }

  public boolean bypassesHeadOfLine() {
    return own.booleanOf("share.head.of.line.bypass.enable");
  }

  /** Returns an empty string if the group has no dead-letter topic. */
  public String deadLetterTopic() {
    return own.stringOf(DEAD_LETTER_TOPIC).strip();
  }

  public boolean copiesDeadLetters() {
    return own.booleanOf(COPY);
  }

  /** Checks the rules that {@link ConfigTable} can't express. */
  void check() {
    String reset = own.stringOf(RESET);
    if (!reset.equals("latest") && !startsAtEarliest() && startsBeforeMs().isEmpty()) {
      throw new InvalidConfigException(
          "%s is %s, but must be earliest, latest or like by_duration:PT1H"
              .formatted(RESET, reset));
    }
    if (deadLetterTopic().startsWith("__")) {
      throw new InvalidConfigException(DEAD_LETTER_TOPIC + " must not start with __");
    }
  }
}
