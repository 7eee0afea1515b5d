package io.barnabas.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Defects;
import io.barnabas.observability.guard.BrowserGuard;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request and its response, used on the handler's virtual thread. Reads and writes block,
 * within the server's time limits. For a HEAD request, only the response headers are sent.
 */
public final class Exchange {
  private static final Logger log = LoggerFactory.getLogger(Exchange.class);
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  /** The most bytes that a connection queues for its socket at a time. */
  private static final int PIECE_BYTES = 32 << 10;

  private final Connection connection;
  private final RequestHead head;
  private final Sender sender;
  private final Optional<SSLSession> tlsSession;
  private final ServerLimits limits;
  private final RequestBody body;
  private final HttpHeaders responseHeaders = new DefaultHttpHeaders();

  private boolean keepsAlive;
  private boolean hasBegun;
  private long writePatienceNs;
  private @Nullable ChannelFuture writing;
  private @Nullable HttpObject last;

  /** Writes a body of unknown length. */
  public interface BodyWriter {
    /** If this throws, the connection is dropped, so that a partial body does not look complete. */
    void writeTo(OutputStream out) throws IOException;
  }

  Exchange(
      Connection connection,
      RequestHead head,
      Sender sender,
      ServerLimits limits,
      boolean keepsAlive) {
    this.connection = connection;
    this.head = head;
    this.sender = sender;
    this.tlsSession = connection.tlsSession();
    this.limits = limits;
    this.keepsAlive = keepsAlive;
    body = new RequestBody(limits.transferTime(), connection::demand);
    writePatienceNs = limits.transferTime().toNanos();
    BrowserGuard.protect(responseHeaders::set);
  }

  void run(HttpServer.Handler handler) {
    try {
      handler.handle(this);
    } catch (IOException gone) {
      log.debug("{} {} was aborted", head.method(), head.path(), gone);
    } catch (RuntimeException | Error defect) {
      logFailure(head, defect);
      if (!hasBegun) {
        keepsAlive = false;
        last = refusal(500, "Internal error; the broker's log has the cause");
      }
    } finally {
      connection.finish(last, keepsAlive);
    }
  }

  /** Logs why a request gets the status 500, and counts it if it is a defect. */
  public static void logFailure(RequestHead head, Throwable failure) {
    if (!Defects.isDefect(Defects.check(failure))) {
      log.warn("{} {} failed", head.method(), head.path(), failure);
    }
  }

