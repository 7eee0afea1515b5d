package io.barnabas.log.write;

import io.barnabas.log.state.LogState;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Writes as {@code log.durability} says at the time, and large groups past the journal. */
public final class ChosenWriter implements LogWriter {
  private final LogState state;
  private final PagecacheWriter pagecache;
  private final JournalWriter journal;
  private final @Nullable BypassWriter bypass;

  private LogWriter last;

  public ChosenWriter(
      LogState state,
      PagecacheWriter pagecache,
      JournalWriter journal,
      @Nullable BypassWriter bypass) {
    this.state = state;
    this.pagecache = pagecache;
    this.journal = journal;
    this.bypass = bypass;
    this.last = journal;
  }

  /**
   * A log's first group is an entry, whatever its size. That voids the entries that were refused
   * before, and tells a recovery to sync what it finds behind the last mark.
   */
  private LogWriter writerOf(WriteStep.Group group) {
    if (!state.config().flush().journaled()) {
      return pagecache;
    }
    return bypass != null && journal.isJoined() && bypass.takes(group) ? bypass : journal;
  }

  @Override
  public CompletionStage<Void> write(WriteStep.Group group) {
    last = writerOf(group);
    if (last != pagecache) {
      pagecache.release();
      CompletionStage<Void> written = last.write(group);
      if (bypass != null && last == journal) {
        bypass.prepareFor(group, written);
      }
      return written;
    }
    return journal
        .settle()
        .thenCompose(
            _ -> {
              journal.separate();
              return pagecache.write(group);
            });
  }

  /** Only one writer keeps an order. */
  @Override
  @SuppressWarnings("ReferenceEquality")
  public boolean mayFollow(WriteStep.Group group) {
    return writerOf(group) == last && last.mayFollow(group);
  }

  @Override
  public int maxUnderWay() {
    return last.maxUnderWay();
  }

  @Override
  public long markedOffset() {
    return bypass == null ? 0 : bypass.markedOffset();
  }

  @Override
  public CompletionStage<Void> settle() {
    return journal.settle();
  }

  @Override
  public void close() {
    pagecache.close();
    journal.close();
    if (bypass != null) {
      bypass.close();
    }
  }
}
