package io.barnabas.conformance.aged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A client's running reader process, which reads each log from each of the log's starts. */
final class Reader implements AutoCloseable {
  /** kafka-python 2.0 hands transaction markers to the application, on Kafka too. */
  private static final Pattern MARKER = Pattern.compile("\\d+ 0000000[01] \\w+");

  private record Read(AgedLog log, String start, List<String> lines) {}

  private final Client client;
  private final Map<String, Read> reads = new LinkedHashMap<>();
  private final Process process;
  private final Path errors;
  private final InputStream output;
  private String partialLine = "";
  private int markers;

  Reader(Client client, List<AgedLog> logs, Path folder) throws IOException {
    this.client = client;
    for (AgedLog log : logs) {
      for (String start : log.starts()) {
        reads.put(
            String.join("/", log.endpoint().server(), log.topic(), start),
            new Read(log, start, new ArrayList<>()));
      }
    }
    Path file = Files.createTempFile(folder, client.name(), ".records");
    errors = Path.of(file + ".errors");
    process =
        new ProcessBuilder(
                Stream.concat(client.command().stream(), reads.keySet().stream()).toList())
            .redirectOutput(file.toFile())
            .redirectError(errors.toFile())
            .start();
    output = Files.newInputStream(file);
  }

  Client client() {
    return client;
  }

  /** Returns how many transaction markers kafka-python has delivered as records. */
  int markers() {
    return markers;
  }

  /** Takes in the new output, and returns whether a read has advanced. */
  boolean poll() throws IOException {
    assertThat(process.isAlive()).as("%s runs: %s", client, Files.readString(errors)).isTrue();
    String text = partialLine + new String(output.readAllBytes(), UTF_8);
    int end = text.lastIndexOf('\n') + 1;
    partialLine = text.substring(end);
    boolean advanced = false;
    for (String line : text.substring(0, end).lines().toList()) {
      String[] parts = line.split(" ", 2);
      Read read = reads.get(parts[0]);
      if (read == null) {
        System.out.println(client + " logged: " + line);
      } else if (client == Client.KAFKA_PYTHON && MARKER.matcher(parts[1]).matches()) {
        markers++;
      } else {
        read.lines().add(parts[1]);
        advanced = true;
      }
    }
    return advanced;
  }

  /** Whether a read is right so far, but incomplete. */
  boolean isBehind() {
    return reads.values().stream()
        .anyMatch(
            it -> matching(it) == it.lines().size() && it.lines().size() < expected(it).size());
  }

  /** Describes the wrong or incomplete reads, by topic. */
  Map<String, String> failures() {
    Map<String, String> failures = new TreeMap<>();
    for (Read read : reads.values()) {
      if (!read.lines().equals(expected(read))) {
        int right = matching(read);
        failures.merge(
            read.log().topic(),
            "from %s: %d of %d records, then %s%n"
                .formatted(
                    read.start(),
                    right,
                    expected(read).size(),
                    right < read.lines().size() ? read.lines().get(right) : "nothing"),
            String::concat);
      }
    }
    return failures;
  }

  private List<String> expected(Read read) {
    return read.log().linesFrom(read.start(), client.readsCommitted());
  }

  private int matching(Read read) {
    int mismatch = Arrays.mismatch(read.lines().toArray(), expected(read).toArray());
    return mismatch < 0 ? read.lines().size() : mismatch;
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    output.close();
  }
}
