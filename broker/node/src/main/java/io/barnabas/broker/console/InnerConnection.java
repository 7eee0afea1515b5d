package io.barnabas.broker.console;

import io.barnabas.client.network.ResponseTooLargeException;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.observability.status.ConsoleMemory;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Reaches the broker from inside its process: frames go to a shard as from a socket, without one.
 * What an answer has in files is read by the asker, never by the broker's shard. To be used on the
 * asker's shard.
 */
final class InnerConnection implements OutboundConnection {
  private final Shard asker;
  private final Shard shard;
  private final AnswerHandler answers;
  private final BrokerEnd end;

  /** In the order of the requests; some have no answer, as a produce request with acks=0. */
  private final Queue<InnerExchange> asked = new ArrayDeque<>();

  private boolean isClosed;

  /** Touched on the broker's shard only. */
  private @Nullable FrameHandler requests;

  /**
   * @param shard of the broker, that works on the requests
   * @param address of the listener that clients of this kind would have come by
   */
  InnerConnection(
      Shard asker,
      Shard shard,
      InetSocketAddress address,
      ConnectionAcceptor acceptor,
      AnswerHandler answers) {
    this.asker = asker;
    this.shard = shard;
    this.answers = answers;
    this.end = new BrokerEnd(address);
    shard.execute(() -> requests = acceptor.accept(end));
  }

  private FrameHandler requests() {
    if (requests == null) {
      throw new IllegalStateException("the connection is not accepted yet");
    }
    return requests;
  }

  @Override
  public void send(Outbound frame) {
    if (!isClosed) {
      InnerExchange exchange = new InnerExchange(copyOf(frame));
      asked.add(exchange);
      shard.execute(() -> requests().onFrame(exchange));
    }
  }

  private static ByteBuffer copyOf(Outbound frame) {
    try {
      return bytesOf(frame);
    } catch (IOException e) {
      throw new IllegalArgumentException("a client sends no file", e);
    }
  }

  private static ByteBuffer bytesOf(Outbound frame) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(frame.sizeBytes()));
    try {
      for (Outbound.Piece piece : frame.pieces()) {
        switch (piece) {
          case Outbound.Bytes(ByteBuffer buffer) -> bytes.put(buffer.duplicate());
          case Outbound.FileBytes(FileSlice slice) -> read(slice, bytes);
        }
      }
    } finally {
      release(frame);
    }
    return bytes.flip();
  }

  private static void read(FileSlice slice, ByteBuffer bytes) throws IOException {
    ByteBuffer part = bytes.slice(bytes.position(), slice.sizeBytes());
    if (slice.file().read(part, slice.position()) < slice.sizeBytes()) {
      throw new EOFException(slice + " reaches beyond the file's end");
    }
    bytes.position(bytes.position() + slice.sizeBytes());
  }

  private static void release(Outbound frame) {
    for (Outbound.Piece piece : frame.pieces()) {
      if (piece instanceof Outbound.FileBytes(FileSlice slice)) {
        try {
          slice.file().close();
        } catch (IOException _) {
          // The file is read only; there is nothing in it that could get lost.
        }
      }
    }
  }

  /** Hands over what is answered, in the order of the requests. */
  private void onAnswer(InnerExchange exchange) {
    if (isClosed) {
      exchange.giveBack();
      return;
    }
    InnerExchange first = asked.peek();
    while (!isClosed && first != null && first.isAnswered) {
      asked.remove();
      if (first.answer != null) {
        handOver(first.answer);
      }
      first = asked.peek();
    }
  }

  private void handOver(Outbound answer) {
    if (answer.sizeBytes() > ConsoleMemory.RESPONSE_BYTES) {
      release(answer);
      fail(new ResponseTooLargeException(answer.sizeBytes(), ConsoleMemory.RESPONSE_BYTES));
      return;
    }
    try {
      answers.onAnswer(new LentFrame(bytesOf(answer), () -> {}));
    } catch (IOException e) {
      fail(e);
    }
  }

  private void fail(IOException reason) {
    if (!isClosed) {
      close();
      answers.onClosed(reason);
    }
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      shard.execute(() -> requests().onClosed());
      asked.forEach(InnerExchange::giveBack);
      asked.clear();
    }
  }

  /** The broker's end. */
  private final class BrokerEnd implements Connection {
    private final InetSocketAddress address;

    BrokerEnd(InetSocketAddress address) {
      this.address = address;
    }

    /** Below those of sockets, which count up from 0. */
    @Override
    public long id() {
      return -1L - System.identityHashCode(this);
    }

    @Override
    public Shard shard() {
      return shard;
    }

    @Override
    public InetSocketAddress remoteAddress() {
      return address;
    }

    @Override
    public InetSocketAddress localAddress() {
      return address;
    }

    @Override
    public void closeWhenAnswered() {
      close("all is answered");
    }

    @Override
    public void close(String reason) {
      try {
        asker.execute(() -> fail(new IOException(reason)));
      } catch (RejectedExecutionException e) {
        // Nobody is there any more.
      }
    }
  }

  /** A request on its way through the broker. */
  private final class InnerExchange implements Exchange {
    private final ByteBuffer frame;
    private final long receivedNs = shard.clock().monotonicNs();

    /** Both are touched on the asker's shard only. */
    private boolean isAnswered;

    private @Nullable Outbound answer;

    InnerExchange(ByteBuffer frame) {
      this.frame = frame;
    }

    @Override
    public Connection connection() {
      return end;
    }

    @Override
    public ByteBuffer frame() {
      return frame;
    }

    @Override
    public long receivedNs() {
      return receivedNs;
    }

    /** The frame has memory of its own. */
    @Override
    public void release() {}

    @Override
    public void respond(Outbound outbound) {
      end(outbound);
    }

    @Override
    public void complete() {
      end(null);
    }

    /** An asker that has ended wants no answer; its files go back here. */
    private void end(@Nullable Outbound outbound) {
      try {
        asker.execute(
            () -> {
              isAnswered = true;
              answer = outbound;
              onAnswer(this);
            });
      } catch (RejectedExecutionException e) {
        answer = outbound;
        giveBack();
      }
    }

    private void giveBack() {
      if (answer != null) {
        InnerConnection.release(answer);
      }
    }
  }
}
