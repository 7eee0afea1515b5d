package io.barnabas.conformance.answers;

import io.barnabas.protocol.ApiKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs generated sequences on Kafka and on Barnabas, and shrinks those that show a difference. */
final class Sweep {
  private static final int THREADS = Integer.getInteger("sweep.threads", 4);
  private static final int MAX_REPLAYS = Integer.getInteger("sweep.replays", 60);

  private final SweepCluster kafka;
  private final SweepCluster ours;
  private final ListedDifferences listed = new ListedDifferences();
  private final SweepReport report;

  Sweep(SweepCluster kafka, SweepCluster ours, SweepReport report) throws IOException {
    this.kafka = kafka;
    this.ours = ours;
    this.report = report;
  }

  /** Runs consecutive seeds until {@code isWanted} returns false. */
  void run(long firstSeed, LongPredicate isWanted) throws Exception {
    ServedVersions served = kafka.versions();
    report.expect(served);
    AtomicLong seeds = new AtomicLong(firstSeed);
    Callable<@Nullable Void> worker =
        () -> {
          for (long seed = seeds.getAndIncrement();
              isWanted.test(seed);
              seed = seeds.getAndIncrement()) {
            run(seed, served);
          }
          return null;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      for (Future<?> result : threads.invokeAll(Collections.nCopies(THREADS, worker))) {
        result.get();
      }
    }
  }

  private void run(long seed, ServedVersions served) throws IOException {
    Sequence sequence = new Sequence(kafka, ours, listed, 0);
    try (sequence) {
      new Workload(sequence, served, kafka.size(), seed).run();
    }
    report.count(sequence);
    Set<String> kinds = new HashSet<>();
    Set<Question> shrunk = new HashSet<>();
    for (Difference difference : sequence.unlisted()) {
      if (kinds.add(difference.kind())
          && shrunk.add(difference.question())
          && !report.has(difference)) {
        // Kafka does some work after responding, so confirm the difference in a replay with pauses.
        Optional<Sequence> confirmed =
            MAX_REPLAYS == 0 ? Optional.of(sequence) : replay(sequence.steps(), difference, 50);
        if (confirmed.isPresent()) {
          report.add(seed, kafka.size(), difference, confirmed.get());
          report.add(seed, kafka.size(), difference, shrink(confirmed.get(), difference));
        } else {
          report.countPassing(difference);
        }
      }
    }
  }

  /**
   * Removes progressively shorter runs of requests, keeping each removal that preserves the
   * difference.
   */
  private Sequence shrink(Sequence failing, Difference difference) throws IOException {
    List<Sequence.Step> all = failing.steps();
    Sequence shortest = failing;
    if (MAX_REPLAYS == 0) {
      return failing;
    }
    for (Predicate<Sequence.Step> isKept :
        List.<Predicate<Sequence.Step>>of(
            it -> it.question().api() == ApiKey.CREATE_TOPICS,
            it -> !Sequence.isRead(it.question()))) {
      Optional<Sequence> shorter =
          replay(all.stream().filter(isKept.or(all.getLast()::equals)).toList(), difference, 2);
      if (shorter.isPresent()) {
        shortest = shorter.get();
        break;
      }
    }
    int replays = 0;
    for (int length = shortest.steps().size() / 2; length > 0; length /= 2) {
      int end = shortest.steps().size() - 1;
      while (end > 0 && replays++ < MAX_REPLAYS) {
        List<Sequence.Step> fewer = new ArrayList<>(shortest.steps());
        fewer.subList(Math.max(0, end - length), end).clear();
        shortest = replay(fewer, difference, 2).orElse(shortest);
        end = Math.min(end - length, shortest.steps().size() - 1);
      }
    }
    return shortest;
  }

  /** Returns the sequence up to the difference, or empty if the replay does not reproduce it. */
  private Optional<Sequence> replay(List<Sequence.Step> steps, Difference wanted, long pauseMs)
      throws IOException {
    try (Sequence sequence = new Sequence(kafka, ours, listed, pauseMs)) {
      for (Sequence.Step step : steps) {
        sequence.ask(step.question());
        if (sequence.unlisted().stream().anyMatch(it -> it.kind().equals(wanted.kind()))) {
          return Optional.of(sequence);
        }
      }
    } catch (IllegalArgumentException needsARequestThatWasLeftOut) {
      return Optional.empty();
    }
    return Optional.empty();
  }
}
