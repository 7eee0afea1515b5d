package io.barnabas.metadata.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Pins the tagged fields that 0.7.0 added to BrokerHeartbeat. The bytes must never change. */
class ReleasedHeartbeatTest {
  @Test
  void theUnreachablePeers() {
    var report = new PeerReport(new TreeSet<>(Set.of(2, 259)));
    RawTaggedField sent = field(10_000, "0000000200000103");
    assertThat(report.field()).isEqualTo(sent);
    assertThat(PeerReport.in(heartbeatWith(sent))).contains(report);
  }

  @Test
  void anEmptyReportSaysThatAllPeersAreReachable() {
    var report = new PeerReport(Set.of());
    assertThat(report.field()).isEqualTo(field(10_000, ""));
    assertThat(PeerReport.in(heartbeatWith(field(10_000, "")))).contains(report);
  }

  /** Sender and receiver must agree on the hash function and on the size of the Bloom filter. */
  @Test
  void theTopicsWithWritesThatOnlyTheLeaderAcknowledges() {
    var topics = new LeaderAckedTopics();
    topics.add("a");
    topics.add("orders");
    RawTaggedField sent = field(10_001, "00".repeat(12) + "02" + "00".repeat(79) + "20");
    assertThat(topics.field(0)).contains(sent);
    assertThat(LeaderAckedTopics.in(heartbeatWith(sent))).accepts("a", "orders").rejects("b");
  }

  private static BrokerHeartbeatRequest heartbeatWith(RawTaggedField field) {
    return new BrokerHeartbeatRequest().unknownTaggedFields(List.of(field));
  }

  private static RawTaggedField field(int tag, String hex) {
    return new RawTaggedField(tag, ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
  }
}
