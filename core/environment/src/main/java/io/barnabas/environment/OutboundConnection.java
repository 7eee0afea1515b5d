package io.barnabas.environment;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A connection that this process opened, to ask another one. To be used on its shard. */
public interface OutboundConnection {
  /**
   * Sends a request frame; the transport adds the length. What is sent before the connection stands
   * leaves when it does, and what is sent after its end goes nowhere.
   */
  void send(Outbound frame);

  /**
   * Closes it now. What was sent before still leaves, as far as the other side takes it at once.
   * Its handler hears nothing more.
   */
  void close();

  /** A counter that grows whenever bytes arrive, also those of a frame that is not yet whole. */
  default long reads() {
    return 0;
  }

  /** Whether the TCP handshake is over. A TLS handshake or a login may still be under way. */
  default boolean isEstablished() {
    return false;
  }

  /** Hears what comes back over one connection. All calls come on its shard, none in another. */
  interface AnswerHandler {
    /** One whole frame; frames come in the order of the requests. */
    void onAnswer(LentFrame frame);

    /** The connection could not be made, or has ended. Called once, and nothing after it. */
    void onClosed(IOException reason);
  }

  /**
   * A frame without its length, in memory that is the transport's.
   *
   * @param bytes from position to limit; valid until it is given back
   * @param release gives the memory back, once, on the connection's shard
   */
  record LentFrame(ByteBuffer bytes, Runnable release) {
    @SuppressWarnings("UnnecessaryLambda") // its identity is the mark
    private static final Runnable KEEP = () -> {};

    /** A frame on the heap that the transport never touches again. */
    public static LentFrame owned(ByteBuffer bytes) {
      return new LentFrame(bytes, KEEP);
    }

    /** Whether the receiver may keep the bytes without a copy. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isOwned() {
      return release == KEEP;
    }
  }
}
