package io.barnabas.objectstore.cloud;

import io.barnabas.objectstore.Progress;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import org.apache.hc.core5.http.EndpointDetails;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.HttpEntityWrapper;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/** Reports an upload's progress, and buffers it to avoid a system call and packet per 4 KB. */
final class UploadBody extends HttpEntityWrapper {
  /** The most that the JDK's sockets write at once. */
  private static final int WRITE_BYTES = 128 << 10;

  private final HttpContext context;

  UploadBody(HttpEntity content, HttpContext context) {
    super(content);
    this.context = context;
  }

  @Override
  public void writeTo(OutputStream socket) throws IOException {
    Progress progress = Progress.current();
    EndpointDetails ends = HttpCoreContext.cast(context).getEndpointDetails();
    progress.beginUpload(
        new SendQueue(
            ((InetSocketAddress) ends.getLocalAddress()).getPort(),
            ((InetSocketAddress) ends.getRemoteAddress()).getPort()));
    OutputStream watched =
        new FilterOutputStream(socket) {
          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            socket.write(bytes, offset, length);
            progress.sent();
          }
        };
    var buffered =
        new BufferedOutputStream(watched, Math.clamp(getContentLength(), 1, WRITE_BYTES));
    super.writeTo(buffered);
    buffered.flush();
  }
}
