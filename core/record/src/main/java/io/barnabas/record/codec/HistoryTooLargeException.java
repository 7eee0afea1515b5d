package io.barnabas.record.codec;

import java.io.IOException;

/** The compressed data is valid, but refers back to more bytes than may be kept in memory. */
public final class HistoryTooLargeException extends IOException {
  private static final long serialVersionUID = 1L;

  HistoryTooLargeException(String message) {
    super(message);
  }
}
