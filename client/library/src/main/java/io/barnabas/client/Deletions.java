package io.barnabas.client;

import java.nio.ByteBuffer;

/**
 * Handles deletions, which Kafka calls tombstones: messages that have a key and no value. Pass an
 * instance to {@link Barnabas#consume} or {@link Barnabas#queue}, which otherwise skip tombstones.
 *
 * <pre>{@code
 * var latest = new java.util.concurrent.ConcurrentHashMap<String, Order>();
 * barnabas.consume("orders", "board", Order.class, order -> latest.put(order.customer(), order),
 *     Deletions.of(String.class, latest::remove), inKeyOrder());
 * }</pre>
 */
public final class Deletions<K> {
  private final Class<K> keyType;
  private final Handler<? super K> handler;

  private Deletions(Class<K> keyType, Handler<? super K> handler) {
    this.keyType = keyType;
    this.handler = handler;
  }

  /**
   * Calls the handler with the key of each tombstone.
   *
   * @param keyType the class to deserialize keys as, which is the key class passed to {@link
   *     Barnabas#send}
   */
  public static <K> Deletions<K> of(Class<K> keyType, Handler<? super K> handler) {
    return new Deletions<>(keyType, handler);
  }

  Handler<ByteBuffer> ofKeys(Formats formats) {
    Deserializer<K> keys = formats.keyReader(keyType);
    return key -> handler.handle(keys.deserialize(key));
  }
}
