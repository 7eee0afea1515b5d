package io.barnabas.backup;

import static io.barnabas.environment.Stages.recovery;
import static io.barnabas.environment.Stages.within;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.backup.RestorePointProtocol.Commit;
import io.barnabas.backup.RestorePointProtocol.Outcome;
import io.barnabas.backup.RestorePointProtocol.Request;
import io.barnabas.backup.RestorePointProtocol.Response;
import io.barnabas.backup.RestorePointProtocol.Step;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.config.BackupConfig;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.remotelog.LogCut;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.SavedLog;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs this broker's steps of a restore point, for one consistent cut at a time. Confined to the
 * home shard.
 */
final class RestorePointParticipant {
  /** The longest wait before responding to SAVE. Must be below the inter-broker request timeout. */
  private static final long POLL_MS = 2_000;

  private static final long MIN_SAVE_MS = 10_000;

  private final CurrentImage current;
  private final Shard home;
  private final BackupConfig config;
  private final Partitions partitions;
  private final HostedCoordinators<TransactionCoordinator> transactions;
  private final PackWriter packs;
  private final Task deadline;
  private long cutId;
  private Step lastStep = Step.END;

  /** The number of the restore point under way; 0 if there is none. */
  private long heldNumber;

  /** Indexed by shard. Each element is confined to its shard. */
  private final @Nullable ShardRestorePoint[] shards;

  private CompletionStage<Response> saving = new CompletableFuture<>();

  RestorePointParticipant(
      CurrentImage current,
      BackupConfig config,
      Partitions partitions,
      HostedCoordinators<TransactionCoordinator> transactions,
      Tasks tasks) {
    this.current = current;
    this.config = config;
    this.partitions = partitions;
    this.transactions = transactions;
    home = current.home();
    packs = new PackWriter(current.store());
    shards = new ShardRestorePoint[partitions.shards().size()];
    deadline =
        tasks.timer("restore point deadline", () -> giveUp("its upload has not caught up yet"));
  }

  CompletionStage<Response> take(Request request) {
    Step step = request.step();
    if (step == Step.PREPARE) {
      return completedStage(done());
    }
    // A broker that is no longer in charge must not abort its successor's restore point.
    if (step == Step.HOLD ? request.value() < heldNumber : request.cutId() != cutId) {
      return completedStage(Response.refused("another restore point has begun"));
    }
    boolean isRepeated = step == lastStep;
    lastStep = step;
    CompletionStage<Response> taken =
        switch (step) {
          case HOLD -> hold(request.cutId(), request.value()).thenApply(_ -> done());
          case GROUPS, RECORDS -> note(step).thenApply(_ -> done());
          case RELEASE -> note(step).thenCombine(release(), (_, released) -> released);
          case SAVE -> {
            saving =
                isRepeated
                    ? saving
                    : save(request.value(), request.text().equals(Request.LIST_ALL));
            yield within(home, POLL_MS, saving, response(false, List.of(), List.of()));
          }
          case PREPARE, END -> {
            giveUp("the restore point has ended");
            saving = new CompletableFuture<>();
            yield completedStage(done());
          }
        };
    return taken.exceptionally(recovery(it -> Response.refused(String.valueOf(it.getMessage()))));
  }

  private Response done() {
    return response(true, List.of(), List.of());
  }

  private Response response(boolean isDone, List<Outcome> outcomes, List<Commit> commits) {
    return new Response(
        "", isDone, current.controller().image().offset(), config.digest(), outcomes, commits);
  }

  private CompletionStage<?> hold(long id, long pointNumber) {
    cutId = id;
    heldNumber = pointNumber;
    deadline.runIn(Math.max(MIN_SAVE_MS, config.maxLagMs()));
    return partitions.askAll(
        home,
        hosted -> {
          shards[hosted.shard().index()] = new ShardRestorePoint(hosted);
          transactions.census(hosted.shard()).active().forEach(it -> it.commitHold().begin(id));
          return Stages.done();
        });
  }

