package io.barnabas.backup;

import static io.barnabas.backup.RestorePointProtocol.POINT_TAG;
import static io.barnabas.backup.RestorePointProtocol.SEED_TAG;
import static io.barnabas.backup.RestorePointProtocol.SHUTDOWN_TAG;
import static io.barnabas.backup.RestorePointProtocol.VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.Message;
import io.barnabas.protocol.backup.PointRequest;
import io.barnabas.protocol.backup.PointResponse;
import io.barnabas.protocol.backup.ReplicaSeedRequest;
import io.barnabas.protocol.backup.ReplicaSeedResponse;
import io.barnabas.protocol.backup.ShutdownRequest;
import io.barnabas.protocol.backup.ShutdownResponse;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Pins the messages that 0.6.0 and 0.7.0 added to WriteTxnMarkers. The bytes must never change. No
 * two fields have the same value, so that swapped fields are detected.
 */
class ReleasedBackupWireTest {
  private static final Uuid ID = new Uuid(1, 2);
  private static final String ID_BYTES = "0000000000000001 0000000000000002";

  @Test
  void theTags() {
    assertThat(List.of(POINT_TAG, SHUTDOWN_TAG, SEED_TAG)).containsExactly(10_002, 10_003, 10_004);
  }

  @Test
  void aRequestForASeed() {
    assertSentAs(
        new ReplicaSeedRequest().topicId(ID).partition(3).leaderEpoch(4).uploadsTail(true),
        ID_BYTES + "00000003 00000004 01 00 00",
        it -> ReplicaSeedRequest.read(it, VERSION));
  }

  @Test
  void aRequestForTheEndOfTiering() {
    assertSentAs(
        new ReplicaSeedRequest().topicId(ID).partition(3).checksTiering(true),
        ID_BYTES + "00000003 00000000 00 01 00",
        it -> ReplicaSeedRequest.read(it, VERSION));
  }

  @Test
  void aRequestOfAFollowerThatReadsTheBucket() {
    assertSentAs(
        new ReplicaSeedRequest().topicId(ID).partition(3).leaderEpoch(4).readsBucket(true),
        ID_BYTES + "00000003 00000004 00 00 01 00 01 01",
        it -> ReplicaSeedRequest.read(it, VERSION));
  }

  @Test
  void theLocalStartOfAReplica() {
    assertSentAs(
        new ReplicaSeedResponse().isPending(true).firstLocalOffset(2),
        "01 01 0000000000000000 01 01 01 00 08 0000000000000002",
        it -> ReplicaSeedResponse.read(it, VERSION));
  }

  /** The catalog and the producer snapshot have their stored formats. */
  @Test
  void aSeed() {
    assertSentAs(
        new ReplicaSeedResponse()
            .isPending(true)
            .refusal("é")
            .localStartOffset(2)
            .catalog(bytes("0a"))
            .producers(bytes("0b0c")),
        "01 03c3a9 0000000000000002 020a 030b0c 00",
        it -> ReplicaSeedResponse.read(it, VERSION));
  }

  @Test
  void aRequestForARestorePoint() {
    var request = new PointRequest().timeoutMs(2).ticket(3).listsAll(true);
    var sent =
        new WriteTxnMarkersRequest()
            .unknownTaggedFields(field(10_002, "00000002 0000000000000003 01 00"));
    assertThat(PointRequests.encode(request)).isEqualTo(sent);
    assertThat(PointRequests.askedIn(sent)).contains(request);
  }

  @Test
  void theResultOfARestorePoint() {
    assertSentAs(
        new PointResponse().ticket(2).id("a").timeMs(3).hasCommits(true).trouble("é"),
        "0000000000000002 0261 0000000000000003 01 03c3a9 00",
        it -> PointResponse.read(it, VERSION));
  }

  @Test
  void theTextThatAsksForAListingOfAllObjects() {
    assertThat(RestorePointProtocol.Request.LIST_ALL).isEqualTo("list-all");
  }

  @Test
  void aShutdown() {
    var partition = new ShutdownRequest.PartitionData().topic("a").topicId(ID).partition(3);
    assertSentAs(
        new ShutdownRequest()
            .brokers(List.of(4, 5))
            .partitions(List.of(partition))
            .savedMs(6)
            .hasCommits(true),
        "03 00000004 00000005 02 0261" + ID_BYTES + "00000003 00 0000000000000006 01 00",
        it -> ShutdownRequest.read(it, VERSION));
    assertSentAs(
        new ShutdownResponse().isStopping(true).offsetSum(2),
        "01 0000000000000002 00",
        it -> ShutdownResponse.read(it, VERSION));
  }

  @Test
  void aBrokerRespondsUnderTheTagOfEachRequest() {
    BackedUpNode node = new BackedUpNode().start();

    assertThat(ask(node, field(10_002, "00000000 0000000000000000 00 00")))
        .map(RawTaggedField::tag)
        .containsExactly(10_002);
    assertThat(ask(node, field(10_003, "02 00000009 01 0000000000000000 00 00")))
        .isEqualTo(field(10_003, "00 0000000000000000 00"));
    // The topic is unknown, so the broker can't tell that its tiering has ended.
    assertThat(ask(node, field(10_004, ID_BYTES + "00000003 00000000 00 01 00")))
        .isEqualTo(field(10_004, "01 01 0000000000000000 01 01 00"));
  }

  private static List<RawTaggedField> ask(BackedUpNode node, List<RawTaggedField> fields) {
    WriteTxnMarkersResponse response =
        node.client.ask(1, new WriteTxnMarkersRequest().unknownTaggedFields(fields));
    return response.unknownTaggedFields();
  }

  private static <T extends Message> void assertSentAs(
      T message, String hex, Function<ByteBuffer, T> reader) {
    assertThat(RestorePointProtocol.field(0, message)).isEqualTo(field(0, hex));
    assertThat(RestorePointProtocol.find(field(0, hex), 0, reader)).contains(message);
  }

  private static List<RawTaggedField> field(int tag, String hex) {
    return List.of(new RawTaggedField(tag, bytes(hex)));
  }

  private static ByteBuffer bytes(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
  }
}
