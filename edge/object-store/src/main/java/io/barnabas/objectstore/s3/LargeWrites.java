package io.barnabas.objectstore.s3;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.routing.HttpRoutePlanner;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.io.entity.HttpEntityWrapper;
import org.apache.hc.core5.http.protocol.HttpContext;

/**
 * Buffers uploads, which otherwise take a system call and a packet for each 4 KB. The SDK has no
 * setting for that, and the route planner is its only hook that sees the HTTP client's request.
 */
final class LargeWrites implements HttpRoutePlanner {
  /** The most that the JDK's sockets write at once. */
  private static final int WRITE_BYTES = 128 << 10;

  private final HttpRoutePlanner direct = new DefaultRoutePlanner(null);

  @Override
  public HttpRoute determineRoute(HttpHost target, HttpContext context) throws HttpException {
    return direct.determineRoute(target, context);
  }

  @Override
  public HttpRoute determineRoute(HttpHost target, HttpRequest request, HttpContext context)
      throws HttpException {
    if (request instanceof ClassicHttpRequest upload
        && upload.getEntity() != null
        && upload.getEntity().getContentLength() > WRITE_BYTES) {
      upload.setEntity(
          new HttpEntityWrapper(upload.getEntity()) {
            @Override
            public void writeTo(OutputStream socket) throws IOException {
              OutputStream buffered = new BufferedOutputStream(socket, WRITE_BYTES);
              super.writeTo(buffered);
              buffered.flush();
            }
          });
    }
    return direct.determineRoute(target, request, context);
  }
}
