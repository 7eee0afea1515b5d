package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.simulated.FaultPlan;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DeleteRecords waits for each replica's checkpoint. Broker 1 leads. */
class DurableDeletionTest {
  private final ReplicatedTopic topic = ReplicatedTopic.withMinInSync(3);

  private ErrorCode deleteBefore(long offset) {
    var partition = new DeleteRecordsPartition().offset(offset);
    var topics = List.of(new DeleteRecordsTopic().name("t").partitions(List.of(partition)));
    DeleteRecordsResponse response =
        topic.cluster.connect(1).ask(1, new DeleteRecordsRequest().timeoutMs(4_000).topics(topics));
    return ErrorCode.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aFailingCheckpointDelaysTheDeletionAndNoProducer(int node) {
    topic.produce(5);
    topic
        .disk(node)
        .setFaults(
            it ->
                it.path().toString().contains("log-start-offset")
                    ? FaultPlan.Fault.FAIL
                    : FaultPlan.Fault.NONE);
    assertThat(deleteBefore(3)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
    assertThat(deleteBefore(3)).as("a retry").isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
    topic.produce(1);
    topic.disk(node).setFaults(FaultPlan.NONE);
    assertThat(deleteBefore(3)).isEqualTo(ErrorCode.NONE);

    List.of(1, 2, 3).forEach(topic.cluster::kill);
    topic.start(node);
    topic.pass(20);
    assertThat(topic.fetch(node, 3).logStartOffset()).isEqualTo(3);
  }
}
