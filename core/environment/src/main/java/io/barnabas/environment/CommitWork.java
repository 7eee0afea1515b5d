package io.barnabas.environment;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Commits the entries that wait in a {@link CommitLane}. One call at a time. */
@FunctionalInterface
public interface CommitWork<E, R> {
  /**
   * Blocking. Returns one result for each entry, in their order; a failure is the failure of all of
   * them.
   */
  List<R> commit(Volume volume, List<E> entries) throws IOException;

  /** May be called in a pause, to do what a later commit would have to wait for. Blocking. */
  default void prepare(Volume volume) {}

  /** Whether the pause before a commit suggests that the next one leaves time to prepare. */
  static boolean leavesTime(long pauseNs, long commitNs) {
    return pauseNs > 2 * commitNs;
  }

  /** Chooses the entries of the next commit, at least one; the others wait. Null chooses all. */
  default @Nullable Predicate<E> choose(Iterable<E> waiting) {
    return null;
  }
}
