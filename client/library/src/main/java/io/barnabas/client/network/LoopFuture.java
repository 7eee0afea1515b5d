package io.barnabas.client.network;

import io.barnabas.client.ClientException;
import io.barnabas.environment.Shard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A result that the client's thread completes. Waiting for it on that thread, as in a callback,
 * throws instead of hanging the client.
 *
 * <p>Internal: applications have no use for it.
 */
public class LoopFuture<T> extends CompletableFuture<T> {
  private final Shard shard;

  public LoopFuture(Shard shard) {
    this.shard = shard;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new LoopFuture<>(shard);
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    refuseDeadlock();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    refuseDeadlock();
    return super.get(timeout, unit);
  }

  @Override
  public T join() {
    refuseDeadlock();
    return super.join();
  }

  private void refuseDeadlock() {
    if (!isDone() && shard.isCurrent()) {
      throw deadlock();
    }
  }

  static ClientException deadlock() {
    return new ClientException(
        "a callback runs on the client's own thread, and can't wait for the client: do this on another thread");
  }
}
