package io.barnabas.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.AsciiString;
import java.util.List;

/** Netty's decoder, limited to one request at a time and to a maximum number of headers. */
final class RequestDecoder extends HttpRequestDecoder {
  private static final int MAX_HEADER_BYTES = 64 << 10;
  private static final int SMALL_HEADER_BYTES = 8 << 10;
  private static final int MAX_HEADERS = 200;

  private final Connection connection;
  private boolean isInBody;
  private int headerBytes;
  private int headers;

  RequestDecoder(Connection connection) {
    super(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(MAX_HEADER_BYTES)
            .setMaxHeaderSize(MAX_HEADER_BYTES)
            .setMaxChunkSize(RequestBody.AHEAD_BYTES));
    this.connection = connection;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws Exception {
    if (connection.isClosing()) {
      in.skipBytes(in.readableBytes());
      return;
    }
    if (!connection.takesInput()) {
      return;
    }
    int before = in.readableBytes();
    super.decode(context, in, out);
    if (!isInBody) {
      isInBody = !out.isEmpty() && out.getFirst() instanceof HttpRequest;
      headerBytes += before - in.readableBytes();
      if (headerBytes + (isInBody ? 0 : in.readableBytes()) > SMALL_HEADER_BYTES) {
        connection.onLargeHeaders();
      }
    }
    if (!out.isEmpty() && out.getLast() instanceof LastHttpContent) {
      isInBody = false;
      headerBytes = 0;
      headers = 0;
    }
  }

  @Override
  protected AsciiString splitHeaderName(byte[] line, int start, int length) {
    if (++headers > MAX_HEADERS) {
      throw new TooLongHttpHeaderException("more than " + MAX_HEADERS + " headers");
    }
    return super.splitHeaderName(line, start, length);
  }

  /** Does nothing, so that a request truncated by the end of input does not look complete. */
  @Override
  protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {}

  /**
   * Overridden because Netty keeps reading while nothing is decoded, which defeats back-pressure.
   */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    discardSomeReadBytes();
    context.fireChannelReadComplete();
  }
}
