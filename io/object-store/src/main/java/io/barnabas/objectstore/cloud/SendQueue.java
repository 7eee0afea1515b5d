package io.barnabas.objectstore.cloud;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a connection's unacknowledged bytes from Linux's {@code /proc/net}, or returns -1. Writes
 * alone do not show an upload's progress, because the kernel buffers up to 4 MB: half a minute at 1
 * Mbit/s. A smaller SO_SNDBUF would slow down a fast link.
 */
record SendQueue(int localPort, int remotePort) implements LongSupplier {
  @Override
  public long getAsLong() {
    long bytes = find("/proc/net/tcp6");
    return bytes >= 0 ? bytes : find("/proc/net/tcp");
  }

  /** A row begins: number, local address, remote address, state (01: established), tx_queue. */
  private long find(String table) {
    Pattern row = Pattern.compile(":%04X \\w+:%04X 01 (\\w+):".formatted(localPort, remotePort));
    try (Stream<String> rows = Files.lines(Path.of(table))) {
      return rows.map(row::matcher)
          .filter(Matcher::find)
          .mapToLong(it -> Long.parseLong(it.group(1), 16))
          .findFirst()
          .orElse(-1);
    } catch (IOException | UncheckedIOException e) {
      return -1;
    }
  }
}
