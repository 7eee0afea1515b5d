package io.barnabas.client.network;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.environment.real.SelectorShard;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a client: one thread, with its connections, for all that it does. Other threads ask it, and
 * wait.
 *
 * <p>Internal: applications have no use for it.
 */
public final class ClientLoop implements AutoCloseable {
  private static final String THREAD_PREFIX = "barnabas-client-";

  private final Shard shard;
  private final Transport transport;
  private final Runnable end;
  private final Set<Runnable> atEnd = ConcurrentHashMap.newKeySet();

  /**
   * @param end what is to be done at the end
   */
  public ClientLoop(Shard shard, Transport transport, Runnable end) {
    this.shard = shard;
    this.transport = transport;
    this.end = end;
  }

  /** Starts the thread. It does not keep the process from ending. */
  public static ClientLoop start(ClientConfig config) {
    return start(config, Integer.MAX_VALUE);
  }

  /** The same for a client that shares its heap: a larger response ends its connection. */
  public static ClientLoop start(ClientConfig config, int maxResponseBytes) {
    SelectorShard shard = new SelectorShard(THREAD_PREFIX + config.clientId());
    try {
      return new ClientLoop(
          shard,
          config.security().over(new SocketTransport(shard, maxResponseBytes), config.clientId()),
          shard::close);
    } catch (RuntimeException e) {
      shard.close();
      throw e;
    }
  }

  public Shard shard() {
    return shard;
  }

  public Transport transport() {
    return transport;
  }

  /** Has the loop begin some work; the stage tells what came of it, on the loop's thread. */
  public <R> CompletableFuture<R> begin(Supplier<? extends CompletionStage<R>> work) {
    CompletableFuture<R> result = promise();
    boolean isTaken =
        tell(
            () -> {
              try {
                Stages.forward(explained(work.get(), ClientException::of), result);
              } catch (RuntimeException e) {
                result.completeExceptionally(ClientException.of(e));
              }
            });
    if (!isTaken) {
      result.completeExceptionally(closed());
    }
    return result;
  }

  /** A result that fails when the loop has ended, unless somebody has completed it before. */
  public <R> CompletableFuture<R> promise() {
    CompletableFuture<R> result = new LoopFuture<>(shard);
    Runnable fail = () -> result.completeExceptionally(closed());
    atEnd.add(fail);
    // Its holder may fail it with anything, which is no defect.
    Stages.runAfter(result.handle((value, failure) -> null), () -> atEnd.remove(fail));
    return result;
  }

  /** Completes as the stage does, but with the failure explained. */
  public static <R> CompletionStage<R> explained(
      CompletionStage<R> stage, Function<Throwable, ClientException> explain) {
    CompletableFuture<R> target = new CompletableFuture<>();
    Stages.whenDone(
        stage,
        (value, failure) -> {
          if (failure == null) {
            target.complete(value);
          } else {
            target.completeExceptionally(explain.apply(failure));
          }
        });
    return target;
  }

  /** Gives the loop a task; false if the loop has ended. */
  public boolean tell(Runnable task) {
    try {
      shard.execute(task);
      return true;
    } catch (RejectedExecutionException ignored) {
      return false;
    }
  }

  private static ClientException closed() {
    return new ClientException("the client has been closed");
  }

  /**
   * Keeps the loop from waiting for itself.
   *
   * @throws ClientException on the loop's own thread
   */
  public void requireOtherThread() {
    if (shard.isCurrent()) {
      throw LoopFuture.deadlock();
    }
  }

  /**
   * Has the loop do some work, and waits for its result.
   *
   * @throws ClientException if the work fails, or the thread is interrupted
   */
  public <R> R call(Supplier<? extends CompletionStage<R>> work) {
    requireOtherThread();
    return await(begin(work));
  }

  /**
   * Waits for a result.
   *
   * @throws ClientException the failure, or that the thread is interrupted
   */
  public static <R> R await(CompletableFuture<R> result) {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw ClientException.of(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException("interrupted", e);
    }
  }

  /**
   * Waits for a result, at most so long.
   *
   * @param missing says what did not happen in time
   */
  public static <R> R await(CompletableFuture<R> result, long timeoutMs, Supplier<String> missing) {
    if (!awaitEnd(result, timeoutMs) && !Thread.currentThread().isInterrupted()) {
      throw new ClientException(ClientException.Kind.TIMEOUT, missing.get());
    }
    return await(result);
  }

  /** Waits for a result, at most so long; false if it has not come. Its failure is no concern. */
  public static boolean awaitEnd(CompletableFuture<?> result, long timeoutMs) {
    try {
      result.get(timeoutMs, TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException e) {
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Ends the thread; whoever still waits for it is told so. */
  @Override
  public void close() {
    end.run();
    atEnd.forEach(Runnable::run);
  }
}
