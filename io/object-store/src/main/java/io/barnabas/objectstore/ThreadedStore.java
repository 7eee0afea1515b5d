package io.barnabas.objectstore;

import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.Defects;
import io.barnabas.environment.ObjectKeys;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.environment.Stages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Calls a {@link Bucket} on threads. Reads and writes have a queue each. A timer fails a request
 * that has made no {@link Progress} for the timeout, wherever its thread is stuck.
 */
final class ThreadedStore implements ObjectStore {
  private static final int CHECKS_PER_TIMEOUT = 10;

  /**
   * The ping limit per upload, at three pings per timeout. After that, the upload counts as hung.
   */
  private static final int MAX_PINGS = 30;

  /**
   * The upload bytes in flight until the bandwidth is measured. Downloads need no initial limit,
   * because no buffer hides their progress.
   */
  private static final int FIRST_WINDOW_BYTES = 16_000_000;

  private final ObjectStoreConfig config;
  private final long timeoutNs;
  private final TransferQueue readers;
  private final TransferQueue writers;

  /** Never shut down, because requests after {@link #close} still use it before they fail. */
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, named("timer"));

  private final Set<Request<?>> pending = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Bucket opened;

  private interface Call<T> {
    T on(Bucket bucket) throws IOException;
  }

  ThreadedStore(ObjectStoreConfig config) {
    this.config = config;
    timeoutNs = TimeUnit.MILLISECONDS.toNanos(config.timeoutMs());
    readers = new TransferQueue(named("read"), config.threads(), timeoutNs, Long.MAX_VALUE);
    writers =
        new TransferQueue(
            named("write"), Math.ceilDiv(config.threads(), 2), timeoutNs, FIRST_WINDOW_BYTES);
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(TransferQueue.IDLE_SECONDS, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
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
        writers,
        "write " + key,
        content.remaining(),
        it -> it.put(ObjectKeys.checked(key), content, overwrites));
  }

  @Override
  public CompletionStage<ByteBuffer> get(String key, int maxBytes) {
    return submit(readers, "read " + key, 0, it -> it.get(ObjectKeys.checked(key), maxBytes));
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
            "read " + key,
            sizeBytes,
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
        "list " + prefix + "*",
        0,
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
    return submit(writers, "delete " + key, 0, call).thenAccept(_ -> {});
  }

  @Override
  public Optional<String> trouble() {
    return Optional.ofNullable(opened).flatMap(Bucket::trouble);
  }

  @Override
  public void close() {
    readers.close();
    writers.close();
    pending.forEach(it -> it.fail(Reason.UNAVAILABLE, "the store is closed"));
    named("close").newThread(this::closeBucket).start();
  }

  private synchronized void closeBucket() {
    if (opened != null) {
      opened.close();
      opened = null;
    }
  }

  /** Opens the bucket lazily. After a failure, the next request tries again. */
  private synchronized Bucket bucket() throws IOException {
    if (readers.isClosed()) {
      throw new ObjectStoreException(Reason.UNAVAILABLE, "the store is closed");
    }
    if (opened == null) {
      opened =
          switch (config.location()) {
            case ObjectStoreConfig.Folder(Path root) -> new FolderBucket(root);
            case ObjectStoreConfig.S3 _ -> CloudClasses.open("s3", "S3Bucket", config);
            case ObjectStoreConfig.Azure _ -> CloudClasses.open("azure", "AzureBucket", config);
            case ObjectStoreConfig.Google _ -> CloudClasses.open("gcs", "GoogleBucket", config);
          };
    }
    // The SDK finds its optional parts, such as web identity, by this loader.
    Thread.currentThread().setContextClassLoader(opened.getClass().getClassLoader());
    return opened;
  }

  private <T> CompletionStage<T> submit(
      TransferQueue queue, String what, int sizeBytes, Call<T> call) {
    long checkNs = timeoutNs / CHECKS_PER_TIMEOUT;
    Request<T> request =
        new Request<>(
            what,
            sizeBytes,
            call,
            queue.equals(writers) ? MAX_PINGS : 0,
            new Progress(queue.advancedNs, checkNs));
    pending.add(request);
    Future<?> deadline =
        timer.scheduleWithFixedDelay(
            () -> Defects.guard(request::expireIfStalled), checkNs, checkNs, TimeUnit.NANOSECONDS);
    if (!queue.offer(request)) {
      request.fail(
          Reason.UNAVAILABLE,
          queue.isClosed() ? "the store is closed" : "too many requests are waiting");
    }
    Stages.whenDone(
        request.result,
        (_, failure) -> {
          deadline.cancel(false);
          pending.remove(request);
          if (failure != null) {
            queue.remove(request);
          }
        });
    return request.result;
  }

  private final class Request<T> implements TransferQueue.Transfer {
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final String what;
    private final Call<T> call;
    private final int sizeBytes;
    private final Progress progress;
    private int pingsLeft;
    private volatile boolean isPinging;

    Request(String what, int sizeBytes, Call<T> call, int pings, Progress progress) {
      pingsLeft = pings;
      this.what = what;
      this.sizeBytes = sizeBytes;
      this.call = call;
      this.progress = progress;
    }

    @Override
    public int sizeBytes() {
      return sizeBytes;
    }

    @Override
    public boolean run() {
      progress.start();
      try {
        Bucket bucket = bucket();
        if (!result.isDone()) {
          T answer = ScopedValue.where(Progress.CURRENT, progress).call(() -> call.on(bucket));
          progress.advance();
          result.complete(answer);
          return true;
        }
      } catch (ObjectStoreException e) {
        if (ObjectStoreException.isLoss(e)) {
          progress.advance();
        }
        fail(e.reason(), String.valueOf(e.getMessage()));
      } catch (AccessDeniedException e) {
        fail(Reason.DENIED, "this user has no permission for " + e.getFile());
      } catch (IOException | RuntimeException | LinkageError e) {
        // JDK exceptions from the SDK are not defects: it throws them for bad settings or after
        // close.
        if (Arrays.stream(e.getStackTrace())
            .noneMatch(it -> it.getClassName().startsWith("software.amazon."))) {
          Defects.check(e);
        }
        fail(Reason.UNAVAILABLE, e.toString());
      }
      return false;
    }

    void expireIfStalled() {
      progress.sampleSendQueue();
      if (progress.stalledNs() >= timeoutNs) {
        fail(
            Reason.UNAVAILABLE,
            "no response within remote.storage.request.timeout.ms=" + config.timeoutMs());
        // Abort on another thread, because closing a TLS socket may wait for a blocked writer.
        Thread.startVirtualThread(progress::abort);
      } else if (pingsLeft > 0
          && !isPinging
          && progress.isRunning()
          && progress.stalledNs() >= timeoutNs / 3
          && writers.mayBeSlow(this)) {
        ping();
      }
    }

    /**
     * Checks that the store is alive. A proxy may buffer a whole upload and forward it slowly, and
     * only a separate request can distinguish that from a dead store.
     */
    private void ping() {
      pingsLeft--;
      isPinging = true;
      Stages.whenDone(
          get("ping", 0),
          (_, failure) -> {
            if (failure == null || ObjectStoreException.isLoss(failure)) {
              progress.advance();
              isPinging = false;
            }
          });
    }

    void fail(Reason reason, String cause) {
      result.completeExceptionally(
          new ObjectStoreException(
              reason, "Cannot " + what + " in " + config.url() + ": " + cause));
    }
  }
}
