package io.barnabas.backup;

import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.backup.CutRequest;
import io.barnabas.protocol.backup.CutResponse;
import io.barnabas.protocol.backup.CutResponse.CommitData;
import io.barnabas.protocol.backup.CutResponse.OutcomeData;
import io.barnabas.protocol.backup.CutResponse.PieceData;
import io.barnabas.protocol.backup.CutResponse.SavedLogData;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.SavedLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The inter-broker messages that create a restore point. A {@link CutRequest} or {@link
 * CutResponse} is sent as a tagged field of a WriteTxnMarkers message without markers, and
 * therefore needs ClusterAction. The backup's other messages are sent the same way, each under its
 * own tag.
 */
final class RestorePointProtocol {
  private static final int TAG = 10_000;
  // 10_001 is the tag of RewindProtocol.
  static final int POINT_TAG = 10_002;
  static final int SHUTDOWN_TAG = 10_003;
  static final int SEED_TAG = 10_004;
  static final short VERSION = 0;
  private static final int MAX_TEXT_CHARS = 2_000;

  private RestorePointProtocol() {}

  /**
   * The steps of a restore point, in order. All brokers finish a step before any starts the next.
   */
  enum Step {
    /** Finds the brokers that respond, before any transaction commit is held. */
    PREPARE,
    /** Holds transaction commits, and records the log start offsets. */
    HOLD,
    /** Records the end offsets of the group and share coordinators' logs. */
    GROUPS,
    /** Records the end offsets of ordinary topics. */
    RECORDS,
    /** Records the end offset of the schemas topic, and releases the held commits. */
    RELEASE,
    /** Uploads the records. The request is repeated until the upload is done. */
    SAVE,
    /** Announces the outcome, and abandons unfinished work. */
    END
  }

  /**
   * Asks a broker to run one step.
   *
   * @param value for END, the time of the newest complete point; otherwise the restore point's
   *     number
   * @param text for SAVE, {@link #LIST_ALL} or empty; for END, why this point is not complete
   */
  record Request(Step step, long cutId, long value, String text) {
    /** Asks for a check that the bucket has all objects. */
    static final String LIST_ALL = "list-all";

    WriteTxnMarkersRequest encode() {
      var data = new CutRequest().step(step.name()).cutId(cutId).value(value).text(shortened(text));
      return new WriteTxnMarkersRequest().unknownTaggedFields(field(TAG, data));
    }

    static Optional<Request> in(WriteTxnMarkersRequest request) {
      return find(request.unknownTaggedFields(), TAG, bytes -> of(CutRequest.read(bytes, VERSION)));
    }

    private static Request of(CutRequest data) {
      return new Request(Step.valueOf(data.step()), data.cutId(), data.value(), data.text());
    }
  }

  /**
   * The result of saving one partition.
   *
   * @param trouble why the partition was not saved as of the cut; empty on success
   */
  record Outcome(SavedLog.Key key, int leaderEpoch, Optional<SavedLog> saved, String trouble) {
    private OutcomeData toData() {
      return new OutcomeData()
          .topic(key.topic())
          .topicId(key.topicId())
          .partition(key.partition())
          .leaderEpoch(leaderEpoch)
          .saved(saved.stream().map(RestorePointProtocol::logData).toList())
          .trouble(shortened(trouble));
    }

    private static Outcome of(OutcomeData data) {
      return new Outcome(
          new SavedLog.Key(data.topic().intern(), data.topicId(), data.partition()),
          data.leaderEpoch(),
          data.saved().stream().findFirst().map(RestorePointProtocol::logOf),
          data.trouble());
    }
  }

  /**
   * A transaction that its coordinator has decided to commit, but whose marker may lie beyond the
   * cut.
   */
  record Commit(TopicPartition partition, long producerId) {
    private CommitData toData() {
      return new CommitData()
          .topic(partition.topic())
          .partition(partition.partition())
          .producerId(producerId);
    }

    private static Commit of(CommitData data) {
      return new Commit(new TopicPartition(data.topic(), data.partition()), data.producerId());
    }
  }

  /**
   * A broker's response to a step.
   *
   * @param refusal why the broker does not participate; empty if it does
   * @param isDone false if SAVE is still running, or if a transaction commit progressed before
   *     RELEASE
   * @param settings a digest of the settings that must be equal on all brokers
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
      var data =
          new CutResponse()
              .refusal(shortened(refusal))
              .isDone(isDone)
              .imageOffset(imageOffset)
              .settings(settings)
              .outcomes(outcomes.stream().map(Outcome::toData).toList())
              .commits(commits.stream().map(Commit::toData).toList());
      return new WriteTxnMarkersResponse().unknownTaggedFields(field(TAG, data));
    }

    static Response in(WriteTxnMarkersResponse response) {
      return find(
              response.unknownTaggedFields(), TAG, bytes -> of(CutResponse.read(bytes, VERSION)))
          .orElse(refused("it has no backup, or denies ClusterAction"));
    }

    private static Response of(CutResponse data) {
      return new Response(
          data.refusal(),
          data.isDone(),
          data.imageOffset(),
          data.settings(),
          data.outcomes().stream().map(Outcome::of).toList(),
          data.commits().stream().map(Commit::of).toList());
    }
  }

  private static SavedLogData logData(SavedLog log) {
    return new SavedLogData()
        .timeMs(log.timeMs())
        .startOffset(log.startOffset())
        .endOffset(log.endOffset())
        .catalogNumber(log.merged().catalog().number())
        .catalogId(log.merged().catalog().id())
        .catalogEndOffset(log.merged().endOffset())
        .expiredNumber(log.merged().expiredNumber())
        .tail(log.tail().stream().map(RestorePointProtocol::pieceData).toList())
        .committedProducerIds(log.committed());
  }

  private static SavedLog logOf(SavedLogData data) {
    var catalog = new Attempt(data.catalogNumber(), data.catalogId());
    return new SavedLog(
        data.timeMs(),
        data.startOffset(),
        data.endOffset(),
        new SavedLog.Merged(catalog, data.catalogEndOffset(), data.expiredNumber()),
        data.tail().stream().map(RestorePointProtocol::pieceOf).toList(),
        List.copyOf(data.committedProducerIds()));
  }

  private static PieceData pieceData(SavedLog.Piece piece) {
    return new PieceData()
        .packNumber(piece.pack().number())
        .packId(piece.pack().id())
        .position(piece.position())
        .sizeBytes(piece.sizeBytes())
        .crc(piece.crc())
        .endOffset(piece.endOffset());
  }

  private static SavedLog.Piece pieceOf(PieceData data) {
    var pack = new Attempt(data.packNumber(), data.packId());
    return new SavedLog.Piece(
        pack, data.position(), data.sizeBytes(), data.crc(), data.endOffset());
  }

  static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS));
  }

  static List<RawTaggedField> field(int tag, Message message) {
    MessageWriter out = new MessageWriter();
    message.write(out, VERSION);
    return List.of(new RawTaggedField(tag, out.toOutbound().bytes()));
  }

  static <T> Optional<T> find(
      List<RawTaggedField> fields, int tag, Function<ByteBuffer, T> reader) {
    try {
      return TaggedFields.find(fields, tag).map(reader);
    } catch (MalformedMessageException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
