package io.barnabas.client;

import io.barnabas.client.consume.ConsumerRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says how {@link Barnabas#consume} deals with messages. Begin with one of the three orders, and
 * add what you need:
 *
 * <pre>{@code
 * Handling how = inKeyOrder().retries(5).deadLetter("orders.failed");
 * }</pre>
 *
 * @param order which messages wait for others
 * @param atOnce how many are dealt with at the same time, at most
 * @param retries how often a message that failed is tried again
 * @param pause before the first retry; each further one doubles it, up to a minute
 * @param deadLetter the topic for messages that failed for good, null to stop at the first one
 * @param deadline how long closing waits for messages that are being dealt with
 * @param once how messages are recognized that were done before, null if they are not
 */
public record Handling(
    Order order,
    int atOnce,
    int retries,
    Duration pause,
    @Nullable String deadLetter,
    Duration deadline,
    @Nullable Once once) {
  private static final int REMEMBERED_IDS = 100_000;

  /** People write "for ever" as more than nanoseconds can count. */
  private static final Duration FOREVER = Duration.ofDays(36_500);

  /**
   * Recognizes messages that were done before.
   *
   * @param idOf empty for a message that has no id; it is never left out
   * @param remembered so many of the group's latest ids are known
   */
  public record Once(
      Function<ConsumerRecord<ByteBuffer, ByteBuffer>, Optional<byte[]>> idOf, int remembered) {}

  /** Which messages wait for others. */
  public enum Order {
    /** Those with the same key, for the one before. */
    KEY,
    /** Those of the same partition. */
    PARTITION,
    /** None. */
    NONE
  }

  private static Handling in(Order order) {
    return new Handling(order, 100, 0, Duration.ofMillis(100), null, Duration.ofSeconds(30), null);
  }

  /** Many messages at a time; those with equal keys one after the other, as they were sent. */
  public static Handling inKeyOrder() {
    return in(Order.KEY);
  }

  /** Each partition's messages one after the other, as they were sent. */
  public static Handling inPartitionOrder() {
    return in(Order.PARTITION);
  }

  /** Many messages at a time, in any order. */
  public static Handling inAnyOrder() {
    return in(Order.NONE);
  }

  /** Deals with at most so many messages at the same time. */
  public Handling atOnce(int messages) {
    if (messages < 1) {
      throw new ClientException("atOnce(" + messages + "): at least one message has to be allowed");
    }
    return new Handling(order, messages, retries, pause, deadLetter, deadline, once);
  }

  /** Tries a message that failed so often again, with growing pauses. */
  public Handling retries(int times) {
    if (times < 0) {
      throw new ClientException("retries(" + times + "): use 0 or more");
    }
    return new Handling(order, atOnce, times, pause, deadLetter, deadline, once);
  }

  /** Waits so long before the first retry. */
  public Handling pause(Duration beforeRetry) {
    return new Handling(order, atOnce, retries, countable(beforeRetry), deadLetter, deadline, once);
  }

  /**
   * Puts messages that failed for good in another topic, with headers that say where they come from
   * and what went wrong.
   */
  public Handling deadLetter(String topic) {
    return new Handling(order, atOnce, retries, pause, topic, deadline, once);
  }

  /** Lets closing wait so long for messages that are being dealt with. */
  public Handling deadline(Duration longest) {
    return new Handling(order, atOnce, retries, pause, deadLetter, countable(longest), once);
  }

  private static Duration countable(Duration time) {
    return time.compareTo(FOREVER) > 0 ? FOREVER : time;
  }

  /**
   * Leaves out a message whose id is among the last 100,000 that the group has done: one that was
   * sent twice, or is read again after a crash.
   *
   * <pre>{@code
   * Handling how = inKeyOrder().once(Order.class, Order::id);
   * }</pre>
   *
   * <p>Messages with equal ids need equal keys, so that they come to the same member. The ids are
   * kept in the topic {@code <topic>.<group>.done}. An id is written when its handler has returned;
   * a crash between the two has that message done again.
   */
  public <T> Handling once(Class<T> type, Function<? super T, ?> id) {
    return once(type, id, REMEMBERED_IDS);
  }

  /** The same, remembering so many ids. Each takes about 80 bytes of memory. */
  public <T> Handling once(Class<T> type, Function<? super T, ?> id, int remembered) {
    if (remembered < 1) {
      throw new ClientException(
          "once(..., " + remembered + "): at least one id has to be remembered");
    }
    Once byId = new Once(new MessageId<>(type, id, Formats.DEFAULT), remembered);
    return new Handling(order, atOnce, retries, pause, deadLetter, deadline, byId);
  }
}
