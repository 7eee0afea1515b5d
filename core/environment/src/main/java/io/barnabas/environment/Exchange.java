package io.barnabas.environment;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One request frame and the place of its answer. To be used on the connection's shard. The frame's
 * memory is lent: it is valid until the exchange is answered or the memory is given back, and
 * counts against the connection's and the process's limits until then.
 *
 * <p>Each exchange is ended once, by {@link #respond} or {@link #complete}, after its connection
 * has closed too: a disk thread may be reading the frame, so only the handler knows when its memory
 * may be used again.
 */
public interface Exchange {
  Connection connection();

  /** The frame without its length; position and limit enclose it. The same buffer at each call. */
  ByteBuffer frame();

  /**
   * Why a frame was not kept whole.
   *
   * @param reason its size, the limit and the remedy
   * @param isLasting false if the frame would fit while the broker has less other work
   */
  record Shortage(String reason, boolean isLasting) {}

  /**
   * Null, unless this is a Produce request that did not fit the memory and has lost its records.
   */
  default @Nullable Shortage shortage() {
    return null;
  }

  /** When the frame was complete, by {@link Clock#monotonicNs}. */
  long receivedNs();

  /** Counts what the decoded request takes as part of the request's memory. */
  default void charge(int bytes) {}

  /** Gives the request's memory back, once, before the exchange has ended. */
  void release();

  /**
   * Answers with a frame's content (the transport adds the length) and gives the request's memory
   * back.
   */
  void respond(Outbound answer);

  /**
   * Ends the exchange without an answer, as for a produce request with acks=0; gives the request's
   * memory back.
   */
  void complete();

  /** Keeps the frame's memory beyond the response, until the result is run on this shard. */
  default Runnable retain() {
    return () -> {};
  }
}
