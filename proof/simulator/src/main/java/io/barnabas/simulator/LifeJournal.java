package io.barnabas.simulator;

import io.barnabas.environment.Volume;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.segment.TailMemory;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedShard;
import io.barnabas.simulated.SimulatedVolume;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The journal of a directory during one life of a process. Small files, so that they are used
 * again; little memory, so that it is short; and small pieces, so that a part of a batch is often
 * in its file alone.
 */
public final class LifeJournal {
  private static final String SUFFIX = ".journal";
  private static final int RETRY_MS = 20;
  private static final int FILE_BYTES = 16 << 10;

  /** All writes bypass the journal, many, few, or none. */
  private static final int[] BYPASS_BYTES = {1, 200, 1_000, Integer.MAX_VALUE};

  private final Path root;
  private final SimulatedShard shard;
  private final SeededRandomness chance;
  private final Watch watch;
  private @Nullable LogDirectory directory;
  private @Nullable Journal journal;

  public LifeJournal(Path root, SimulatedShard shard, SeededRandomness chance, Watch watch) {
    this.root = root;
    this.shard = shard;
    this.chance = chance;
    this.watch = watch;
  }

  /**
   * Opens the directory and its journal, and tries again until the disk lets it.
   *
   * @param onUncleanShutdown runs first, unless the directory has the mark of a clean shutdown
   */
  public void open(Runnable onUncleanShutdown, Consumer<ShardJournal> onOpened) {
    watch.when(
        LogDirectory.open(shard, root),
        (opened, _) -> {
          if (opened == null) {
            shard.timers().schedule(RETRY_MS, () -> open(onUncleanShutdown, onOpened));
            return;
          }
          directory = opened;
          if (!opened.wasCleanShutdown()) {
            onUncleanShutdown.run();
          }
          openJournal(opened, onOpened);
        });
  }

  private void openJournal(LogDirectory in, Consumer<ShardJournal> onOpened) {
    int fileCount = 2 + chance.nextInt(3);
    long tailBytes = (8L + chance.nextInt(16)) * FILE_BYTES;
    int pieceBlocks = 1 + chance.nextInt(16);
    TailMemory memory = new TailMemory(tailBytes, pieceBlocks * Volume.BLOCK_BYTES);
    JournalTerms terms =
        new JournalTerms(FILE_BYTES, fileCount, BYPASS_BYTES[pieceBlocks % BYPASS_BYTES.length]);
    watch.when(
        in.openJournal(shard, terms),
        (opened, _) -> {
          if (opened == null) {
            shard.timers().schedule(RETRY_MS, () -> openJournal(in, onOpened));
          } else {
            journal = opened;
            onOpened.accept(ShardJournal.of(shard, opened, memory));
          }
        });
  }

  /** A broker would give up its replicas for a loss, so crashes and failed writes are none. */
  public void requireNoLoss() {
    if (journal != null && journal.loss().isLikely()) {
      throw new Violation("The journal reports a loss without damage: " + journal.loss().reason());
    }
  }

  /** Ends a clean shutdown; all logs must be closed. */
  public CompletionStage<Void> close() {
    LogDirectory opened = Objects.requireNonNull(directory);
    return Objects.requireNonNull(journal)
        .close(shard)
        .thenCompose(_ -> opened.markCleanShutdown())
        .thenCompose(_ -> opened.close());
  }

  /** Once all was closed in order the directory is as Kafka would leave it. */
  public static void requireGone(SimulatedVolume volume) {
    if (volume.sureFiles(volume.root()).keySet().stream().anyMatch(name -> name.endsWith(SUFFIX))) {
      throw new Violation("What was closed in order has left a journal");
    }
  }
}
