package io.barnabas.conformance.answers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Lets compaction or retention finish its work on a topic's only partition, and turns it off again.
 * No response shows the segments or the cleaner's progress, so this class reads the log directory.
 */
final class LogAging {
  private static final long LATEST = -1;
  private static final long EARLIEST = -2;

  private interface Condition {
    boolean holds() throws IOException;
  }

  private final Interview broker;
  private final Path directory;
  private final String topic;

  LogAging(Interview broker, Path directory, String topic) {
    this.broker = broker;
    this.directory = directory;
    this.topic = topic;
  }

  /** Cleans the segments below the last stable offset in one pass. */
  void compact() throws IOException {
    long end = baseOffsetOf(offsetAt(LATEST, true));
    if (end <= offsetAt(EARLIEST, false)) {
      return;
    }
    // Barnabas cleans only synced segments, and a second pass would already remove tombstones.
    await("sync", () -> checkpoint("recovery-point-offset-checkpoint") >= end);
    set("min.cleanable.dirty.ratio", 0);
    await("compaction", () -> checkpoint("cleaner-offset-checkpoint") >= end);
    set("min.cleanable.dirty.ratio", 1);
  }

  /** Waits for a limit that was just set: {@code retention.ms} or {@code retention.bytes}. */
  void expire(String config, long limit) throws IOException {
    if (config.equals("retention.ms")) {
      long young = offsetAt(System.currentTimeMillis() - limit, false);
      long start = young < 0 ? offsetAt(LATEST, false) : baseOffsetOf(young);
      await(config, () -> offsetAt(EARLIEST, false) >= start);
    } else {
      await(config, () -> bytesAfterFirstSegment() < limit);
    }
    set(config, -1);
  }

  /** May be too high while segments are deleted, but never too low. */
  private long bytesAfterFirstSegment() throws IOException {
    long all =
        ask("DescribeLogDirs 4 {topics: [{topic: '%s', partitions: [0]}]}".formatted(topic))
            .findPath("partitionSize")
            .asLong();
    long start = offsetAt(EARLIEST, false);
    NavigableMap<Long, Long> kept = segments().tailMap(start, true);
    return kept.size() < 2 ? 0 : all - kept.firstEntry().getValue();
  }

  private long baseOffsetOf(long offset) {
    return Objects.requireNonNullElse(segments().floorKey(offset), offset);
  }

  /** The sizes of the segment files, by base offset. */
  private NavigableMap<Long, Long> segments() {
    NavigableMap<Long, Long> sizes = new TreeMap<>();
    for (File file :
        directory.resolve(topic + "-0").toFile().listFiles((_, name) -> name.endsWith(".log"))) {
      sizes.put(Long.parseLong(file.getName().replace(".log", "")), file.length());
    }
    return sizes;
  }

  private long checkpoint(String name) throws IOException {
    Path file = directory.resolve(name);
    String entry = topic + " 0 ";
    return !Files.exists(file)
        ? 0
        : Files.readAllLines(file).stream()
            .filter(it -> it.startsWith(entry))
            .mapToLong(it -> Long.parseLong(it.substring(entry.length())))
            .findFirst()
            .orElse(0);
  }

  private long offsetAt(long timestamp, boolean isCommitted) throws IOException {
    return ask("ListOffsets 7 {replicaId: -1, isolationLevel: %d, topics: [{name: '%s', partitions: [{timestamp: %d}]}]}"
            .formatted(isCommitted ? 1 : 0, topic, timestamp))
        .findPath("offset")
        .asLong(-1);
  }

  private void set(String config, long value) throws IOException {
    ask(
        "IncrementalAlterConfigs 1 {resources: [{resourceType: 2, resourceName: '%s', configs: [{name: '%s', value: '%d'}]}]}"
            .formatted(topic, config, value));
  }

  /** Throws an {@link IllegalArgumentException} if a shrunk sequence lacks the topic. */
  private JsonNode ask(String request) throws IOException {
    JsonNode response = AnswerText.parse(broker.ask(request));
    if (!Workload.isSuccess(response)) {
      throw new IllegalArgumentException(request + " gives " + response);
    }
    return response;
  }

  private void await(String work, Condition isDone) throws IOException {
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!isDone.holds()) {
      assertThat(System.nanoTime())
          .as("waiting for %s of %s in %s", work, topic, directory)
          .isLessThan(endNs);
      Interview.pause(10);
    }
  }
}
