package io.barnabas.cli.dump;

import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.journal.JournalInspection;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.RecoveredAppend;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds what the journal of a log directory has of one log. While a broker runs, and when it was
 * killed, the newest records may be there only.
 */
record JournaledLog(Path directory, JournalKey key) {

  /** The log that a file belongs to; empty if it does not lie in the folder of a partition. */
  static Optional<JournaledLog> of(Path file) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    Path directory = folder == null ? null : folder.getParent();
    if (folder == null || directory == null) {
      return Optional.empty();
    }
    Path metadata = folder.resolve(PartitionMetadata.FILE_NAME);
    Optional<PartitionFolder> parsed = PartitionFolder.parse(folder.getFileName().toString());
    if (parsed.isEmpty() || !Files.exists(metadata)) {
      return Optional.empty();
    }
    Uuid topicId;
    try {
      ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(metadata));
      topicId = PartitionMetadata.decode(metadata, content).topicId();
    } catch (MalformedFileException e) {
      return Optional.empty(); // which keeps nobody from looking at the log itself
    }
    return parsed
        .map(PartitionFolder::topicPartition)
        .map(name -> new JournalKey(topicId, name.topic(), name.partition()))
        .map(key -> new JournaledLog(directory, key));
  }

  /** What is there of the segment that begins at an offset, oldest first. */
  List<RecoveredAppend> appends(long baseOffset) throws IOException {
    return new JournalInspection(new NioVolume())
        .appendsOf(directory, key).stream()
            .filter(append -> append.span().segmentBaseOffset() == baseOffset)
            .filter(append -> !append.span().isSyncMark())
            .toList();
  }
}
