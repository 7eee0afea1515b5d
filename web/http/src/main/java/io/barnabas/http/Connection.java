package io.barnabas.http;

import io.barnabas.environment.Defects;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInboundInvoker;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection. Its state is confined to the event loop.
 *
 * <pre>
 * HEADERS → HANDLING → RESPONDING → DRAINING → IDLE → HEADERS
 *                                 ↘ CLOSING
 * </pre>
 *
 * Every state except HANDLING has a deadline. During HANDLING, the {@link Exchange} enforces its
 * own timeouts.
 */
final class Connection extends ChannelInboundHandlerAdapter {
  private static final Logger log = LoggerFactory.getLogger(Connection.class);

  private enum State {
    HEADERS,
    HANDLING,
    /** The end of the response is being written. */
    RESPONDING,
    /**
     * The unread rest of the request body is discarded, because many clients read the response only
     * after sending the whole request.
     */
    DRAINING,
    IDLE,
    /**
     * Input is discarded until the client closes. Closing first could cause a TCP reset that loses
     * the response.
     */
    CLOSING
  }

  private final SocketChannel channel;
  private final HttpServer.Service service;
  private final InetAddress peer;
  private final InetAddress local;
  private final RequestDecoder decoder = new RequestDecoder(this);

  private State state = State.HEADERS;
  private @Nullable Future<?> deadline;
  private @Nullable Exchange exchange;
  private boolean isRequestComplete;
  private boolean awaitsContinue;

  Connection(SocketChannel channel, HttpServer.Service service) {
    this.channel = channel;
    this.service = service;
    peer = channel.remoteAddress().getAddress();
    local = channel.localAddress().getAddress();
  }

  void open() {
    channel.pipeline().addLast(decoder, new HttpResponseEncoder(), this);
    enter(State.HEADERS, service.limits().headerTime());
    service.table().add(this);
  }

