package io.barnabas.observability.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.topics.FailingClient;
import io.barnabas.observability.topics.ScheduleStatus;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.protocol.schedule.ScheduleDetailsRequest;
import io.barnabas.protocol.schedule.ScheduleDetailsResponse;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The tagged fields in which the nodes of the previous release report to other nodes, consoles and
 * tools. These bytes never change.
 */
class ReleasedStatusWireTest {
  @Test
  void theRestorePoints() {
    RawTaggedField request = text(10_000, "points 8");
    assertThat(BackupStatus.question(8)).isEqualTo(request);
    assertThat(BackupStatus.askedIn(List.of(request))).contains(8L);

    var status =
        new BackupStatus(
            new BackupStatus.Summary(1, 2, 3, 4, -5),
            List.of(new BackupStatus.Point(7, true), new BackupStatus.Point(6, false)),
            List.of("a b"),
            List.of("c d"));
    RawTaggedField response =
        text(
            10_000,
            "points 1 2 3 4 -5\npoint 7 complete\npoint 6 partial\ngap a b\ntrouble  c d\n");
    assertThat(status.encode()).isEqualTo(response);
    assertThat(BackupStatus.decode(List.of(response))).contains(status);
  }

  @Test
  void theRemoteStorage() {
    var status = new RemoteStatus(Map.of("a", "b c"), Map.of("d-1", 2L));
    RawTaggedField response = text(10_000, "trouble a b c\nsize d-1 2\n");
    assertThat(status.encode()).isEqualTo(response);
    assertThat(RemoteStatus.decode(response)).isEqualTo(status);
  }

  @Test
  void theSyncTimes() {
    assertThat(SyncTimes.request().unknownTaggedFields()).containsExactly(text(10_001, ""));
    assertThat(SyncTimes.areAskedIn(SyncTimes.request())).isTrue();

    var times =
        new SyncTimes(
            List.of(
                new SyncTimes.Directory("a", 1, true, "/b c"),
                new SyncTimes.Directory("d", 2, false, "/e")));
    var response =
        new DescribeLogDirsResponse()
            .unknownTaggedFields(List.of(text(10_001, "a 1 true /b c\nd 2 false /e")));
    assertThat(times.response()).isEqualTo(response);
    assertThat(SyncTimes.in(response)).isEqualTo(times);
  }

  @Test
  void theSyncTimesAfterAProbe() {
    var request = new DescribeLogDirsRequest().unknownTaggedFields(List.of(text(10_001, "\0")));
    assertThat(SyncTimes.requestAfterProbe().unknownTaggedFields())
        .isEqualTo(request.unknownTaggedFields());
    assertThat(SyncTimes.wantsProbeFirst(request)).isTrue();
    assertThat(SyncTimes.wantsProbeFirst(SyncTimes.request())).isFalse();

    var times =
        new SyncTimes(List.of(new SyncTimes.Directory("a", 1, false, "/b")), List.of("a", "c"));
    var response =
        new DescribeLogDirsResponse()
            .unknownTaggedFields(List.of(text(10_001, "a 1 false /b\ncalm a\ncalm c")));
    assertThat(times.response()).isEqualTo(response);
    assertThat(SyncTimes.in(response)).isEqualTo(times);
  }

  @Test
  void theCommitTimesOfTheDisks() {
    var uses = List.of(new DiskUsage.Use("journal", 1, 2));
    var disks =
        List.of(
            new DiskUsage("/a b", DiskUsage.IOPS, uses, new DiskUsage.Syncs(3, 4)),
            new DiskUsage("/c", "", List.of(), new DiskUsage.Syncs(5, 6)));
    String lines = "IOPS journal:1:2;syncs=3/4 /a b\n ;syncs=5/6 /c";
    var response = new DescribeLogDirsResponse().unknownTaggedFields(List.of(text(10_002, lines)));
    assertThat(DiskUsage.response(disks)).isEqualTo(response);
    assertThat(DiskUsage.in(response)).isEqualTo(disks);
  }

  @Test
  void theFactsOfANode() {
    var facts = new NodeFacts("0.7.0", 1, 2);
    var response =
        new DescribeClusterResponse()
            .unknownTaggedFields(List.of(text(10_000, "a"), text(10_001, "0.7.0\n1\n2")));
    assertThat(facts.addTo(new TaskStatus(List.of("a")).response())).isEqualTo(response);
    assertThat(NodeFacts.in(response)).contains(facts);
  }

  @Test
  void theUsageOfTheDisks() {
    var request = new DescribeLogDirsRequest().unknownTaggedFields(List.of(text(10_002, "")));
    assertThat(DiskUsage.isAskedIn(request)).isTrue();

    var uses = List.of(new DiskUsage.Use("write-back", 1, 2), new DiskUsage.Use("journal", 3, 4));
    var disks =
        List.of(
            new DiskUsage("/a b", DiskUsage.THROUGHPUT, uses),
            new DiskUsage("/c", DiskUsage.IOPS, uses.subList(1, 2)),
            new DiskUsage("/d", "", List.of()));
    String lines = "throughput write-back:1:2,journal:3:4 /a b\nIOPS journal:3:4 /c\n  /d";
    var response = new DescribeLogDirsResponse().unknownTaggedFields(List.of(text(10_002, lines)));
    assertThat(DiskUsage.response(disks)).isEqualTo(response);
    assertThat(DiskUsage.in(response)).isEqualTo(disks);
  }

