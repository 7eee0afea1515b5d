package io.barnabas.mirror;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.mirrorsource.GapStore;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Writes the gaps of this broker's mirror leaders to the metadata. Its state is on the home shard.
 */
final class GapWriter {
  /** After an outage, many partitions of a topic find a gap at once, and can share a command. */
  private static final long LINGER_MS = 10;

  private final NodeServices node;
  private final Map<MirrorCommand.Seen, Batch> unsent = new HashMap<>();

  private record Batch(Map<Integer, Gaps> gaps, CompletionStage<Void> stored) {}

  GapWriter(NodeServices node) {
    this.node = node;
  }

  GapStore storeFor(Shard shard) {
    return (log, epoch, gaps) -> Stages.ask(shard, node.home(), () -> add(log, epoch, gaps));
  }

  private CompletionStage<Void> add(LogIdentity log, int leaderEpoch, Gaps gaps) {
    int number = log.topicPartition().partition();
    // A failback or recovery begins a new epoch and clears the gaps, which must not come back.
    MirrorTopic topic =
        MirrorTopic.of(node.image().get(), log.topicPartition().topic())
            .filter(it -> it.topic().id().equals(log.topicId()))
            .filter(it -> it.cut(number).leaderEpoch() <= leaderEpoch)
            .orElse(null);
    if (topic == null) {
      return CompletableFuture.failedStage(
          new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the mirror topic has changed"));
    }
    Batch batch = unsent.computeIfAbsent(topic.seen(), _ -> newBatch(topic));
    batch.gaps().merge(number, gaps, Gaps::orLater);
    return batch.stored();
  }

  private Batch newBatch(MirrorTopic topic) {
    Map<Integer, Gaps> gaps = new TreeMap<>();
    return new Batch(
        gaps, Stages.after(node.home(), LINGER_MS).thenCompose(_ -> send(topic, gaps)));
  }

  private CompletionStage<Void> send(MirrorTopic topic, Map<Integer, Gaps> gaps) {
    unsent.remove(topic.seen());
    var request = MirrorWire.request(topic.link(), new MirrorCommand.NoteGaps(topic.seen(), gaps));
    return node.controllerClient()
        .submit(node.home(), new Command.IncrementalAlterConfigs(request))
        .thenAccept(MirrorWire::check);
  }
}
