package io.barnabas.broker.backup;

import static io.barnabas.broker.backup.ClusterRestore.refusal;
import static io.barnabas.environment.task.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.task.Stages;
import io.barnabas.protocol.RefusedException;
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
import java.util.stream.Stream;

/** The restore points of a bucket, the oldest first. One shard. */
@Internal
public record RestorePoints(ShardStore store, List<RestorePoint.Name> names) {
  /** Stores give times in whole seconds, and their clocks differ a little from the brokers'. */
  private static final long STORE_PRECISION_MS = 2_000;

  /**
   * What the operator asks for: the point with an id, that at a time, or else the newest.
   *
   * @param allowsGaps whether a partial point and a damaged bucket will do
   */
  public record Choice(Optional<Instant> at, Optional<String> id, boolean allowsGaps) {
    public static final Choice NEWEST = new Choice(Optional.empty(), false);

    public Choice(Optional<Instant> at, boolean allowsGaps) {
      this(at, Optional.empty(), allowsGaps);
    }

    boolean isNewest() {
      return at.isEmpty() && id.isEmpty();
    }

    Choice withGaps() {
      return new Choice(at, id, true);
    }

    /** Whether it has the point's id, or exactly its time. */
    public boolean names(RestorePoint.Name name) {
      return id.equals(Optional.of(name.id())) || at.equals(Optional.of(name.time()));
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
   * The point that the choice names, or else the newest complete one up to its time.
   *
   * @param gaps hears of later partial points that have no more records
   */
  CompletionStage<RestorePoint> choose(Choice choice, long maxLagMs, Consumer<String> gaps) {
    Optional<RestorePoint.Name> named =
        last(it -> choice.names(it) && it.isComplete()).or(() -> last(choice::names));
    if (named.isPresent()) {
      return read(named.get()).thenApply(it -> requireAccepted(it, choice));
    }
    if (names.isEmpty()) {
      throw refusal("the bucket has no restore point");
    }
    if (choice.id().isPresent()) {
      throw refusal(
          "the bucket has no restore point %s. It may have expired; --list shows the others"
              .formatted(choice.id().get()));
    }
    return choice.at().map(it -> upTo(it, maxLagMs)).orElse(this).newest(choice, maxLagMs, gaps);
  }

  private RestorePoint requireAccepted(RestorePoint point, Choice choice) {
    if (!point.name().isComplete() && !choice.allowsGaps()) {
      throw refusalOf(point);
    }
    return point;
  }

  private RefusedException refusalOf(RestorePoint point) {
    return refusal(
        lackOf(point)
            + ". --allow-gaps takes it; "
            + last(it -> it.isComplete() && it.key().compareTo(point.name().key()) < 0)
                .map(it -> "--at " + it.time() + " takes the last complete one")
                .orElse("there is no complete one before it"));
  }

  private static String lackOf(RestorePoint point) {
    return "the restore point of %s lacks %s"
        .formatted(point.name().time(), String.join("; ", point.gaps()));
  }

  /**
   * The points that were cut up to a time; at least one. Some may be misdated: 0.4.0 followed every
   * jump of the clock, and times stay ahead once they have followed one forward. The store's times
   * decide on those, if they agree with the last point that is in order.
   */
  private RestorePoints upTo(Instant time, long maxLagMs) {
    long timeMs = time.toEpochMilli();
    List<RestorePoint.Name> sure = names.subList(0, countInOrderUpTo(timeMs));
    List<RestorePoint.Name> later = names.subList(sure.size(), names.size());
    if (!sure.isEmpty() && isDatedAsStored(sure.getLast(), maxLagMs)) {
      Stream<RestorePoint.Name> storedInTime =
          later.stream()
              .filter(it -> it.timeMs() <= timeMs || it.timeMs() - it.storedMs() > maxLagMs)
              .filter(it -> it.storedMs() >= sure.getLast().storedMs())
              .filter(it -> isStoredEarlier(it, timeMs));
      return new RestorePoints(store, Stream.concat(sure.stream(), storedInTime).toList());
    }
    if (later.stream().anyMatch(it -> it.timeMs() <= timeMs)
        || (sure.isEmpty() && later.stream().anyMatch(it -> isStoredEarlier(it, timeMs)))) {
      throw refusal(
          "a broker's clock has jumped, so the restore points around %s are misdated. Give --at an id from --list"
              .formatted(time));
    }
    if (sure.isEmpty()) {
      throw refusal("the oldest restore point is of " + names.getFirst().time());
    }
    return new RestorePoints(store, sure);
  }

  /** Up to the last point that is dated after all earlier ones, and not after a time. */
  private int countInOrderUpTo(long timeMs) {
    int count = 0;
    for (int next = 0; next < names.size() && names.get(next).timeMs() <= timeMs; next++) {
      if (count == 0 || names.get(next).timeMs() >= names.get(count - 1).timeMs()) {
        count = next + 1;
      }
    }
    return count;
  }

  /** Whether the store had the point by then, whatever its date. */
  private static boolean isStoredEarlier(RestorePoint.Name name, long timeMs) {
    return name.storedMs() + STORE_PRECISION_MS <= timeMs;
  }

  private static boolean isDatedAsStored(RestorePoint.Name name, long maxLagMs) {
    long uploadMs = name.storedMs() - name.timeMs();
    return uploadMs >= -STORE_PRECISION_MS && uploadMs <= maxLagMs + STORE_PRECISION_MS;
  }

  /**
   * The newest complete point. A cluster that fails may write partial ones last. If those reach
   * over the lag beyond it, and have more records, the operator has to choose.
   */
  private CompletionStage<RestorePoint> newest(
      Choice choice, long maxLagMs, Consumer<String> gaps) {
    RestorePoint.Name newest = names.getLast();
    Optional<RestorePoint.Name> complete = last(RestorePoint.Name::isComplete);
    // Times that wait for a clock that was set back are only a millisecond apart.
    if (complete.isPresent()
        && newest.timeMs() - complete.get().timeMs() <= maxLagMs
        && newest.storedMs() - complete.get().storedMs() <= 2 * maxLagMs) {
      return read(complete.get());
    }
    return read(newest)
        .thenCompose(
            partial ->
                choice.allowsGaps() || complete.isEmpty()
                    ? completedStage(requireAccepted(partial, choice))
                    : read(complete.get())
                        .thenApply(
                            whole -> {
                              if (partial.hasMoreThan(whole)) {
                                throw refusalOf(partial);
                              }
                              gaps.accept(
                                  "Later points are partial, and have no more records: "
                                      + lackOf(partial));
                              return whole;
                            }));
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

  /**
   * Two brokers may have written the same number, and only one was compared with the next. The
   * first point may be the other of two, whose twin has expired.
   */
  private boolean beginsRun(int index) {
    if (index <= 1 || index == names.size() || names.get(index).isBreak()) {
      return true;
    }
    long before = names.get(index - 1).number();
    return names.get(index).number() != before + 1 || names.get(index - 2).number() == before;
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