  @Test
  void theTasks() {
    assertThat(TaskStatus.request(7).unknownTaggedFields())
        .containsExactly(new RawTaggedField(10_000, bytes("00000007")));
    assertThat(TaskStatus.nodeAskedIn(TaskStatus.request(7))).hasValue(7);

    var status = new TaskStatus(List.of("a", TaskStatus.PAST + "b", TaskStatus.RISK + "c"));
    var response =
        new DescribeClusterResponse()
            .unknownTaggedFields(List.of(text(10_000, "a\npast b\nrisk: c")));
    assertThat(status.response()).isEqualTo(response);
    assertThat(TaskStatus.in(response)).contains(status);
  }

  @Test
  void theDeliveriesOfASharePartition() {
    var deliveries = new ShareDeliveries(1, 2, 3, true);
    ByteBuffer response = bytes("00000000000000010000000000000002000000000000000301");
    assertThat(ShareDeliveries.TAG).isEqualTo(10_000);
    assertThat(deliveries.toBytes()).isEqualTo(response);
    assertThat(ShareDeliveries.of(response)).contains(deliveries);
  }

  @Test
  void theStateOfARecordInAShareGroup() {
    assertThat(ShareRecord.TAG).isEqualTo(10_001);
    for (String state :
        List.of(
            "AVAILABLE",
            "ACQUIRED",
            "ACKNOWLEDGED",
            "ARCHIVING",
            "ARCHIVED",
            "FINISHED",
            "UNKNOWN")) {
      var record = new ShareRecord(ShareRecord.State.valueOf(state), 1);
      ByteBuffer response = bytes("00000001" + HexFormat.of().formatHex(state.getBytes(UTF_8)));
      assertThat(record.toBytes()).isEqualTo(response);
      assertThat(ShareRecord.of(response)).isEqualTo(record);
    }
  }

  @Test
  void thePendingRecordsOfAScheduleTopic() {
    var query = new ScheduleStatus.Query(1, 2, 3);
    var request =
        List.of(new RawTaggedField(10_001, bytes("0000000000000001000000020000000000000003")));
    assertThat(query.toTags()).isEqualTo(request);
    assertThat(ScheduleStatus.Query.in(request)).contains(query);

    var status = new ScheduleStatus(2, 3, true, "é", List.of(new ScheduleStatus.Entry(4, 5)));
    String hex = "00000000000000020000000000000003010000000100000000000000040000000000000005c3a9";
    var response = List.of(new RawTaggedField(10_001, bytes(hex)));
    assertThat(status.toTags()).isEqualTo(response);
    assertThat(ScheduleStatus.in(response)).contains(status);
  }

  @Test
  void aRequestForTheDetailsOfAScheduleTopic() {
    var request =
        new ScheduleDetailsRequest()
            .fromPartition(1)
            .placement(2)
            .ids(List.of(new Uuid(3, 4)))
            .offsets(List.of(5L))
            .horizonsMs(List.of(6L, 7L));
    String hex =
        """
        00000001 00000002 02 0000000000000003 0000000000000004 02 0000000000000005
        03 0000000000000006 0000000000000007 00
        """;
    var sent = new RawTaggedField(10_002, bytes(hex));
    assertThat(ScheduleStatus.detailsTag(request)).isEqualTo(sent);
    assertThat(ScheduleStatus.detailsAskedIn(List.of(sent))).contains(request);
    assertThat(new ScheduleDetailsRequest().fromPartition()).as("of a console").isEqualTo(-1);
  }

  @Test
  void theDetailsOfAScheduleTopic() {
    var refusal =
        new ScheduleDetailsResponse.RefusalData().reason("é").clientId("a").batches(6).lastMs(7);
    var response =
        new ScheduleDetailsResponse()
            .placement(1)
            .found(List.of(new ScheduleDetailsResponse.FoundRecord().dueMs(2).offset(3)))
            .dueCounts(List.of(4L, 5L))
            .refusals(List.of(refusal));
    String hex =
        """
        00000001 02 0000000000000002 0000000000000003 00 03 0000000000000004 0000000000000005
        02 03c3a9 0261 0000000000000006 0000000000000007 00 00
        """;
    var sent = new RawTaggedField(10_002, bytes(hex));
    assertThat(ScheduleStatus.detailsTag(response)).isEqualTo(sent);
    assertThat(ScheduleStatus.detailsIn(List.of(sent))).contains(response);
  }

  @Test
  void theClientsThatFailSchemaValidation() {
    var request =
        new DescribeProducersRequest()
            .topics(List.of(new DescribeProducersRequest.TopicRequest().name("t")))
            .unknownTaggedFields(List.of(text(10_000, "")));
    assertThat(FailingClient.request("t")).isEqualTo(request);
    assertThat(FailingClient.areAskedIn(request)).isTrue();

    var clients =
        List.of(
            new FailingClient("User:a", "b c", "d", 1, 2, "é\n"),
            new FailingClient("e", "", "f", 3, 4, ""));
    var response =
        new DescribeProducersResponse()
            .unknownTaggedFields(List.of(text(10_000, "User%3Aa b+c d 1 2 %C3%A9%0A\ne  f 3 4 ")));
    assertThat(FailingClient.response(clients)).isEqualTo(response);
    assertThat(FailingClient.in(response)).isEqualTo(clients);
  }

  private static RawTaggedField text(int tag, String text) {
    return new RawTaggedField(tag, UTF_8.encode(text));
  }

  private static ByteBuffer bytes(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replaceAll("\\s", "")));
  }
}
