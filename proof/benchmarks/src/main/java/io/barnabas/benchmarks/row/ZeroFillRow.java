package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reports how many bytes the journal has zero-filled so far. Each file is filled once, as it grows.
 * A missing file number counts as a full file that has been deleted.
 */
record ZeroFillRow() implements Row {
  private static final String SUFFIX = ".journal";

  @Override
  public String name() {
    return "zero-fill";
  }

  @Override
  public void measure(Session session) throws IOException {
    NavigableMap<Integer, Long> sizes = new TreeMap<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(session.broker().folder().resolve("data"), "*" + SUFFIX)) {
      for (Path file : files) {
        String number = file.getFileName().toString().replace(SUFFIX, "");
        sizes.put(Integer.parseInt(number), Files.size(file));
      }
    }
    if (!sizes.isEmpty()) {
      long deletedBytes = (sizes.lastKey() - sizes.size()) * Collections.max(sizes.values());
      long keptBytes = sizes.values().stream().mapToLong(Long::longValue).sum();
      session.record(Metric.ZERO_FILL, (deletedBytes + keptBytes) / 1e6);
    }
  }
}
