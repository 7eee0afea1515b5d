package io.barnabas.quorum;

import io.barnabas.protocol.Message;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.snapshot.SnapshotReader;

/** Hands on what the Raft library tells, in order. On its thread. */
final class CommitListener implements RaftClient.Listener<Message> {
  private final Sink sink;
  private long nextOffset;

  /** Takes what was committed. */
  interface Sink {
    /** Replaces all that came before. */
    void onSnapshot(long endOffset, int epoch, List<Message> records);

    /** What the directory was formatted with; it is in no log yet. */
    void onBootstrap(List<Message> records);

    /** One batch of at least one record. */
    void onBatch(Batch<Message> batch);

    /** A leader was found, or the last one is gone. */
    void onLeader(LeaderAndEpoch leader);
  }

  CommitListener(Sink sink) {
    this.sink = sink;
  }

  /** The offset behind the last record that was heard of. */
  long nextOffset() {
    return nextOffset;
  }

  @Override
  public void handleCommit(BatchReader<Message> reader) {
    try (reader) {
      while (reader.hasNext()) {
        Batch<Message> batch = reader.next();
        if (!batch.records().isEmpty()) {
          sink.onBatch(batch);
        }
        nextOffset = batch.lastOffset() + 1;
      }
    }
  }

  @Override
  public void handleLoadSnapshot(SnapshotReader<Message> reader) {
    nextOffset = reader.snapshotId().offset();
    sink.onSnapshot(nextOffset, reader.snapshotId().epoch(), readAll(reader));
  }

  @Override
  public void handleLoadBootstrap(SnapshotReader<Message> reader) {
    sink.onBootstrap(readAll(reader));
  }

  private static List<Message> readAll(SnapshotReader<Message> reader) {
    try (reader) {
      List<Message> records = new ArrayList<>();
      reader.forEachRemaining(batch -> records.addAll(batch.records()));
      return records;
    }
  }

  @Override
  public void handleLeaderChange(LeaderAndEpoch leader) {
    sink.onLeader(leader);
  }
}
