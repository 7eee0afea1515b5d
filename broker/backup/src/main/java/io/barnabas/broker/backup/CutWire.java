package io.barnabas.broker.backup;

import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.replication.backup.Fields;
import io.barnabas.replication.backup.SavedLog;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * What brokers tell each other to make a restore point. It is a tagged field of a WriteTxnMarkers
 * without markers, and so needs ClusterAction.
 */
final class CutWire {
  private static final int TAG = 10_000;
  private static final int MAX_TEXT_CHARS = 2_000;

  private CutWire() {}

  /** In their order. All brokers have taken a step before any takes the next. */
  enum Step {
    /** Finds those that answer, before any commit waits. */
    PREPARE,
    /** Holds commits, and notes the logs' starts. */
    HOLD,
    /** Notes the ends of the logs of groups and share groups. */
    GROUPS,
    /** Notes the ends of the topics. */
    RECORDS,
    /** Notes the end of the schemas, and lets commits go on. */
    RELEASE,
    /** Uploads. It is asked again until it is done. */
    SAVE,
    /** Tells the outcome, and gives up what is still open. */
    END
  }

  /**
   * @param value for SAVE the point's number; for END the time of the newest complete point
   * @param text for END, why this point is not complete
   */
  record Request(Step step, long cutId, long value, String text) {
    WriteTxnMarkersRequest encode() {
      return new WriteTxnMarkersRequest()
          .unknownTaggedFields(
              field(
                  out -> {
                    out.writeUTF(step.name());
                    out.writeLong(cutId);
                    out.writeLong(value);
                    out.writeUTF(shortened(text));
                  }));
    }

    static Optional<Request> in(WriteTxnMarkersRequest request) {
      return find(
          request.unknownTaggedFields(),
          in ->
              new Request(Step.valueOf(in.readUTF()), in.readLong(), in.readLong(), in.readUTF()));
    }
  }

  /**
   * @param trouble why the partition is not as at the cut; empty if it is
   */
  record Outcome(SavedLog.Key key, int leaderEpoch, Optional<SavedLog> saved, String trouble) {
    private void write(DataOutput out) throws IOException {
      key.write(out);
      out.writeInt(leaderEpoch);
      Fields.writeList(out, saved.stream().toList(), SavedLog::write);
      out.writeUTF(shortened(trouble));
    }

    private static Outcome read(DataInput in) throws IOException {
      return new Outcome(
          SavedLog.Key.read(in),
          in.readInt(),
          Fields.readList(in, SavedLog::read).stream().findFirst(),
          in.readUTF());
    }
  }

  /** A decided commit, whose marker may lie beyond the cut. */
  record Commit(TopicPartition partition, long producerId) {
    private void write(DataOutput out) throws IOException {
      out.writeUTF(partition.topic());
      out.writeInt(partition.partition());
      out.writeLong(producerId);
    }

    private static Commit read(DataInput in) throws IOException {
      return new Commit(new TopicPartition(in.readUTF(), in.readInt()), in.readLong());
    }
  }

  /**
   * @param refusal why the broker takes no part; empty if it does
   * @param isDone false if SAVE goes on, or a commit has moved before RELEASE
   * @param settings a digest of those that all brokers must share
   */
  record Response(
      String refusal,
      boolean isDone,
      long imageOffset,
      int settings,
      List<Outcome> outcomes,
      List<Commit> commits) {
    static Response refused(String why) {
      return new Response(why, true, -1, 0, List.of(), List.of());
    }

    WriteTxnMarkersResponse encode() {
      return new WriteTxnMarkersResponse()
          .unknownTaggedFields(
              field(
                  out -> {
                    out.writeUTF(shortened(refusal));
                    out.writeBoolean(isDone);
                    out.writeLong(imageOffset);
                    out.writeInt(settings);
                    Fields.writeList(out, outcomes, Outcome::write);
                    Fields.writeList(out, commits, Commit::write);
                  }));
    }

    static Response in(WriteTxnMarkersResponse response) {
      return find(
              response.unknownTaggedFields(),
              in ->
                  new Response(
                      in.readUTF(),
                      in.readBoolean(),
                      in.readLong(),
                      in.readInt(),
                      Fields.readList(in, Outcome::read),
                      Fields.readList(in, Commit::read)))
          .orElse(refused("it has no backup, or denies ClusterAction"));
    }
  }

  static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS));
  }

  private static List<RawTaggedField> field(Fields.Writer writer) {
    return List.of(new RawTaggedField(TAG, ByteBuffer.wrap(Fields.write(writer))));
  }

  private static <T> Optional<T> find(List<RawTaggedField> fields, Fields.Reader<T> reader) {
    try {
      return fields.stream()
          .filter(it -> it.tag() == TAG)
          .findFirst()
          .map(it -> Fields.read(Fields.bytesOf(it.bytes().duplicate()), reader));
    } catch (UncheckedIOException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
