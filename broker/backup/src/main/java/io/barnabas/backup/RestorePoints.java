package io.barnabas.backup;

import static io.barnabas.backup.ClusterRestore.refusal;
import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.ShardStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The restore points of a bucket, oldest first. Confined to one shard. */
public record RestorePoints(ShardStore store, List<RestorePoint.Name> names) {
  /** Stores give times in whole seconds, and their clocks differ a little from the brokers'. */
  private static final long STORE_PRECISION_MS = 2_000;

  /**
   * The operator's choice of restore point: by id, by time, or else the newest.
   *
   * @param allowsGaps whether a partial point and lost or corrupt objects are acceptable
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

    /** Whether this choice specifies the point's id or its exact time. */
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
   * Reads the point that the choice names, or else the newest complete point up to the chosen time.
   *
   * @param gaps receives a notice if later points are partial but contain no additional records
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
            + ". Use --allow-gaps to restore it anyway; "
            + last(it -> it.isComplete() && it.key().compareTo(point.name().key()) < 0)
                .map(it -> "--at " + it.time() + " restores the last complete point")
                .orElse("there is no earlier complete point"));
  }

  private static String lackOf(RestorePoint point) {
    return "the restore point of %s lacks %s"
        .formatted(point.name().time(), String.join("; ", point.gaps()));
  }

  /**
   * Returns the points taken up to the given time, and throws if there are none. Timestamps can be
   * wrong: 0.4.0 followed every clock jump, and timestamps stay ahead after a forward jump. Such
   * points are selected by their upload time instead, provided that the store's clock agrees with
   * the last correctly ordered point.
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
      throw refusal("the oldest restore point was taken at " + names.getFirst().time());
    }
    return new RestorePoints(store, sure);
  }

  /**
   * Counts the points up to and including the last one whose timestamp is in ascending order and
   * not after {@code timeMs}.
   */
  private int countInOrderUpTo(long timeMs) {
    int count = 0;
    for (int next = 0; next < names.size() && names.get(next).timeMs() <= timeMs; next++) {
      if (count == 0 || names.get(next).timeMs() >= names.get(count - 1).timeMs()) {
        count = next + 1;
      }
    }
    return count;
  }

  /** Whether the point was uploaded by {@code timeMs}, regardless of its own timestamp. */
  private static boolean isStoredEarlier(RestorePoint.Name name, long timeMs) {
    return name.storedMs() + STORE_PRECISION_MS <= timeMs;
  }

  private static boolean isDatedAsStored(RestorePoint.Name name, long maxLagMs) {
    long uploadMs = name.storedMs() - name.timeMs();
    return uploadMs >= -STORE_PRECISION_MS && uploadMs <= maxLagMs + STORE_PRECISION_MS;
  }

  /**
   * Reads the newest complete point. A failing cluster may have written partial points after it. If
   * those are more than {@code maxLagMs} newer and contain more records, the operator has to
   * choose.
   */
  private CompletionStage<RestorePoint> newest(
      Choice choice, long maxLagMs, Consumer<String> gaps) {
    RestorePoint.Name newest = names.getLast();
    Optional<RestorePoint.Name> complete = last(RestorePoint.Name::isComplete);
    // Compare upload times too: after a clock is set back, timestamps advance by only 1 ms per
    // point.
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
                              if (partial.hasMoreThan(whole, _ -> false)) {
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
   * Returns the first and last point of each run between two breaks. Within a run no partition
   * disappears, and no point needs older objects than its predecessor.
   */
  List<RestorePoint.Name> landmarks() {
    return IntStream.range(0, names.size())
        .filter(it -> beginsRun(it) || beginsRun(it + 1))
        .mapToObj(names::get)
        .toList();
  }

  /**
   * Whether a run starts at this index. If two brokers wrote points with the same number, the next
   * point was compared with only one of them, so it starts a run. So does the second point in the
   * list, because the first may have had a duplicate that has expired.
   */
  private boolean beginsRun(int index) {
    if (index <= 1 || index == names.size() || names.get(index).isBreak()) {
      return true;
    }
    long before = names.get(index - 1).number();
    return names.get(index).number() != before + 1 || names.get(index - 2).number() == before;
  }

  /**
   * Finds the last point that contains the topic. Skips points that have expired since the listing.
   */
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
