package io.barnabas.client.network;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.real.SelectorShard;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A non-blocking connection to a broker. Confined to one shard. */
final class SocketConnection implements OutboundConnection {
  /** Keeps one fast connection from starving the rest of the shard. */
  private static final int READS_PER_TURN = 16;

  private static final int NEXT_ADDRESS_AFTER_MS = 3_000;

  private final SelectorShard shard;
  private final ByteBuffer transfer;
  private final AnswerHandler handler;
  private final FrameDecoder frames;
  private final Queue<InetSocketAddress> untried = new ArrayDeque<>();
  private final ByteQueue requests = new ByteQueue();
  private @Nullable TlsCodec tls;
  private @Nullable SocketChannel socket;
  private @Nullable SelectionKey key;
  private @Nullable IOException firstFailure;
  private boolean isEstablished;
  private boolean isFlushDue;
  private boolean isClosed;

  /**
   * @param transfer a buffer shared by the shard's connections, which holds no pending data while a
   *     handler runs
   */
  SocketConnection(
      SelectorShard shard, ByteBuffer transfer, AnswerHandler handler, int maxResponseBytes) {
    this.frames = new FrameDecoder(maxResponseBytes);
    this.shard = shard;
    this.transfer = transfer;
    this.handler = handler;
  }

  /** Connects to the first of a host's addresses that accepts. */
  void open(List<InetSocketAddress> addresses, @Nullable TlsCodec encryption) {
    tls = encryption;
    untried.addAll(addresses);
    if (!isClosed) {
      connectNext();
    }
  }

  /**
   * Tries the next address. If all fail, reports the first failure, since the preferred address is
   * the most relevant.
   */
  private void retry(IOException failure) {
    firstFailure = firstFailure == null ? failure : firstFailure;
    if (untried.isEmpty()) {
      fail(firstFailure);
    } else {
      connectNext();
    }
  }

  private void connectNext() {
    closeSocket();
    InetSocketAddress address = untried.remove();
    try {
      SocketChannel opened = SocketChannel.open();
      socket = opened;
      opened.configureBlocking(false);
      opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
      opened.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      key = shard.register(opened, SelectionKey.OP_CONNECT, () -> onReady(opened));
      if (opened.connect(address)) {
        onReady(opened);
      } else if (!untried.isEmpty()) {
        shard.timers().schedule(NEXT_ADDRESS_AFTER_MS, () -> skipIfSilent(opened));
      }
    } catch (IOException e) {
      retry(e);
    } catch (UnsupportedAddressTypeException e) {
      retry(new IOException("unsupported address " + address, e));
    }
  }

  private void skipIfSilent(SocketChannel tried) {
    if (tried.isConnectionPending()) {
      retry(new SocketTimeoutException("connect timed out"));
    }
  }

  private void onReady(SocketChannel ready) {
    try {
      if (ready.isOpen() && ready.finishConnect()) {
        isEstablished = true;
        untried.clear();
        firstFailure = null;
        read(ready);
        write();
      }
    } catch (IOException e) {
      retry(e);
    } catch (RuntimeException | OutOfMemoryError e) {
      fail(new IOException("a response can't be processed: " + e, e));
    }
  }

  private void read(SocketChannel from) throws IOException {
    for (int i = 0; i < READS_PER_TURN && !isClosed; i++) {
      int count = from.read(transfer.clear());
      if (count < 0) {
        throw tls != null && tls.isHandshaking()
            ? new IOException(
                "the connection was closed during the TLS handshake; is this a TLS listener?")
            : new EOFException("The other side closed the connection");
      }
      if (tls == null) {
        frames.add(transfer.flip());
      } else {
        tls.decrypt(transfer.flip(), frames);
      }
      for (ByteBuffer frame = frames.poll(); frame != null && !isClosed; frame = frames.poll()) {
        handler.onAnswer(LentFrame.owned(frame));
      }
      if (tls != null && tls.hasPeerClosed()) {
        throw new EOFException("The other side closed the connection");
      }
      if (count < transfer.capacity()) {
        return;
      }
    }
  }

  /** Frames sent in the same turn of the shard are coalesced into one write. */
  @Override
  public void send(Outbound frame) {
    if (isClosed) {
      return;
    }
    requests.add(ByteBuffer.allocate(Integer.BYTES).putInt(0, Math.toIntExact(frame.sizeBytes())));
    for (Outbound.Piece piece : frame.pieces()) {
      requests.add(((Outbound.Bytes) piece).buffer().duplicate());
    }
    if (!isFlushDue) {
      isFlushDue = true;
      shard.execute(this::flush);
    }
  }

  @Override
  public boolean isEstablished() {
    return isEstablished;
  }

  private void flush() {
    isFlushDue = false;
    try {
      write();
    } catch (IOException e) {
      fail(e);
    }
  }

  private void write() throws IOException {
    if (socket == null || key == null || !socket.isConnected()) {
      return;
    }
    ByteQueue wire = tls == null ? requests : tls.encrypt(requests);
    while (!wire.isEmpty()) {
      wire.skip(socket.write(wire.peekInto(transfer)));
      if (transfer.hasRemaining()) {
        break;
      }
    }
    key.interestOps(SelectionKey.OP_READ | (wire.isEmpty() ? 0 : SelectionKey.OP_WRITE));
  }

  void fail(IOException reason) {
    if (!isClosed) {
      isClosed = true;
      closeSocket();
      handler.onClosed(reason);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    flush();
    closeSocket();
  }

  private void closeSocket() {
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      // The socket is being discarded anyway.
    }
  }
}