  private <T> CompletionStage<List<T>> askShards(
      Function<ShardRestorePoint, CompletionStage<T>> question) {
    return partitions.askAll(
        home,
        hosted ->
            Optional.ofNullable(shards[hosted.shard().index()])
                .map(question)
                .orElseGet(() -> failedStage(ClusterRestore.refusal("the cut was given up"))));
  }

  private CompletionStage<?> note(Step step) {
    return askShards(it -> Stages.done().thenRun(() -> it.note(step)));
  }

  private void giveUp(String why) {
    deadline.cancel();
    heldNumber = 0;
    partitions.orderAll(
        hosted -> {
          int index = hosted.shard().index();
          Optional.ofNullable(shards[index]).ifPresent(it -> it.giveUp(why));
          shards[index] = null;
        });
  }

  private CompletionStage<Response> release() {
    TopicImage topic = current.controller().image().topics().find(InternalTopics.TRANSACTIONS);
    List<SavedLog.Key> led =
        topic == null
            ? List.of()
            : IntStream.range(0, topic.partitions().size())
                .filter(it -> topic.partitions().get(it).leader() == current.nodeId())
                .mapToObj(it -> new SavedLog.Key(topic.name(), topic.id(), it))
                .toList();
    List<Commit> commits = new ArrayList<>();
    return Stages.gather(led, key -> release(key, cutId, commits))
        .thenApply(
            all ->
                response(
                    all.stream().allMatch(it -> it.leaderEpoch() < 0 || it.trouble().isEmpty()),
                    all,
                    List.copyOf(commits)));
  }

  private CompletionStage<Outcome> release(SavedLog.Key key, long id, List<Commit> commits) {
    Function<String, Outcome> failed = why -> new Outcome(key, -1, Optional.empty(), why);
    CompletionStage<Outcome> outcome =
        transactions
            .askPartition(home, key.partition(), it -> it.commitHold().end(id))
            .thenApply(
                result -> {
                  if (result.hasHeld()) {
                    result
                        .committing()
                        .forEach(
                            (producer, all) ->
                                all.forEach(
                                    it ->
                                        commits.add(
                                            new Commit(
                                                new TopicPartition(it.topic(), it.partition()),
                                                producer))));
                  }
                  return new Outcome(
                      key,
                      result.coordinatorEpoch(),
                      Optional.empty(),
                      result.hasHeld() ? "" : "the cut took longer than commits may wait");
                })
            .exceptionally(recovery(_ -> failed.apply("its coordinator is not available")));
    return within(home, POLL_MS, outcome, failed.apply("its coordinator can't commit"));
  }

  private CompletionStage<Response> save(long pointNumber, boolean listsAll) {
    long id = cutId;
    return current
        .generation()
        .thenCompose(
            generation ->
                packs
                    .begin(pointNumber, listsAll)
                    .thenApply(_ -> new LogCut.Order(generation, packs)))
        .thenCompose(
            order ->
                id == cutId
                    ? askShards(it -> it.save(order, pointNumber, listsAll))
                    : completedStage(List.<List<Outcome>>of()))
        .thenCompose(all -> packs.flush().thenApply(_ -> stored(all)));
  }

  private Response stored(List<List<Outcome>> byShard) {
    Set<Attempt> used = new HashSet<>();
    List<Outcome> outcomes = new ArrayList<>();
    for (Outcome it : byShard.stream().flatMap(List::stream).toList()) {
      List<SavedLog.Piece> tail = it.saved().map(SavedLog::tail).orElse(List.of());
      tail.forEach(piece -> used.add(piece.pack()));
      outcomes.add(
          tail.stream().allMatch(piece -> packs.isStored(piece.pack()))
              ? it
              : new Outcome(
                  it.key(),
                  it.leaderEpoch(),
                  Optional.empty(),
                  "its pack is missing. " + packs.trouble()));
    }
    // The packs in use are known only if every partition was saved.
    if (!outcomes.isEmpty() && outcomes.stream().allMatch(it -> it.saved().isPresent())) {
      packs.retain(used);
    }
    return response(true, outcomes, List.of());
  }
}
