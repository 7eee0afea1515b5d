package io.barnabas.broker.storage;

import static io.barnabas.broker.storage.Mounts.A;
import static io.barnabas.broker.storage.Mounts.B;
import static io.barnabas.broker.storage.Mounts.BOTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The topic has partition 0 on A and partition 1 on B. */
@Tag("slow")
class GivenUpReplicaTest {
  private final SimulatedQuorum quorum = SimulatedQuorum.ofVoters(3, 1);

  private void start() {
    quorum.await(quorum.begin(1, Map.of("log.dirs", BOTH, "offsets.topic.num.partitions", "1")));
    runFor(3);
  }

  private void runFor(long seconds) {
    quorum.world().runFor(seconds * 1_000_000_000);
  }

  private long produce(int partition) {
    return new Topics(quorum.connect(1)).produce("one", partition, Topics.batch(10)).baseOffset();
  }

  @Test
  void aGroupReadsAllThatFollowsAGivenUpReplica() throws IOException {
    start();
    new Topics(quorum.connect(1)).create("one", 2);
    runFor(1);
    produce(0);
    produce(1);
    quorum.connect(1).ask(3, new FindCoordinatorRequest().key("g"));
    runFor(2);
    var read =
        new OffsetCommitRequest.OffsetCommitRequestTopic()
            .name("one")
            .partitions(
                IntStream.range(0, 2)
                    .mapToObj(
                        it ->
                            new OffsetCommitRequest.OffsetCommitRequestPartition()
                                .partitionIndex(it)
                                .committedOffset(1))
                    .toList());
    quorum.connect(1).ask(7, new OffsetCommitRequest().groupId("g").topics(List.of(read)));
    quorum.kill(1);
    quorum.volume(1).restart();
    Mounts mounts = new Mounts(quorum.volume(1));
    mounts.unmount(B);
    start();

    mounts.giveUp(B, A, A, B);
    runFor(5);

    assertThat(produce(1)).isZero();
    OffsetFetchResponse offsets =
        quorum.connect(1).ask(7, new OffsetFetchRequest().groupId("g").topics(null));
    assertThat(offsets.topics().getFirst().partitions())
        .extracting(it -> it.committedOffset())
        .containsExactly(1L, 0L);
  }
}
