package io.barnabas.log.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Lane;
import io.barnabas.log.LogException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class WriteQueueTest {
  @Test
  void aChangeThatWaitsForTheTailDoesNotBeginAfterAFailure() {
    SlowTail log = new SlowTail();
    WriteQueue queue = new WriteQueue(Runnable::run, log, log, log);
    CompletionStage<Void> change = queue.changing(_ -> {});

    queue.fail(new IOException("a sync has failed"));
    log.settled.complete(null);

    assertThat(change).isCompletedExceptionally();
    assertThat(log.changesBegun).isZero();
  }

  private static final class SlowTail implements LogWriter, Lane, WriteQueue.Owner {
    private final CompletableFuture<Void> settled = new CompletableFuture<>();
    private int changesBegun;

    @Override
    public <T> CompletionStage<T> submit(DiskWork<T> work) {
      changesBegun++;
      return new CompletableFuture<>();
    }

    @Override
    public CompletionStage<Void> settle() {
      return settled;
    }

    @Override
    public CompletionStage<Void> write(WriteStep.Group group) {
      throw new AssertionError("nothing is appended");
    }

    @Override
    public boolean mayFollow(WriteStep.Group group) {
      return false;
    }

    @Override
    public void close() {}

    @Override
    public void onWritten(WriteStep.Group group) {}

    @Override
    public void onFailure(LogException.StorageFailure failure) {}
  }
}
