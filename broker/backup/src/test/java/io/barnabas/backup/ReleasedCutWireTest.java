package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.backup.RestorePointProtocol.Commit;
import io.barnabas.backup.RestorePointProtocol.Outcome;
import io.barnabas.backup.RestorePointProtocol.Request;
import io.barnabas.backup.RestorePointProtocol.Response;
import io.barnabas.backup.RestorePointProtocol.Step;
import io.barnabas.broker.rewind.RewindProtocol;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.backup.RewindRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.SavedLog;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Pins the restore point messages of the previous release. No two fields have the same value, so
 * that swapped fields are detected.
 */
class ReleasedCutWireTest {
  private static final Map<Step, String> STEPS =
      Map.of(
          Step.PREPARE, "000750524550415245000000000000000100000000000000020005c3a9e282ac",
          Step.HOLD, "0004484f4c44000000000000000100000000000000020005c3a9e282ac",
          Step.GROUPS, "000647524f555053000000000000000100000000000000020005c3a9e282ac",
          Step.RECORDS, "00075245434f524453000000000000000100000000000000020005c3a9e282ac",
          Step.RELEASE, "000752454c45415345000000000000000100000000000000020005c3a9e282ac",
          Step.SAVE, "000453415645000000000000000100000000000000020005c3a9e282ac",
          Step.END, "0003454e44000000000000000100000000000000020005c3a9e282ac");

  private static final SavedLog SAVED =
      new SavedLog(
          7,
          8,
          9,
          new SavedLog.Merged(new Attempt(10, 11), 12, 13),
          List.of(new SavedLog.Piece(new Attempt(14, -15), 16, 17, 18, 19)),
          List.of(20L, 21L));
  private static final Response RESPONSE =
      new Response(
          "a",
          true,
          1,
          2,
          List.of(
              new Outcome(new SavedLog.Key("b", new Uuid(3, 4), 5), 6, Optional.of(SAVED), ""),
              new Outcome(new SavedLog.Key("c", new Uuid(22, 23), 24), 25, Optional.empty(), "d")),
          List.of(new Commit(new TopicPartition("e", 26), 27)));

  private static final String RESPONSE_BYTES =
      """
      0001610100000000000000010000000200000002000162000000000000000300000000000000040000000500
      00000600000001000000000000000700000000000000080000000000000009000000000000000a0000000000
      00000b000000000000000c000000000000000d00000001000000000000000efffffffffffffff10000001000
      0000110000001200000000000000130000000200000000000000140000000000000015000000016300000000
      000000160000000000000017000000180000001900000000000164000000010001650000001a000000000000
      001b
      """;
  private static final String UNFINISHED_BYTES = "0000000000000000000001000000020000000000000000";

  @Test
  void theRequestOfEveryStep() {
    STEPS.forEach(
        (step, hex) -> {
          var request = new Request(step, 1, 2, "é€");
          assertThat(request.encode()).isEqualTo(request(hex));
          assertThat(Request.in(request(hex))).contains(request);
        });
  }

  @Test
  void aResponse() {
    assertSentAs(RESPONSE, RESPONSE_BYTES);
    assertSentAs(new Response("", false, 1, 2, List.of(), List.of()), UNFINISHED_BYTES);
  }

  @Test
  void aRewind() {
    var end =
        new RewindRequest.RefilledEnd()
            .topicId(new Uuid(3, 4))
            .partition(5)
            .leaderEpoch(6)
            .endOffset(7);
    var rewind = new RewindRequest().coordinators(2).ends(List.of(end));
    String hex = "00000002000000010000000000000003000000000000000400000005000000060000000000000007";
    var sent = new WriteTxnMarkersRequest().unknownTaggedFields(field(10_001, hex));
    assertThat(RewindProtocol.encode(rewind)).isEqualTo(sent);
    assertThat(RewindProtocol.requestIn(sent)).contains(rewind);
  }

  private static void assertSentAs(Response response, String hex) {
    assertThat(response.encode()).isEqualTo(response(hex));
    assertThat(Response.in(response(hex))).isEqualTo(response);
  }

  @Test
  void aLongTextIsShortenedEvenInsideASurrogatePair() {
    String text = "a" + Character.toString(0x1F600).repeat(40_000);

    assertThat(Response.in(Response.refused(text).encode()).refusal())
        .hasSize(2_000)
        .startsWith(text.substring(0, 1_999));
  }

  @Test
  void aTruncatedMessageOrAnUnknownStepCountsAsAbsent() {
    assertThat(Request.in(request("0003454e4400"))).isEmpty();
    assertThat(Request.in(request("000158" + "00".repeat(18)))).isEmpty();
    assertThat(Request.in(new WriteTxnMarkersRequest())).isEmpty();
    assertThat(Response.in(response("000001")))
        .isEqualTo(Response.in(new WriteTxnMarkersResponse()));
    assertThat(Response.in(new WriteTxnMarkersResponse()).refusal()).isNotEmpty();
  }

  private static WriteTxnMarkersRequest request(String hex) {
    return new WriteTxnMarkersRequest().unknownTaggedFields(field(10_000, hex));
  }

  private static WriteTxnMarkersResponse response(String hex) {
    return new WriteTxnMarkersResponse().unknownTaggedFields(field(10_000, hex));
  }

  private static List<RawTaggedField> field(int tag, String hex) {
    byte[] bytes = HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
    return List.of(new RawTaggedField(tag, ByteBuffer.wrap(bytes)));
  }
}
