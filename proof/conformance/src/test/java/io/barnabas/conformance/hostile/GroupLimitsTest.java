package io.barnabas.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.wire.GroupRequests;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a 256 MB broker that has reached its limit of groups. */
@Tag("long")
@Timeout(600)
class GroupLimitsTest {
  @Test
  void manyClientsListAllGroupsAtOnce(@TempDir Path folder) throws IOException {
    try (SmallBroker broker = new SmallBroker(BrokerSettings.in(folder).forGroups());
        Wire wire = broker.connect()) {
      int groups = fill(wire, broker.topic(1));
      assertThat(groups).isGreaterThan(15_000);
      byte[] list = Wire.frame(ApiKey.LIST_GROUPS, 5, 1, new ListGroupsRequest());
      List<Wire> clients = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        clients.add(broker.connect());
        clients.getLast().sendBytes(NetworkLimitsTest.repeated(list, 250));
      }
      // The four do not read, so the broker may close them at any time. This client does.
      var all = wire.call(ApiKey.LIST_GROUPS, 5, new ListGroupsRequest());
      assertThat(((ListGroupsResponse) all).groups()).hasSize(groups);
      for (Wire client : clients) {
        client.close();
      }
    }
  }

  private static int fill(Wire wire, String topic) throws IOException {
    for (int i = 0; i < 20; i++) {
      GroupRequests.awaitCoordinator(wire, "group-" + i);
    }
    int groups = 0;
    for (int sent = 0; groups == sent; sent += 200) {
      for (int i = sent; i < sent + 200; i++) {
        OffsetCommitRequest commit = GroupRequests.committing("group-" + i, "", -1, topic);
        wire.sendFrame(GroupRequests.commitFrame(i, commit));
      }
      for (int i = 0; i < 200; i++) {
        ErrorCode error = GroupRequests.committed(wire.readFrame());
        assertThat(error).isIn(ErrorCode.NONE, ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
        groups += error == ErrorCode.NONE ? 1 : 0;
      }
    }
    return groups;
  }
}
