package io.barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Stages;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LogConfig;
import io.barnabas.mirrorsource.ShardMirrors;
import io.barnabas.mirrorsource.SourceLink;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** One mirror partition and its scripted source. */
abstract class MirrorFixture {
  final ScriptedCluster cluster = new ScriptedCluster();
  final ScriptedSource source = new ScriptedSource();
  final ShardMirrors mirrors =
      new ShardMirrors(cluster.process.shards().getFirst(), (_, _, gaps) -> store(gaps));
  final SourceLink link =
      new SourceLink(
          "old",
          List.of(Brokers.address("127.0.0.1", 1)),
          source,
          "source",
          1_000,
          CopyLimit.NONE,
          Long.MAX_VALUE);
  Uuid sourceTopicId = Uuid.ZERO;
  LogConfig config = LogConfig.DEFAULT;
  List<Integer> isr = List.of(1);
  boolean hasBegun;
  int epoch;
  int leader = 1;
  long sinceMs;
  Replica replica;
  long deleteRetentionMs = 20_000;
  MirrorProgress.Gaps storedGaps = MirrorProgress.Gaps.NONE;

  /** The controller's response to a gap that it has stored. */
  Supplier<CompletionStage<Void>> gapResponse =
      () -> Stages.after(cluster.process.shards().getFirst(), 20);

  private CompletionStage<Void> store(MirrorProgress.Gaps gaps) {
    storedGaps = storedGaps.orLater(gaps);
    return gapResponse.get();
  }

  void enter(MirrorState state) {
    cluster.mirrors = mirrors;
    mirrors.configure(
        Map.of("old", link),
        _ ->
            new MirrorPartitionMetadata(
                "old",
                state,
                sourceTopicId,
                sinceMs,
                hasBegun,
                MirrorPartitionMetadata.Reset.PRODUCERS,
                -1,
                -1,
                storedGaps));
    var terms =
        new ReplicaTerms(
            new Assignment(leader, epoch, epoch, List.of(1, 2), isr),
            1,
            config,
            false,
            false,
            false);
    if (replica == null) {
      replica = cluster.open(terms);
    } else {
      replica.apply(terms);
    }
    cluster.passMs(2_000);
  }

  void elect() {
    epoch++;
    enter(MirrorState.MIRRORING);
  }

  void compact() {
    config =
        new LogConfig(
            config.segments(),
            config.messages(),
            new LogConfig.Retention(-1, -1, true),
            new LogConfig.Compaction.ByKey(deleteRetentionMs, 0, Long.MAX_VALUE, 0.5),
            config.flush(),
            0,
            Long.MAX_VALUE);
  }

  MirrorProgress progress() {
    return mirrors.progress("old").getFirst();
  }

  RecordBatch stored(long offset) {
    ByteBuffer bytes = cluster.await(replica.log().readBytes(offset, 1, Long.MAX_VALUE, true));
    return RecordBatch.at(bytes, bytes.position());
  }

  AppendResult produce(long producerId) {
    return cluster.await(
        replica
            .leader()
            .append(
                new RecordBatchBuilder()
                    .producer(producerId, (short) 0, 0)
                    .add(1_000, null, null)
                    .build(),
                Acknowledgement.of(RequiredAcks.ALL)));
  }

  void assertCopied(long endOffset) {
    cluster.passMs(7_000);
    assertThat(progress())
        .extracting(
            MirrorProgress::phase,
            MirrorProgress::highWatermark,
            MirrorProgress::lag,
            MirrorProgress::problem)
        .containsExactly(Phase.COPYING, endOffset, 0L, "");
  }

  /** Asserts the failure, and that the next leader detects it too. */
  void assertFailed(String why, long endOffset) {
    for (int round = 0; round < 2; round++) {
      cluster.passMs(12_000);
      assertThat(progress().phase()).isEqualTo(Phase.FAILED);
      assertThat(progress().problem()).contains(why);
      assertThat(progress().lag()).isEqualTo(-1);
      assertThat(replica.log().logStartOffset()).isZero();
      assertThat(replica.log().logEndOffset()).isEqualTo(endOffset);
      elect();
    }
  }
}
