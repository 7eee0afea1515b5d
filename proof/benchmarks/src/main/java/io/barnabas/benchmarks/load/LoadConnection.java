package io.barnabas.benchmarks.load;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.HexFormat;

/**
 * One connection under load: keeps a number of requests in flight, gathers what can be sent at once
 * into one write, and copies of an answer no more than its head.
 */
public final class LoadConnection implements AutoCloseable {
  /** As much of an answer as a {@link Workload} gets to see, unless it wants another size. */
  public static final int HEAD_BYTES = 512;

  static final int BUFFER_BYTES = 512 * 1024;

  /** From here on a frame costs more to copy than to send by itself. */
  private static final int SENT_AS_IS_BYTES = 64 * 1024;

  private static final String API_VERSIONS_V0 = "0000000a00120000000000010000";

  private final ByteChannel channel;
  private final SelectionKey key;
  private final Workload workload;
  private final int maxInFlight;
  private final ByteBuffer out;
  private final ByteBuffer in;
  private final ByteBuffer head;

  /** How much of {@link #out} the socket has. */
  private int flushedBytes;

  private int sent;
  private int answered;
  private int bytesToSkip;
  private boolean paused;

  private LoadConnection(
      ByteChannel channel, SelectionKey key, Workload workload, int maxInFlight) {
    this.channel = channel;
    this.key = key;
    this.workload = workload;
    this.maxInFlight = maxInFlight;
    this.out = ByteBuffer.allocateDirect(workload.bufferBytes());
    this.in = ByteBuffer.allocateDirect(workload.bufferBytes());
    this.head = ByteBuffer.allocate(workload.headBytes());
  }

  static LoadConnection open(
      Selector selector,
      InetSocketAddress broker,
      boolean isEncrypted,
      Workload workload,
      int maxInFlight)
      throws IOException {
    SocketChannel socket = SocketChannel.open(broker);
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    if (workload.asksForVersions() && !isEncrypted) {
      socket.write(ByteBuffer.wrap(HexFormat.of().parseHex(API_VERSIONS_V0)));
      DataInputStream response = new DataInputStream(socket.socket().getInputStream());
      response.skipNBytes(response.readInt());
    }
    ByteChannel channel = isEncrypted ? new TlsChannel(socket) : socket;
    socket.configureBlocking(false);
    SelectionKey key = socket.register(selector, SelectionKey.OP_READ);
    LoadConnection connection = new LoadConnection(channel, key, workload, maxInFlight);
    key.attach(connection);
    return connection;
  }

  /** Sends as many requests as the workload has and the number in flight allows. */
  public void fill() throws IOException {
    while (!paused && inFlight() < maxInFlight) {
      ByteBuffer frame = workload.next(sent);
      if (frame == null) {
        break;
      }
      sent++;
      append(frame);
    }
    flush();
  }

  /** While paused, sends nothing; answers still come. */
  void pause(boolean pause) {
    paused = pause;
  }

  int inFlight() {
    return sent - answered;
  }

  /** Called when the channel is ready for what its key is interested in. */
  void ready() throws IOException {
    if (key.isReadable()) {
      read();
      fill();
    } else {
      flush();
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  private void append(ByteBuffer frame) throws IOException {
    if (out.position() == 0 && frame.remaining() >= SENT_AS_IS_BYTES) {
      channel.write(frame);
    }
    if (out.remaining() < frame.remaining()) {
      flush();
      out.flip().position(flushedBytes).compact();
      flushedBytes = 0;
    }
    out.put(frame);
  }

  private void flush() throws IOException {
    if (out.position() == 0 && !isBlocked()) {
      return;
    }
    flushedBytes += channel.write(out.slice(flushedBytes, out.position() - flushedBytes));
    if (flushedBytes == out.position()) {
      out.clear();
      flushedBytes = 0;
    }
    boolean blocked = out.position() > 0 || isBlocked();
    key.interestOps(blocked ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
  }

  /** Whether the socket has to take more before all that was written has left. */
  private boolean isBlocked() {
    return channel instanceof TlsChannel tls && tls.isBlocked();
  }

  private void read() throws IOException {
    do {
      readOnce();
    } while (channel instanceof TlsChannel tls && tls.hasMore());
  }

  private void readOnce() throws IOException {
    if (channel.read(in) < 0) {
      throw new EOFException("The broker closed a connection under load");
    }
    in.flip();
    boolean more = true;
    while (more) {
      more = bytesToSkip > 0 ? skipped() : begun();
    }
    in.compact();
  }

  /** Takes the head of the next answer; false if it is not all there yet. */
  private boolean begun() {
    int sizeAt = in.position();
    if (in.remaining() < Integer.BYTES) {
      return false;
    }
    int size = in.getInt(sizeAt);
    int headBytes = Math.min(size, head.capacity());
    if (in.remaining() < Integer.BYTES + headBytes) {
      return false;
    }
    head.clear().put(0, in, sizeAt + Integer.BYTES, headBytes).limit(headBytes);
    in.position(sizeAt + Integer.BYTES + headBytes);
    bytesToSkip = size - headBytes;
    return bytesToSkip > 0 || answer();
  }

  /** Passes over the rest of an answer; false if it is not all there yet. */
  private boolean skipped() {
    int here = Math.min(bytesToSkip, in.remaining());
    in.position(in.position() + here);
    bytesToSkip -= here;
    return bytesToSkip == 0 && answer();
  }

  private boolean answer() {
    int correlationId = head.getInt(0);
    if (correlationId != answered) {
      throw new IllegalStateException(
          "Answer " + correlationId + " came where " + answered + " was due");
    }
    answered++;
    workload.answered(head);
    return true;
  }
}
