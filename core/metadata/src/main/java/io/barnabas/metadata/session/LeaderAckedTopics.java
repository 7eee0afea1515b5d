package io.barnabas.metadata.session;

import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;

/**
 * The topics to which a broker has lately taken writes with acks=0 or acks=1. Replacing a leader
 * that still runs can lose such records, so their leaders get Kafka's timeouts. The set is a Bloom
 * filter of fixed size, and travels in a tagged field of BrokerHeartbeat.
 */
public final class LeaderAckedTopics {
  private static final int TAG = 10_001;
  private static final int BITS = 4_096;

  /** By then, a leader has removed the followers that lack the records from its ISR. */
  private static final long MEMORY_NS = TimeUnit.SECONDS.toNanos(60);

  private volatile AtomicLongArray current = new AtomicLongArray(BITS / Long.SIZE);
  private AtomicLongArray previous = new AtomicLongArray(BITS / Long.SIZE);
  private long periods;

  private static int bitOf(String topic) {
    return Math.floorMod(topic.hashCode(), BITS);
  }

  /**
   * May be called from any shard. Shards write only once per topic and period, so they do not
   * contend.
   */
  public void add(String topic) {
    int bit = bitOf(topic);
    AtomicLongArray words = current;
    if ((words.get(bit / Long.SIZE) & (1L << (bit % Long.SIZE))) == 0) {
      words.accumulateAndGet(
          bit / Long.SIZE, 1L << (bit % Long.SIZE), (word, added) -> word | added);
    }
  }

  /** Empty while there is no such topic. To be called on one shard. */
  public Optional<RawTaggedField> field(long nowNs) {
    if (nowNs / MEMORY_NS != periods) {
      periods = nowNs / MEMORY_NS;
      previous = current;
      current = new AtomicLongArray(previous.length());
    }
    long[] words = new long[previous.length()];
    Arrays.setAll(words, it -> previous.get(it) | current.get(it));
    return Optional.of(BitSet.valueOf(words))
        .filter(it -> !it.isEmpty())
        .map(it -> new RawTaggedField(TAG, ByteBuffer.wrap(it.toByteArray())));
  }

  /** Tells by a topic's name whether the heartbeat may mean it. */
  static Predicate<String> in(BrokerHeartbeatRequest heartbeat) {
    BitSet bits =
        TaggedFields.find(heartbeat.unknownTaggedFields(), TAG)
            .map(BitSet::valueOf)
            .orElseGet(BitSet::new);
    return topic -> bits.get(bitOf(topic));
  }
}
