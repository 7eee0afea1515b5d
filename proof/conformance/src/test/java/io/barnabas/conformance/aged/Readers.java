package io.barnabas.conformance.aged;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs the readers of several clients side by side. */
final class Readers {
  /** A read has stalled after this time without records. A fetch of kafka-go may wait for 10 s. */
  private static final long STALL_NS = TimeUnit.SECONDS.toNanos(40);

  private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private Readers() {}

  /**
   * Reads the logs to their ends, and then one new record of each. That record shows that a client
   * has survived the log's tail, and has got nothing more from it.
   *
   * @return the ended readers
   */
  static List<Reader> read(List<Client> clients, List<AgedLog> logs, Path folder)
      throws IOException {
    List<Reader> readers = new ArrayList<>();
    try {
      for (Client client : clients) {
        readers.add(new Reader(client, logs, folder));
      }
      awaitEnd(readers);
      logs.forEach(AgedLog::append);
      awaitEnd(readers);
      return readers;
    } finally {
      for (Reader reader : readers) {
        reader.close();
      }
    }
  }

  /** Describes the failures, by client and topic, as in {@code KAFKAJS hot-keys}. */
  static Map<String, String> failures(List<Reader> readers) {
    Map<String, String> all = new TreeMap<>();
    for (Reader reader : readers) {
      reader
          .failures()
          .forEach((topic, failure) -> all.put(reader.client() + " " + topic, failure));
    }
    return all;
  }

  private static void awaitEnd(List<Reader> readers) throws IOException {
    long advancedNs = System.nanoTime();
    while (readers.stream().anyMatch(Reader::isBehind)
        && System.nanoTime() - advancedNs < STALL_NS) {
      LockSupport.parkNanos(POLL_NS);
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("Unfinished reads: " + failures(readers));
      }
      for (Reader reader : readers) {
        if (reader.poll()) {
          advancedNs = System.nanoTime();
        }
      }
    }
  }
}
