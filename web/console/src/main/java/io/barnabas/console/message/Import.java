package io.barnabas.console.message;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.RecordMetadata;
import io.barnabas.client.produce.Sent;
import io.barnabas.console.audit.UnconfirmedChangeException;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Upload;
import io.barnabas.observability.status.ConsoleMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks every line of a file against a topic's rules, and only then writes them. Single-use. */
final class Import {
  /** The objects that each unacknowledged message keeps in memory, besides its bytes. */
  private static final int PENDING_BYTES = 256;

  private static final int LINES_PER_REPORT = 100;

  private final String topic;
  private final Upload upload;
  private final Partitioning partitioning;
  private final ImportProgress progress;
  private final ImportRules rules;

  /** Both passes judge by one moment, or the second could refuse what the first let through. */
  private final long nowMs = System.currentTimeMillis();

  private final Deque<Pending> pending = new ArrayDeque<>();
  private long pendingBytes;
  private long total;
  private int highestPartition;
  private long written;

  /** All messages up to this line are written. */
  private int wholeUpTo;

  private @Nullable String failure;

  private record Pending(Sent sent, int line, long bytes) {}

  Import(Cluster cluster, Request request, ImportProgress progress) {
    this.topic = cluster.topic(request.name("topic")).name();
    this.upload = request.upload();
    this.partitioning = Partitioning.of(request);
    this.progress = progress;
    this.rules = ImportRules.of(cluster, topic, request.text("times"));
  }

  /** Returns the number of messages. */
  long run(Cluster cluster, ImportFile file) throws IOException {
    long size = file.size();
    file.read(
        (message, _) -> {
          rules.check(rules.recordOf(message, topic, nowMs));
          highestPartition =
              Math.max(highestPartition, Objects.requireNonNullElse(message.partition(), 0));
          if (total++ % LINES_PER_REPORT == 0 && !isStopped()) {
            progress.report(ImportProgress.Phase.CHECKING, file.position(), size);
          }
          return !isStopped();
        });
    boolean keeps = partitioning.keeps(cluster, topic, highestPartition);
    requireLeaders(cluster);
    if (isStopped()) {
      var _ = progress.cancel();
    }
    progress.report(ImportProgress.Phase.WRITING, 0, total);
    write(cluster, file, keeps);
    if (written < total) {
      throw incomplete();
    }
    return written;
  }

  private void requireLeaders(Cluster cluster) {
    for (PartitionView partition : cluster.topic(topic).partitions()) {
      if (!partition.hasLeader()) {
        throw new ClientException(
            "nothing was sent: partition %d is offline. Start the brokers that have its replicas"
                .formatted(partition.index()));
      }
    }
  }

  private boolean isStopped() {
    return progress.isCancelled() || !upload.isAwaited().getAsBoolean();
  }

  private void write(Cluster cluster, ImportFile file, boolean keeps) throws IOException {
    try (Producer<ByteBuffer, ByteBuffer> producer = Sending.open(cluster)) {
      file.read(
          (message, line) -> {
            try {
              MessageLine placed = keeps ? message : message.withoutPartition();
              var record = rules.recordOf(placed, topic, nowMs);
              long bytes = PENDING_BYTES + ImportRules.batchBytes(record);
              pending.add(new Pending(producer.send(record), line, bytes));
              pendingBytes += bytes;
            } catch (ClientException e) {
              settle(0);
              fail(line, e);
            }
            settle(ConsoleMemory.MESSAGE_BYTES);
            return failure == null && !isStopped();
          });
      settle(0);
    }
  }

  /** Waits until at most so many bytes are unacknowledged. */
  private void settle(long leftBytes) {
    while (pendingBytes > leftBytes) {
      Pending oldest = pending.remove();
      pendingBytes -= oldest.bytes();
      try {
        RecordMetadata _ = oldest.sent().await();
        wholeUpTo = failure == null ? oldest.line() : wholeUpTo;
        progress.report(ImportProgress.Phase.WRITING, ++written, total);
      } catch (ClientException e) {
        fail(oldest.line(), e);
      }
    }
  }

  private void fail(int line, ClientException cause) {
    if (failure == null) {
      failure = "The batch with line %d failed: %s".formatted(line, cause.getMessage());
    }
  }

  private ClientException incomplete() {
    String upTo = wholeUpTo == 0 ? "" : ", among them all up to line " + wholeUpTo;
    return UnconfirmedChangeException.ofPart(
        failure == null
            ? "the import was cancelled: %d of %d messages were written, up to line %d"
                .formatted(written, total, wholeUpTo)
            : "the import is incomplete: %d of %d messages were acknowledged%s. %s"
                .formatted(written, total, upTo, failure));
  }
}
