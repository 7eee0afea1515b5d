package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogException;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.JournalTerms;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The journals of all log directories that are open. To be used on the shard that opened them. */
public final class Journals {
  private static final Logger log = LoggerFactory.getLogger(Journals.class);

  private final Shard shard;
  private final JournalTerms terms;
  private final Map<Path, Journal> byDirectory = new LinkedHashMap<>();

  Journals(Shard shard, JournalTerms terms) {
    this.shard = shard;
    this.terms = terms;
  }

  /**
   * Opens that of a directory and reads what an unclean stop has left in it. Fails with {@link
   * LogException.StorageFailure}.
   */
  CompletionStage<Void> open(LogDirectory directory) {
    Path path = directory.path();
    return directory
        .openJournal(shard, terms)
        .thenAccept(journal -> byDirectory.put(path, journal))
        .exceptionallyCompose(
            recovery(failure -> CompletableFuture.failedStage(failure(path, failure))));
  }

  private static LogException failure(Path path, Throwable cause) {
    return new LogException.StorageFailure(
        "The journal of the log directory %s can't be read: %s"
            .formatted(path, cause instanceof MalformedFileException ? cause.getMessage() : cause),
        cause);
  }

  /** The directories in which a run that did not end in order has left a journal. */
  public List<Path> leftIn() {
    return byDirectory.entrySet().stream()
        .filter(it -> it.getValue().foundSequence() > 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** A copy, in the order of opening. That of {@link Map#copyOf} differs between JVM runs. */
  public Map<Path, Journal> byDirectory() {
    return Collections.unmodifiableMap(new LinkedHashMap<>(byDirectory));
  }

  /**
   * Lets go of what others have left than the partitions of a directory: they are gone.
   *
   * @param keys of the partitions in a directory
   */
  public void keepOnly(Function<Path, Set<JournalKey>> keys) {
    byDirectory.forEach(
        (path, journal) -> {
          if (journal.foundSequence() > 0) {
            Stages.watch(journal.releaseAllBut(shard, keys.apply(path)));
          }
        });
  }

  /** Durably notes that a log is deleted, if the last run has left entries of it. */
  CompletionStage<Long> forget(Path directory, JournalKey key) {
    Journal journal = byDirectory.get(directory);
    return journal == null || journal.recovered(key).appends().isEmpty()
        ? CompletableFuture.completedStage(0L)
        : journal.forget(shard, key);
  }

  /**
   * Ends them, when the logs are closed; what a log still needs stays for the next start. One that
   * can't be ended in order is logged, and keeps no other from it.
   */
  public CompletionStage<Void> close() {
    return Stages.all(byDirectory.entrySet(), it -> close(it.getKey(), it.getValue()));
  }

  /** Ends that of one directory. */
  CompletionStage<Void> close(Path path) {
    Journal journal = byDirectory.remove(path);
    return journal == null ? Stages.done() : close(path, journal);
  }

  private CompletionStage<Void> close(Path path, Journal journal) {
    return journal
        .close(shard)
        .exceptionally(
            recovery(
                failure -> {
                  log.warn(
                      "The journal of {} was not closed cleanly: {}", path, failure.toString());
                  return null;
                }));
  }

  Shard shard() {
    return shard;
  }
}