  private void enter(State next, @Nullable Duration time) {
    state = next;
    if (deadline != null) {
      deadline.cancel(false);
    }
    deadline =
        time == null || !channel.isOpen()
            ? null
            : channel
                .eventLoop()
                .schedule(() -> Defects.guard(this::expire), time.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void expire() {
    if (state == State.IDLE) {
      var _ = channel.close();
    } else {
      abort();
    }
  }

  boolean isClosing() {
    return state == State.CLOSING;
  }

  /**
   * Called when bytes arrive. Returns false and pauses socket reads if they belong to a pipelined
   * request.
   */
  boolean takesInput() {
    if (state == State.IDLE) {
      enter(State.HEADERS, service.limits().headerTime());
    } else if (isRequestComplete) {
      channel.config().setAutoRead(false);
    }
    return !isRequestComplete;
  }

  void onLargeHeaders() {
    if (!service.table().admitLargeHeaders(this)) {
      refuse(503, "Too many connections have headers above 8 KB; try again later");
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    try {
      if (isClosing() || !channel.isOpen()) {
        return;
      }
      if (message instanceof HttpObject part && part.decoderResult().isFailure()) {
        onMalformed(part.decoderResult().cause());
      } else if (message instanceof HttpRequest request) {
        onHeaders(request);
      } else if (message instanceof HttpContent content) {
        onContent(content);
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  private void onMalformed(Throwable cause) {
    if (state != State.HEADERS) {
      abort();
      return;
    }
    switch (cause) {
      case TooLongHttpLineException _ -> refuse(414, "The request line is too long");
      case TooLongHttpHeaderException _ -> refuse(431, "Too large: " + cause.getMessage());
      default -> refuse(400, "Malformed request: " + cause.getMessage());
    }
  }

  private void onHeaders(HttpRequest request) {
    RequestHead head;
    try {
      head = RequestHead.of(request);
    } catch (IllegalArgumentException e) {
      onMalformed(e);
      return;
    }
    ConnectionTable.Admission admission =
        service.table().admit(this, service.site().withoutPrefix(head.path()));
    if (admission == ConnectionTable.Admission.REFUSED) {
      refuse(503, "Too many connections; try again later");
      return;
    }
    awaitsContinue = HttpUtil.is100ContinueExpected(request) && head.bodyLength() != 0;
    Exchange started =
        new Exchange(
            this,
            head,
            new Sender(
                head,
                peer,
                local,
                channel.pipeline().first() instanceof SslHandler,
                certifiedName(),
                service.site()),
            service.limits(),
            admission == ConnectionTable.Admission.KEPT_ALIVE && HttpUtil.isKeepAlive(request));
    exchange = started;
    enter(State.HANDLING, null);
    service.threads().execute(() -> started.run(service.handler()));
  }

  Optional<SSLSession> tlsSession() {
    return channel.pipeline().first() instanceof SslHandler tls
        ? Optional.of(tls.engine().getSession())
        : Optional.empty();
  }

  private Optional<String> certifiedName() {
    try {
      return channel.pipeline().first() instanceof SslHandler tls
          ? Optional.of(tls.engine().getSession().getPeerPrincipal().getName())
          : Optional.empty();
    } catch (SSLPeerUnverifiedException none) {
      return Optional.empty();
    }
  }

  private void onContent(HttpContent content) {
    isRequestComplete = content instanceof LastHttpContent;
    awaitsContinue = false;
    if (exchange != null) {
      boolean hasRoom =
          exchange.incoming().offer(ByteBufUtil.getBytes(content.content()), isRequestComplete);
      channel.config().setAutoRead(hasRoom || isRequestComplete);
    } else if (state == State.DRAINING && isRequestComplete) {
      idle();
    }
  }

  /** Requests more of the body for the handler. May be called from any thread. */
  void demand() {
    onLoop(
        () -> {
          if (awaitsContinue) {
            awaitsContinue = false;
            var _ =
                channel.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
          }
          if (!isRequestComplete) {
            channel.config().setAutoRead(true);
          }
        });
  }

  /** May be called from any thread. */
  ChannelFuture write(HttpObject part) {
    return channel.writeAndFlush(part);
  }

  /**
   * Completes the response after the handler has returned. May be called from any thread.
   *
   * @param last the final part of the response, or null if the response failed
   */
  void finish(@Nullable HttpObject last, boolean keepsAlive) {
    onLoop(
        () -> {
          exchange = null;
          service.table().served(this);
          enter(State.RESPONDING, service.limits().stallTime());
          if (!channel.isOpen()) {
            service.table().remove(this);
          } else if (last == null) {
            abort();
          } else {
            channel.config().setAutoRead(channel.config().isAutoRead() || !isRequestComplete);
            var _ = write(last).addListener(it -> onResponded(it.isSuccess(), keepsAlive));
          }
        });
  }

  private void onResponded(boolean isWritten, boolean keepsAlive) {
    if (!isWritten) {
      abort();
    } else if (!keepsAlive || channel.isInputShutdown()) {
      close();
    } else if (isRequestComplete) {
      idle();
    } else {
      enter(State.DRAINING, service.limits().transferTime());
    }
  }

  private void idle() {
    isRequestComplete = false;
    enter(State.IDLE, ServerLimits.IDLE_TIME);
    if (!channel.config().isAutoRead()) {
      // Make the decoder resume with its buffered bytes. Deferred, because the decoder may be the
      // caller.
      onLoop(
          () -> {
            channel.config().setAutoRead(true);
            // Bypass the TLS handler, which would not forward an empty buffer.
            ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
            ChannelInboundInvoker beforeDecoder = tls == null ? channel.pipeline() : tls;
            beforeDecoder.fireChannelRead(Unpooled.EMPTY_BUFFER);
          });
    }
  }

  private void refuse(int status, String why) {
    enter(State.CLOSING, service.limits().stallTime());
    var _ = write(Exchange.refusal(status, why)).addListener(_ -> close());
  }

  private void close() {
    if (channel.isInputShutdown() || (isRequestComplete && channel.config().isAutoRead())) {
      var _ = channel.close();
      return;
    }
    enter(State.CLOSING, service.limits().headerTime());
    channel.config().setAutoRead(true);
    var _ =
        channel.pipeline().first() instanceof SslHandler tls
            ? tls.closeOutbound()
            : channel.shutdownOutput();
  }

  /**
   * Closes without TLS's close_notify, which would signal a complete response. May be called from
   * any thread.
   */
  void abort() {
    onLoop(
        () -> {
          if (channel.isOpen()) {
            var _ = channel.pipeline().firstContext().close();
          }
        });
  }

  /** Sets whether closing the socket sends a TCP reset. May be called from any thread. */
  void resetOnClose(boolean isReset) {
    onLoop(
        () -> {
          if (channel.isOpen()) {
            channel.config().setSoLinger(isReset ? 0 : -1);
          }
        });
  }

  /** A client that half-closes the connection after sending its request still gets the response. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    boolean isAnswering = state == State.HANDLING || state == State.RESPONDING;
    if (event instanceof ChannelInputShutdownEvent && !(isAnswering && isRequestComplete)) {
      var _ = channel.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    enter(State.CLOSING, null);
    if (exchange == null) {
      service.table().remove(this);
    } else {
      exchange.incoming().breakOff();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    log.debug("Closing the HTTP connection of {}", peer, Defects.check(cause));
    var _ = channel.close();
  }

  private void onLoop(Runnable task) {
    try {
      channel.eventLoop().execute(task);
    } catch (RejectedExecutionException closed) {
      log.trace("The server has closed, and so has this connection", closed);
    }
  }

  InetAddress peer() {
    return peer;
  }

  /** May be called from any thread. */
  boolean isReceiving() {
    return !channel.isInputShutdown();
  }

  /** May be called from any thread. */
  boolean isOpen() {
    return channel.isOpen();
  }
}
