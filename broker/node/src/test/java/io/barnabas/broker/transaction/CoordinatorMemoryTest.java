package io.barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a broker with a 100 MB heap against clients that use very long names. */
@Tag("slow")
class CoordinatorMemoryTest {
  private static final String LONG = "x".repeat(30_000);

  private final SimulatedQuorum cluster = SimulatedQuorum.growing(1);
  private WireClient client;

  private void start() {
    cluster.startAlone(1);
    client = cluster.connect(1);
    client.ask(3, new FindCoordinatorRequest().key("any").keyType((byte) 0));
    client.ask(3, new FindCoordinatorRequest().key("any").keyType((byte) 1));
    cluster.world().runFor(5_000_000_000L);
  }

  private ErrorCode initialize(int number) {
    InitProducerIdResponse response =
        client.ask(
            4,
            new InitProducerIdRequest()
                .transactionalId(number + LONG)
                .transactionTimeoutMs(60_000));
    return ErrorCode.forCode(response.errorCode());
  }

  private ErrorCode commit(int number) {
    OffsetCommitRequestTopic topic =
        new OffsetCommitRequestTopic()
            .name("orders")
            .partitions(List.of(new OffsetCommitRequestPartition()));
    OffsetCommitResponse response =
        client.ask(8, new OffsetCommitRequest().groupId(number + LONG).topics(List.of(topic)));
    return ErrorCode.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
  }

  @Test
  void aFullBrokerRefusesNewcomersAndRestarts() {
    cluster.world().useBudget(new ResourceBudget(100L << 20, 100L << 20, 65_536, 1));
    start();
    new Topics(client).create("orders", 1);
    assertThat(IntStream.range(0, 900).mapToObj(this::initialize).distinct())
        .containsExactly(ErrorCode.NONE, ErrorCode.POLICY_VIOLATION);
    assertThat(IntStream.range(0, 200).mapToObj(this::commit).distinct())
        .containsExactly(ErrorCode.NONE, ErrorCode.INVALID_COMMIT_OFFSET_SIZE);

    cluster.kill(1);
    start();

    assertThat(List.of(initialize(0), commit(0))).containsOnly(ErrorCode.NONE);
    assertThat(List.of(initialize(999), commit(999))).doesNotContain(ErrorCode.NONE);
  }
}
