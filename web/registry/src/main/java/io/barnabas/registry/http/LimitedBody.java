package io.barnabas.registry.http;

import java.io.IOException;
import java.io.InputStream;

/** A request body that fails with HTTP 413 when it exceeds its size limit. */
final class LimitedBody extends InputStream {
  private final InputStream in;
  private final int maxBytes;
  private long count;

  /**
   * @param length the Content-Length, or -1 if there is none
   */
  LimitedBody(InputStream in, long length, int maxBytes) {
    this.in = in;
    this.maxBytes = maxBytes;
    check(length);
  }

  private void check(long length) {
    if (length > maxBytes) {
      throw new HttpError(413, "The body exceeds the limit of " + maxBytes + " bytes");
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int read = in.read(into, offset, length);
    count += Math.max(read, 0);
    check(count);
    return read;
  }
}
