package io.barnabas.log.partition;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Lane;
import io.barnabas.environment.ReserveFile;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.journal.JournalSpill;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.recovery.LogLoader;
import io.barnabas.log.state.LoadedLog;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes a log's files into memory. */
final class LogOpening {
  private LogOpening() {}

  /**
   * Fails with {@link LogException}.
   *
   * @param lane behind what is still being done to the files
   */
  static CompletionStage<LoadedLog> load(Lane lane, DiskWork<LoadedLog> work) {
    return lane.submit(work)
        .exceptionallyCompose(recovery(e -> CompletableFuture.failedFuture(failure(e))));
  }

  /**
   * Opens a log with what the journal has of it, or has spilled into its folder.
   *
   * @param journaled changes if the journal compacts the log's entries, perhaps during the attempt
   */
  static DiskWork<LoadedLog> of(
      LogIdentity identity, StartPoint start, LogConfig config, Supplier<RecoveredLog> journaled) {
    return volume -> {
      while (true) {
        RecoveredLog content = journaled.get();
        try {
          return of(identity, start, config, content).run(volume);
        } catch (IOException e) {
          if (content.appends().equals(journaled.get().appends())) {
            throw e;
          }
        }
      }
    };
  }

  private static DiskWork<LoadedLog> of(
      LogIdentity identity, StartPoint start, LogConfig config, RecoveredLog journaled) {
    return disk -> {
      try (ListedFolder volume = new ListedFolder(disk, identity.folder())) {
        JournalSpill spill = new JournalSpill(volume, identity.folder());
        Optional<RecoveredLog> spilled = spill.read();
        RecoveredLog content = spilled.orElse(journaled);
        if (!content.appends().isEmpty()) {
          volume.expectWrite();
        }
        LogLoader loader =
            new LogLoader(
                identity, start.withRecoveryPoint(content.recoveryPoint()), config, content);
        LoadedLog loaded = new ReserveFile(identity.directory()).retryForLog(volume, loader::open);
        if (spilled.isPresent()) {
          spill.delete();
        }
        return loaded;
      }
    };
  }

  static LogException failure(@Nullable Throwable cause) {
    return cause instanceof LogException known
        ? known
        : new LogException.StorageFailure("The log can't be opened: " + cause, cause);
  }
}
