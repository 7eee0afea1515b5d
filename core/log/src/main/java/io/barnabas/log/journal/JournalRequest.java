package io.barnabas.log.journal;

import io.barnabas.environment.Shard;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Lists what logs ask of the journal; those of one log are done in the order asked. */
sealed interface JournalRequest {
  /**
   * An entry for a file. The shards encode it, as all of them share the journal's one thread.
   *
   * @param header all of the entry but its batches
   * @param batches only read, until the request is done
   */
  record Write(JournalKey key, ByteBuffer header, List<ByteBuffer> batches, int sizeBytes)
      implements JournalRequest {}

  /**
   * What a log has in files up to that of a sequence number is durable elsewhere.
   *
   * @param flushedOffset all below it is durable in the log's segments
   */
  record Release(JournalKey key, long upToSequence, long flushedOffset) implements JournalRequest {}

  /** What other logs than these have in files up to a sequence number is of no use any more. */
  record ReleaseOthers(Set<JournalKey> keys, long upToSequence) implements JournalRequest {}

  /** Somebody wants to hear of files that are begun. */
  record Subscribe(Shard shard, LongConsumer onFileBegun) implements JournalRequest {}

  /** A shard has flushed every log that it can flush, for the files up to a sequence number. */
  record Flushed(int shard, long upToSequence) implements JournalRequest {}

  /** A compaction has ended, with a copy or a failure. */
  record Compacted(@Nullable CompactedFile copy, @Nullable Throwable failure)
      implements JournalRequest {}

  /**
   * Continues in a new file, so that the older ones can be deleted.
   *
   * @param isRepeated whether nothing was erased since the last such request
   */
  record Purge(boolean isRepeated) implements JournalRequest {}

  /** The end of this run. */
  record End() implements JournalRequest {}
}
