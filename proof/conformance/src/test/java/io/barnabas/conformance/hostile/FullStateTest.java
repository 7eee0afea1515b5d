package io.barnabas.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.wire.GroupRequests;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.ListTransactionsRequest;
import io.barnabas.protocol.message.ListTransactionsResponse;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker with the heap of a 2 GB container is filled with state, killed and started again. */
@Tag("long")
@Timeout(900)
class FullStateTest {
  private static final int IN_FLIGHT = 250;

  private String topic = "";

  enum Kind {
    TRANSACTIONAL_IDS,
    GROUPS
  }

  @ParameterizedTest
  @CsvSource({"TRANSACTIONAL_IDS, GROUPS", "GROUPS, TRANSACTIONAL_IDS"})
  void halfAMillionFitAndLoadAgain(Kind first, Kind second, @TempDir Path folder)
      throws IOException {
    BrokerSettings settings =
        BrokerSettings.in(folder)
            .withMemory(512)
            .with("console.port", "" + Ports.free())
            // On a busy machine, collecting a full heap may take longer than the default.
            .with("offsets.commit.timeout.ms", "120000");
    int many;
    int others;
    try (BrokerProcess broker = BrokerProcess.start(settings);
        Wire wire = Wire.to(broker.broker(), 120_000)) {
      topic = Topics.create(broker.broker(), "state", 1, Map.of());
      for (Kind kind : Kind.values()) {
        byte type = (byte) (kind == Kind.GROUPS ? 0 : 1);
        wire.call(ApiKey.FIND_COORDINATOR, 3, new FindCoordinatorRequest().key("a").keyType(type));
        count(wire, kind);
      }
      many = fill(wire, first);
      others = fill(wire, second);
      System.out.printf("%d %s, then %d %s%n", many, first, others, second);

      assertThat(many).isGreaterThan(500_000);
      assertThat(others).isGreaterThan(40_000);
      assertThat(count(wire, first)).isEqualTo(many);
      String limit = "The limit on " + first.name().toLowerCase(Locale.ROOT) + " is \\d+% used";
      awaitWarning(broker, limit + "; at 100% new ones are refused");
      // The second warning comes from the console's alert.
      awaitWarning(broker, limit + ". At 100% this node refuses");
      if (first == Kind.GROUPS) {
        awaitWarning(broker, "lag check failed: .*more memory than the console has");
      }
      broker.kill();
    }

    try (BrokerProcess broker = BrokerProcess.start(settings);
        Wire wire = Wire.to(broker.broker(), 120_000)) {
      assertThat(List.of(count(wire, first), count(wire, second))).containsExactly(many, others);
      assertThat(add(wire, first, 0)).isEqualTo(IN_FLIGHT);
    }
  }

  private static void awaitWarning(BrokerProcess broker, String regex) throws IOException {
    Pattern wanted = Pattern.compile(regex);
    for (int i = 0; i < 60 && broker.stderr().stream().noneMatch(wanted.asPredicate()); i++) {
      LockSupport.parkNanos(1_000_000_000);
    }
    assertThat(broker.stderr()).anyMatch(wanted.asPredicate());
  }

  private int fill(Wire wire, Kind kind) throws IOException {
    int count = 0;
    for (int sent = 0; count == sent; sent += IN_FLIGHT) {
      count += add(wire, kind, sent);
    }
    return count;
  }

  /** Sends requests for the next batch of UUID-length names, and returns how many were accepted. */
  private int add(Wire wire, Kind kind, int first) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream frames = new DataOutputStream(bytes);
    for (int i = first; i < first + IN_FLIGHT; i++) {
      byte[] frame = request(kind, "application-0123456789abcd-" + (100_000_000 + i));
      frames.writeInt(frame.length);
      frames.write(frame);
    }
    wire.sendBytes(bytes.toByteArray());
    int accepted = 0;
    for (int i = 0; i < IN_FLIGHT; i++) {
      ErrorCode error = errorOf(kind, wire.readFrame());
      assertThat(error)
          .isIn(ErrorCode.NONE, ErrorCode.POLICY_VIOLATION, ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
      accepted += error == ErrorCode.NONE ? 1 : 0;
    }
    return accepted;
  }

  private byte[] request(Kind kind, String name) {
    return kind == Kind.GROUPS
        ? GroupRequests.commitFrame(1, GroupRequests.committing(name, "", -1, topic))
        : Wire.frame(
            ApiKey.INIT_PRODUCER_ID,
            4,
            1,
            new InitProducerIdRequest().transactionalId(name).transactionTimeoutMs(60_000));
  }

  private static ErrorCode errorOf(Kind kind, ByteBuffer frame) {
    if (kind == Kind.GROUPS) {
      return GroupRequests.committed(frame);
    }
    Message response = ResponseFrame.read(ApiKey.INIT_PRODUCER_ID, (short) 4, frame);
    return ErrorCode.forCode(((InitProducerIdResponse) response).errorCode());
  }

  /** Counts the groups or transactional ids, once their coordinators have loaded. */
  private static int count(Wire wire, Kind kind) throws IOException {
    while (true) {
      LockSupport.parkNanos(1_000_000_000);
      if (kind == Kind.GROUPS) {
        var listed = (ListGroupsResponse) wire.call(ApiKey.LIST_GROUPS, 5, new ListGroupsRequest());
        if (listed.errorCode() == 0) {
          return listed.groups().size();
        }
      } else {
        var listed =
            (ListTransactionsResponse)
                wire.call(ApiKey.LIST_TRANSACTIONS, 0, new ListTransactionsRequest());
        if (listed.errorCode() == 0) {
          return listed.transactionStates().size();
        }
      }
    }
  }
}
