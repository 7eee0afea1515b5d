package io.barnabas.cli.verify;

import io.barnabas.environment.Volume;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.journal.JournalInspection;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The topic id of a partition directory, used to find its journal entries. If a crash lost
 * partition.metadata, the id comes from the journal, provided that the journal has only one topic
 * of that name.
 *
 * @param id zero if unknown
 * @param corruption what is wrong with partition.metadata, unless a broker would repair it
 */
record StoredTopicId(Uuid id, Optional<String> corruption) {

  static StoredTopicId read(
      Volume volume, Path folder, TopicPartition partition, JournalInspection.Content journal)
      throws IOException {
    Path file = folder.resolve(PartitionMetadata.FILE_NAME);
    ByteBuffer content = volume.exists(file) ? volume.readFully(file) : ByteBuffer.allocate(0);
    Uuid journaled = journaled(partition, journal);
    PartitionMetadata expected = new PartitionMetadata(journaled);
    if (PartitionMetadata.isTorn(content) || expected.isGarbledIn(content.duplicate())) {
      return new StoredTopicId(journaled, Optional.empty());
    }
    try {
      return new StoredTopicId(PartitionMetadata.decode(file, content).topicId(), Optional.empty());
    } catch (MalformedFileException e) {
      return new StoredTopicId(journaled, Optional.ofNullable(e.getMessage()));
    }
  }

  private static Uuid journaled(TopicPartition partition, JournalInspection.Content journal) {
    List<Uuid> ids =
        journal.keys().stream()
            .filter(it -> new TopicPartition(it.topic(), it.partition()).equals(partition))
            .filter(it -> !journal.logs().apply(it).appends().isEmpty())
            .map(JournalKey::topicId)
            .toList();
    return ids.size() == 1 ? ids.getFirst() : Uuid.ZERO;
  }
}
