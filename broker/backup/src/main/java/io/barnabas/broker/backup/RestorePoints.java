package io.barnabas.broker.backup;

import static io.barnabas.broker.backup.ClusterRestore.refusal;
import static io.barnabas.environment.task.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.task.Stages;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.remote.ShardStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The restore points of a bucket, the oldest first. One shard. */
@Internal
public record RestorePoints(ShardStore store, List<RestorePoint.Name> names) {
  /**
   * What the operator asks for.
   *
   * @param allowsGaps whether a partial point and a damaged bucket will do
   */
  public record Choice(Optional<Instant> at, boolean allowsGaps) {
    public static final Choice NEWEST = new Choice(Optional.empty(), false);

    boolean admits(RestorePoint.Name name) {
      return at.filter(name.time()::isAfter).isEmpty();
    }
  }

  public static CompletionStage<RestorePoints> list(ShardStore store) {
    return listAfter(store, "");
  }

  static CompletionStage<RestorePoints> listAfter(ShardStore store, String key) {
    List<RestorePoint.Name> names = new ArrayList<>();
    return store
        .visit(
            RestorePoint.FOLDER,
            key,
            it -> {
              RestorePoint.Name.of(it.key(), it.modifiedMs()).ifPresent(names::add);
              return true;
            })
        .thenApply(_ -> new RestorePoints(store, names));
  }

  Optional<RestorePoint.Name> last(Predicate<RestorePoint.Name> condition) {
    return names.reversed().stream().filter(condition).findFirst();
  }

  /**
   * The newest complete point. A cluster that fails may write partial ones last. If those reach
   * over the lag beyond it, and have more records, the operator has to choose.
   *
   * @param gaps hears of such partial points that have no more records
   */
  CompletionStage<RestorePoint> choose(Choice choice, long maxLagMs, Consumer<String> gaps) {
    RestorePoint.Name newest =
        last(choice::admits)
            .orElseThrow(
                () ->
                    refusal(
                        names.isEmpty()
                            ? "the bucket has no restore point"
                            : "the oldest restore point is of " + names.getFirst().time()));
    Optional<RestorePoint.Name> complete = last(it -> it.isComplete() && choice.admits(it));
    if (complete.isPresent() && newest.timeMs() - complete.get().timeMs() <= maxLagMs) {
      return read(complete.get());
    }
    return choice.allowsGaps()
        ? read(newest)
        : read(newest)
            .thenCompose(
                partial -> {
                  String lack =
                      "the restore point of %s lacks %s"
                          .formatted(newest.time(), String.join("; ", partial.gaps()));
                  return read(complete.orElseThrow(
                          () ->
                              refusal(
                                  lack
                                      + ". --allow-gaps takes it; there is no complete one before it")))
                      .thenApply(
                          whole -> {
                            if (partial.hasMoreThan(whole)) {
                              throw refusal(
                                  "%s. --allow-gaps takes it; --at %s takes the last complete one"
                                      .formatted(lack, whole.name().time()));
                            }
                            gaps.accept(
                                "Later points are partial, and have no more records: " + lack);
                            return whole;
                          });
                });
  }

  private CompletionStage<RestorePoint> read(RestorePoint.Name name) {
    return ObjectStoreException.ifLost(
        name.read(store),
        failure ->
            failedStage(
                refusal(
                    failure.getMessage()
                        + ". Choose a time before "
                        + name.time()
                        + " with --at")));
  }

  /**
   * The ends of each run of points between two breaks. Within a run no partition goes away, and no
   * point needs an object that is older than those of the one before.
   */
  List<RestorePoint.Name> landmarks() {
    return IntStream.range(0, names.size())
        .filter(it -> beginsRun(it) || beginsRun(it + 1))
        .mapToObj(names::get)
        .toList();
  }

  /** Two brokers may have written the same number, and only one was compared with the next. */
  private boolean beginsRun(int index) {
    if (index == 0 || index == names.size() || names.get(index).isBreak()) {
      return true;
    }
    long before = names.get(index - 1).number();
    return names.get(index).number() != before + 1
        || (index > 1 && names.get(index - 2).number() == before);
  }

  /** The last point that has a topic. One may expire since the listing. */
  CompletionStage<Optional<RestorePoint>> lastWith(Uuid topicId) {
    return Stages.first(
        landmarks().reversed().iterator(),
        name ->
            name.read(store)
                .thenApply(
                    point -> Optional.of(point).filter(it -> it.topicIds().contains(topicId)))
                .exceptionallyCompose(
                    recovery(
                        failure ->
                            failure instanceof ObjectStoreException it
                                    && it.reason() == ObjectStoreException.Reason.MISSING
                                ? completedStage(Optional.<RestorePoint>empty())
                                : failedStage(failure))));
  }
}
