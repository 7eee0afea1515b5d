package io.barnabas.broker.storage;

import io.barnabas.broker.partition.CheckpointedOffsets;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.CheckpointFile;
import io.barnabas.log.directory.LogDirectory;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One checkpoint file: what it is meant to say, and what it is known to say, which differ while a
 * write is under way and after one has failed.
 */
final class KeptFile {
  private final LogDirectory directory;
  private final CheckpointFile kind;
  private final Map<TopicPartition, Long> meant;

  /** The partitions edited since the last complete write, with the offset that it gave them. */
  private Map<TopicPartition, Long> unsure = new HashMap<>();

  private long edits;

  KeptFile(LogDirectory directory, CheckpointFile kind) {
    this.directory = directory;
    this.kind = kind;
    this.meant = new HashMap<>(directory.checkpoint(kind));
  }

  boolean mayMention(TopicPartition partition) {
    return meant.containsKey(partition) || unsure.containsKey(partition);
  }

  void put(CheckpointedOffsets known) {
    long offset =
        switch (kind) {
          case RECOVERY_POINT -> known.recoveryPoint();
          case HIGH_WATERMARK -> known.highWatermark();
          case LOG_START_OFFSET -> known.logStartOffset();
          case CLEANER_OFFSET -> known.cleanedOffset();
        };
    boolean namesAll =
        kind == CheckpointFile.RECOVERY_POINT || kind == CheckpointFile.HIGH_WATERMARK;
    edit(known.identity().topicPartition(), namesAll || offset > 0 ? offset : null);
  }

  void remove(TopicPartition partition) {
    edit(partition, null);
  }

  private void edit(TopicPartition partition, @Nullable Long offset) {
    Long before = offset == null ? meant.remove(partition) : meant.put(partition, offset);
    if (!Objects.equals(before, offset)) {
      edits++;
      unsure.putIfAbsent(partition, before == null ? 0 : before);
    }
  }

  Stream<TopicPartition> partitions() {
    return meant.keySet().stream();
  }

  /** Writes the file, unless it says already what is meant. */
  CompletionStage<Void> write() {
    if (unsure.isEmpty()) {
      return Stages.done();
    }
    Map<TopicPartition, Long> changes = new HashMap<>();
    unsure.keySet().forEach(it -> changes.put(it, meant.getOrDefault(it, -1L)));
    long written = edits;
    return directory
        .update(kind, changes)
        .thenRun(() -> unsure = edits == written ? new HashMap<>() : unsure);
  }

  long offsetOf(TopicPartition partition) {
    return unsure.getOrDefault(partition, meant.getOrDefault(partition, 0L));
  }
}
