package io.barnabas.console.web;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Runs a check before each write. If the check throws, nothing is written. */
final class CheckedOutput extends FilterOutputStream {
  private final Runnable check;

  CheckedOutput(OutputStream out, Runnable check) {
    super(out);
    this.check = check;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    check.run();
    out.write(bytes, offset, length);
  }
}
