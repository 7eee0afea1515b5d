package io.barnabas.backup;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.backup.RestorePointProtocol.Outcome;
import io.barnabas.backup.RestorePointProtocol.Step;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.remotelog.LogCut;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Saves the partitions that one shard leads for a restore point. Confined to that shard. */
final class ShardRestorePoint {
  /** Leaves some of the shard's upload slots for tiering, and for logs with a pending deletion. */
  private static final int PARALLEL = 12;

  /**
   * Each partition's objects are checked for existence at least once in this many restore points.
   */
  private static final int POINTS_PER_CHECK = 720;

  private final Shard shard;
  private final List<LogCut> cuts;

  ShardRestorePoint(ShardPartitions hosted) {
    shard = hosted.shard();
    cuts = hosted.leaders().stream().flatMap(it -> LogCut.begin(it).stream()).toList();
  }

  /**
   * Records end offsets so that no reference dangles: group offsets first, then records, then
   * schemas.
   */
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

  /**
   * Saves the partitions with the least unsaved data first, so that a backlog does not keep other
   * partitions out of the restore point.
   */
  CompletionStage<List<Outcome>> save(LogCut.Order order, long pointNumber, boolean listsAll) {
    List<LogCut> stored = cuts.stream().filter(LogCut::hasObjects).toList();
    int period = Math.clamp(stored.size(), 1, POINTS_PER_CHECK);
    for (int i = (int) (pointNumber % period); i < stored.size(); i += period) {
      stored.get(i).checkObjects();
    }
    if (listsAll) {
      stored.forEach(LogCut::listAllObjects);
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