  /** An error response from the server itself, after which the connection is closed. */
  static FullHttpResponse refusal(int status, String why) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status),
            Unpooled.wrappedBuffer((why + "\n").getBytes(UTF_8)));
    BrowserGuard.protect(response.headers()::set);
    response
        .headers()
        .set("Content-Type", TEXT)
        .setInt("Content-Length", response.content().readableBytes())
        .set("Connection", "close");
    if (status == 503) {
      response.headers().set("Retry-After", "1");
    }
    return response;
  }

  public RequestHead head() {
    return head;
  }

  public Sender sender() {
    return sender;
  }

  /** Empty without TLS. */
  public Optional<SSLSession> tlsSession() {
    return tlsSession;
  }

  RequestBody incoming() {
    return body;
  }

  /**
   * The request body. Reads throw {@link ClientGoneException} if the client disconnects or is too
   * slow.
   */
  public InputStream body() {
    return body;
  }

  /** The request body, without a limit on its total time while the client keeps sending. */
  public InputStream upload() {
    body.renewPatienceWithProgress();
    return body;
  }

  /** False once the client has closed its side of the connection, as an aborted request does. */
  public boolean isAwaited() {
    return connection.isReceiving();
  }

  /** False once the client has reset the connection, so that the handler can skip its work. */
  public boolean isOpen() {
    return connection.isOpen();
  }

  /** Drops the connection. May be called from any thread. */
  public void abort() {
    connection.abort();
  }

  public boolean hasBegun() {
    return hasBegun;
  }

  public void setHeader(String name, String value) {
    responseHeaders.set(name, value);
  }

  public void sendText(int status, String text) throws IOException {
    send(status, TEXT, ByteBuffer.wrap((text + "\n").getBytes(UTF_8)));
  }

  /** Sends a response without a body. */
  public void send(int status) {
    responseHeaders.setInt("Content-Length", 0);
    last = whole(status, ByteBuffer.allocate(0));
  }

  /** Sends a body that is in memory. A small body is written only when the handler returns. */
  public void send(int status, String type, ByteBuffer content) throws IOException {
    responseHeaders.set("Content-Type", type).setInt("Content-Length", content.remaining());
    if (head.isHead() || content.remaining() <= PIECE_BYTES) {
      last = whole(status, content);
    } else {
      writeHeaders(status);
      write(content, Unpooled::wrappedBuffer);
      awaitWritten();
      last = LastHttpContent.EMPTY_LAST_CONTENT;
    }
  }

  /**
   * Sends a chunked body. The whole transfer has a time limit, because the writer holds memory
   * until it ends.
   */
  public void sendChunked(int status, String type, BodyWriter writer) throws IOException {
    responseHeaders.set("Content-Type", type);
    if (!head.isHttp10()) {
      responseHeaders.set("Transfer-Encoding", "chunked");
    }
    // HTTP/1.0 has no chunks: closing ends the body, and only a TCP reset can signal a failure.
    keepsAlive &= !head.isHttp10();
    if (head.isHead()) {
      responseHeaders.remove("Transfer-Encoding");
      last = whole(status, ByteBuffer.allocate(0));
      return;
    }
    connection.resetOnClose(head.isHttp10());
    writeHeaders(status);
    OutputStream out = new BufferedOutputStream(new Pieces(), PIECE_BYTES);
    writer.writeTo(out);
    out.flush();
    connection.resetOnClose(false);
    last = LastHttpContent.EMPTY_LAST_CONTENT;
  }

  /** Sends a body for as long as the client keeps reading. */
  public void stream(String type, BodyWriter writer) throws IOException {
    writePatienceNs = Long.MAX_VALUE;
    // Without this header, nginx holds events back until its buffer is full.
    responseHeaders.set("X-Accel-Buffering", "no");
    sendChunked(200, type, writer);
  }

  private FullHttpResponse whole(int status, ByteBuffer content) {
    return new DefaultFullHttpResponse(
        HttpVersion.HTTP_1_1,
        begin(status),
        head.isHead() ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(content),
        responseHeaders,
        EmptyHttpHeaders.INSTANCE);
  }

  private HttpResponseStatus begin(int status) {
    hasBegun = true;
    // Close if the client never got the 100 Continue that it expects, since it may or may not send
    // the body.
    keepsAlive &= body.isWanted() || head.bodyLength() == 0 || head.header("Expect").isEmpty();
    if (!keepsAlive || head.isHttp10()) {
      responseHeaders.set("Connection", keepsAlive ? "keep-alive" : "close");
    }
    responseHeaders.set("Date", DATE.format(Instant.now()));
    return HttpResponseStatus.valueOf(status);
  }

  /** Returns while the last piece is being sent, so that the handler can prepare the next. */
  private void write(ByteBuffer content, Function<ByteBuffer, ByteBuf> toPiece) throws IOException {
    for (int at = content.position(); at < content.limit(); at += PIECE_BYTES) {
      ByteBuffer piece = content.slice(at, Math.min(PIECE_BYTES, content.limit() - at));
      awaitWritten();
      writing = connection.write(new DefaultHttpContent(toPiece.apply(piece)));
    }
  }

  private void writeHeaders(int status) throws IOException {
    writing =
        connection.write(
            new DefaultHttpResponse(HttpVersion.HTTP_1_1, begin(status), responseHeaders));
    awaitWritten();
  }

  private void awaitWritten() throws IOException {
    ChannelFuture written = writing;
    if (written == null) {
      return;
    }
    long startNs = System.nanoTime();
    try {
      written.await(Math.min(writePatienceNs, limits.stallTime().toNanos()), TimeUnit.NANOSECONDS);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
    writePatienceNs -= System.nanoTime() - startNs;
    if (!written.isSuccess()) {
      writePatienceNs = 0;
      connection.abort();
      throw new ClientGoneException("the client has disconnected or stopped reading the response");
    }
  }

  private final class Pieces extends OutputStream {
    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      Exchange.this.write(ByteBuffer.wrap(bytes, offset, length), Unpooled::copiedBuffer);
    }

    @Override
    public void flush() throws IOException {
      awaitWritten();
    }
  }
}
