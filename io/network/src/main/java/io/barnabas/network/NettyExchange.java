package io.barnabas.network;

import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.MessageReader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A request and its place in the queue of its connection. */
final class NettyExchange implements Exchange {
  private final NettyConnection connection;
  private final FrameMemory memory;
  private final @Nullable Shortage shortage;
  private final long receivedNs;
  private ByteBuffer frame;
  private int chargedBytes;
  private long answerBytes;
  private boolean released;
  private boolean ended;
  private boolean sendable;
  private @Nullable Outbound answer;
  @Nullable NettyExchange next;

  NettyExchange(NettyConnection connection, FrameReader.Frame frame, long receivedNs) {
    this.connection = connection;
    this.frame = frame.bytes();
    this.memory = frame.memory();
    this.shortage = frame.shortage();
    this.receivedNs = receivedNs;
  }

  /** Whether its turn may come: it was answered or completed, and what it answers is in memory. */
  boolean isSendable() {
    return sendable;
  }

  /** What to send when its turn comes; null when there is nothing to send. */
  @Nullable Outbound answer() {
    return answer;
  }

  long answerBytes() {
    return answerBytes;
  }

  /** The part of the answer that is not in files. */
  long answerMemoryBytes() {
    return answer == null
        ? 0
        : answer.pieces().stream()
            .filter(Outbound.Bytes.class::isInstance)
            .mapToLong(Outbound.Piece::sizeBytes)
            .sum();
  }

  @Override
  public void charge(int bytes) {
    if (!released) {
      chargedBytes += bytes;
      connection.account().take(bytes);
    }
  }

  @Override
  public Connection connection() {
    return connection;
  }

  @Override
  public ByteBuffer frame() {
    return frame;
  }

  @Override
  public @Nullable Shortage shortage() {
    return shortage;
  }

  @Override
  public long receivedNs() {
    return receivedNs;
  }

  @Override
  public void respond(Outbound answer) {
    end();
    connection.coldReads().whenInMemory(answer, () -> onSendable(answer));
  }

  @Override
  public void complete() {
    end();
    onSendable(null);
  }

  /** Ends it without an answer, unless it has ended. */
  void abandon() {
    if (!ended) {
      complete();
    }
  }

  private void end() {
    if (ended) {
      throw new IllegalStateException("The exchange has ended before");
    }
    ended = true;
    if (!released) {
      giveBack();
    }
  }

  private void giveBack() {
    if (!frame.isDirect()) {
      frame = MessageReader.NO_BYTES; // the heap is free only when nothing refers to it
    }
    memory.release();
    released = true;
    if (chargedBytes > 0) {
      connection.account().giveBack(chargedBytes);
    }
  }

  @Override
  public Runnable retain() {
    memory.exempt();
    released = true;
    return () -> {
      giveBack();
      connection.atTurnEnd();
    };
  }

  @Override
  public void release() {
    if (ended || released) {
      throw new IllegalStateException("The memory was given back before");
    }
    giveBack();
    connection.atTurnEnd();
  }

  private void onSendable(@Nullable Outbound answer) {
    this.answer = answer;
    answerBytes = answer == null ? 0 : answer.sizeBytes();
    sendable = true;
    connection.onSendable(this);
  }
}
