package io.barnabas.objectstore;

import io.barnabas.environment.ObjectKeys;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.environment.task.Defects;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.config.ObjectStoreConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Calls a {@link Bucket} on threads that end when idle. Reads and writes have a pool each. A timer
 * fails a request at its deadline, wherever its thread is stuck.
 */
final class ThreadedStore implements ObjectStore {
  private static final int IDLE_SECONDS = 10;

  /** For each pool. Callers bound their requests; this only catches one that does not. */
  private static final int MAX_QUEUED = 10_000;

  private final ObjectStoreConfig config;
  private final ThreadPoolExecutor readers;
  private final ThreadPoolExecutor writers;

  /** Never shut down: the SDK's aborts run on it, also after {@link #close}. */
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, named("timer"));

  private final Set<Request<?>> pending = ConcurrentHashMap.newKeySet();
  private @Nullable Bucket opened;

  private interface Call<T> {
    T on(Bucket bucket) throws IOException;
  }

  ThreadedStore(ObjectStoreConfig config) {
    this.config = config;
    readers = pool("read", config.threads());
    writers = pool("write", Math.ceilDiv(config.threads(), 2));
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
  }

  private static ThreadPoolExecutor pool(String name, int threads) {
    var pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED),
            named(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private static ThreadFactory named(String name) {
    return Thread.ofPlatform().daemon().name("object-" + name + "-", 0).factory();
  }

  @Override
  public CompletionStage<Void> put(String key, ByteBuffer content) {
    return write(key, content.slice(), true).thenAccept(_ -> {});
  }

  @Override
  public CompletionStage<Boolean> putIfAbsent(String key, ByteBuffer content) {
    return write(key, content.slice(), false);
  }

  private CompletionStage<Boolean> write(String key, ByteBuffer content, boolean overwrites) {
    return submit(
        writers, "write", key, it -> it.put(ObjectKeys.checked(key), content, overwrites));
  }

  @Override
  public CompletionStage<ByteBuffer> get(String key, int maxBytes) {
    return submit(readers, "read", key, it -> it.get(ObjectKeys.checked(key), maxBytes));
  }

  @Override
  public CompletionStage<ByteBuffer> getRange(String key, long position, int sizeBytes) {
    return getRange(key, position, sizeBytes, null);
  }

  @Override
  public CompletionStage<ByteBuffer> getRange(
      String key, long position, int sizeBytes, byte @Nullable [] into) {
    // HTTP has no empty range.
    return sizeBytes == 0
        ? CompletableFuture.completedFuture(ByteBuffer.allocate(0))
        : submit(
            readers,
            "read",
            key,
            it ->
                it.getRange(
                    ObjectKeys.checked(key),
                    position,
                    sizeBytes,
                    into == null ? new byte[sizeBytes] : into));
  }

  @Override
  public CompletionStage<List<Entry>> list(String prefix, String after, int limit) {
    Objects.checkIndex(limit - 1, MAX_LISTED);
    return submit(
        readers,
        "list",
        prefix + "*",
        it -> {
          if (prefix.contains("/")) {
            ObjectKeys.checked(prefix.substring(0, prefix.lastIndexOf('/')));
          }
          return it.list(prefix, after, limit);
        });
  }

  @Override
  public CompletionStage<Void> delete(String key) {
    Call<Boolean> call =
        it -> {
          it.delete(ObjectKeys.checked(key));
          return true;
        };
    return submit(writers, "delete", key, call).thenAccept(_ -> {});
  }

  @Override
  public void close() {
    readers.shutdown();
    writers.shutdown();
    pending.forEach(it -> it.fail(Reason.UNAVAILABLE, "the store is closed"));
    named("close").newThread(this::closeBucket).start();
  }

  private synchronized void closeBucket() {
    if (opened != null) {
      opened.close();
      opened = null;
    }
  }

  /** After a failure the next request tries again. */
  private synchronized Bucket bucket() throws IOException {
    if (readers.isShutdown()) {
      throw new ObjectStoreException(Reason.UNAVAILABLE, "the store is closed");
    }
    if (opened == null) {
      opened =
          switch (config.location()) {
            case ObjectStoreConfig.Folder(Path root) -> new FolderBucket(root);
            case ObjectStoreConfig.S3 _ -> S3Classes.open(config, timer);
          };
    }
    // The SDK finds its optional parts, such as web identity, by this loader.
    Thread.currentThread().setContextClassLoader(opened.getClass().getClassLoader());
    return opened;
  }

  private <T> CompletionStage<T> submit(
      ThreadPoolExecutor pool, String verb, String key, Call<T> call) {
    Request<T> request = new Request<>(verb + " " + key, call);
    pending.add(request);
    Future<?> deadline = timer.schedule(request::expire, config.timeoutMs(), TimeUnit.MILLISECONDS);
    try {
      pool.execute(request);
    } catch (RejectedExecutionException e) {
      request.fail(
          Reason.UNAVAILABLE,
          pool.isShutdown() ? "the store is closed" : "too many requests are waiting");
    }
    Stages.whenDone(
        request.result,
        (_, failure) -> {
          deadline.cancel(false);
          pending.remove(request);
          if (failure != null) {
            pool.remove(request);
          }
        });
    return request.result;
  }

  private final class Request<T> implements Runnable {
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final String what;
    private final Call<T> call;

    Request(String what, Call<T> call) {
      this.what = what;
      this.call = call;
    }

    @Override
    public void run() {
      try {
        Bucket bucket = bucket();
        if (!result.isDone()) {
          result.complete(call.on(bucket));
        }
      } catch (ObjectStoreException e) {
        fail(e.reason(), String.valueOf(e.getMessage()));
      } catch (AccessDeniedException e) {
        fail(Reason.DENIED, "this user has no permission for " + e.getFile());
      } catch (IOException | RuntimeException | LinkageError e) {
        // The SDK throws the JDK's exceptions for bad settings, and after it is closed.
        if (Arrays.stream(e.getStackTrace())
            .noneMatch(it -> it.getClassName().startsWith("software.amazon."))) {
          Defects.check(e);
        }
        fail(Reason.UNAVAILABLE, e.toString());
      }
    }

    void expire() {
      fail(
          Reason.UNAVAILABLE,
          "no answer within remote.storage.request.timeout.ms=" + config.timeoutMs());
    }

    void fail(Reason reason, String cause) {
      result.completeExceptionally(
          new ObjectStoreException(
              reason, "Cannot " + what + " in " + config.url() + ": " + cause));
    }
  }
}
