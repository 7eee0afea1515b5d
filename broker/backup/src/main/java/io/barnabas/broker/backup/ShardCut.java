package io.barnabas.broker.backup;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.broker.backup.CutWire.Outcome;
import io.barnabas.broker.backup.CutWire.Step;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.image.SchemasTopic;
import io.barnabas.replication.remote.LogCut;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The leaders of one shard in a cut. To be used on that shard. */
final class ShardCut {
  /** It leaves turns for tiering, and for a log whose deletion waits. */
  private static final int PARALLEL = 12;

  /** Each partition's objects are looked for within so many points. */
  private static final int POINTS_PER_CHECK = 720;

  private final Shard shard;
  private final List<LogCut> cuts;

  ShardCut(ShardPartitions hosted) {
    shard = hosted.shard();
    cuts = hosted.leaders().stream().flatMap(it -> LogCut.begin(it).stream()).toList();
  }

  /** What refers to something is noted before it: offsets, then records, then their schemas. */
  void note(Step step) {
    for (LogCut cut : cuts) {
      String topic = cut.key().topic();
      if (step
          == (InternalTopics.contains(topic)
              ? Step.GROUPS
              : topic.equals(SchemasTopic.NAME) ? Step.RELEASE : Step.RECORDS)) {
        cut.note();
      }
    }
  }

  /** Small ones go first, so that a backlog keeps no other partition out of the point. */
  CompletionStage<List<Outcome>> save(LogCut.Order order, long pointNumber) {
    List<LogCut> stored = cuts.stream().filter(LogCut::hasObjects).toList();
    int period = Math.clamp(stored.size(), 1, POINTS_PER_CHECK);
    for (int i = (int) (pointNumber % period); i < stored.size(); i += period) {
      stored.get(i).checkObjects();
    }
    cuts.forEach(it -> it.allow(order));
    List<LogCut> bySize =
        cuts.stream()
            .map(it -> Map.entry(it.unsavedBytes(), it))
            .sorted(Map.Entry.comparingByKey())
            .map(Map.Entry::getValue)
            .toList();
    List<Outcome> outcomes = new ArrayList<>();
    return Stages.each(shard, bySize, PARALLEL, it -> save(it).thenAccept(outcomes::add))
        .thenApply(_ -> outcomes);
  }

  private static CompletionStage<Outcome> save(LogCut cut) {
    return cut.save()
        .thenApply(
            it ->
                new Outcome(
                    cut.key(),
                    cut.leaderEpoch(),
                    Optional.of(it),
                    cut.lacksRecords(it) ? "records were deleted before their upload" : ""))
        .exceptionally(
            recovery(
                it ->
                    new Outcome(
                        cut.key(),
                        cut.leaderEpoch(),
                        Optional.empty(),
                        String.valueOf(it.getMessage()))));
  }

  void giveUp(String why) {
    cuts.forEach(it -> it.giveUp(why));
  }
}
