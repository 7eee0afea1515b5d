package io.barnabas.plugin;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PluginSettings;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Monitorable;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One plugin class and the threads that run its code. A call fails with a {@link RefusedException}:
 * UNKNOWN_SERVER_ERROR if the plugin throws, or REQUEST_TIMED_OUT if it misses the deadline.
 * Thread-safe.
 */
final class Plugin implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Plugin.class);

  /**
   * Plugins run on platform threads, so that a spinning plugin cannot occupy the carriers of the
   * HTTP servers' virtual threads.
   */
  private static final int MAX_THREADS = 256;

  private static final long MIN_START_MS = 120_000;
  private static final long WATCH_INTERVAL_MS = 100;
  private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  private final String name;
  private final PluginLoader loader;
  private final long timeoutMs;
  private final ThreadPoolExecutor threads;
  private final Set<Task<?>> open = ConcurrentHashMap.newKeySet();
  private final List<AutoCloseable> instances = new CopyOnWriteArrayList<>();
  private long failures;
  private long loggedNs;

  Plugin(String name, Map<String, String> settings) {
    this.name = name;
    this.loader = PluginLoader.of(settings);
    this.timeoutMs = PluginSettings.numberOf(settings, "plugin.timeout.ms");
    HandOff queue = new HandOff();
    threads =
        new ThreadPoolExecutor(
            0,
            MAX_THREADS,
            1,
            TimeUnit.MINUTES,
            queue,
            Worker::new,
            (task, pool) -> {
              if (pool.isShutdown()) {
                ((Task<?>) task).result.completeExceptionally(unavailable());
              } else {
                queue.put(task);
              }
            });
    Thread.ofVirtual().name("plugin-deadlines").start(this::watch);
  }

  /**
   * Makes the pool add threads before it queues calls, so that no call waits behind a hung call.
   */
  private static final class HandOff extends LinkedTransferQueue<Runnable> {
    @Override
    public boolean offer(Runnable task) {
      return tryTransfer(task);
    }
  }

  private final class Worker extends Thread {
    /**
     * The plugin whose code is running. One login call can run both a callback handler and a
     * principal builder.
     */
    volatile Plugin running = Plugin.this;

    @Nullable Future<?> task;

    Worker(Runnable loop) {
      super(loop, "plugin-" + name.substring(name.lastIndexOf('.') + 1));
      setDaemon(true);
      setContextClassLoader(loader);
    }

    boolean isOverdue() {
      return task != null && task.isCancelled();
    }
  }

  private final class Task<T> extends FutureTask<T> {
    final CompletableFuture<T> result = new CompletableFuture<>();
    final long deadlineNs;
    volatile @Nullable Worker worker;

    Task(Callable<T> work, long limitMs) {
      super(work);
      deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
    }

    @Override
    public void run() {
      Worker own = (Worker) Thread.currentThread();
      own.task = this;
      worker = own;
      super.run();
      own.task = null;
      if (open.remove(this)) {
        var _ =
            state() == Future.State.SUCCESS
                ? result.complete(resultNow())
                : result.completeExceptionally(exceptionNow());
      }
    }

    void expireIfDue() {
      if (System.nanoTime() - deadlineNs <= 0 || !open.remove(this)) {
        return;
      }
      Worker stuck = worker;
      Plugin blamed = stuck == null ? Plugin.this : stuck.running;
      TimeoutException where = new TimeoutException("no response within plugin.timeout.ms");
      where.setStackTrace(stuck == null ? new StackTraceElement[0] : stuck.getStackTrace());
      blamed.note(where);
      cancel(true);
      threads.remove(this);
      result.completeExceptionally(blamed.unavailable());
    }
  }

  /** Polls the deadlines, because a timer per call would cost more than a fast plugin call. */
  private void watch() {
    while (!threads.isShutdown() || !open.isEmpty()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WATCH_INTERVAL_MS));
      Defects.guardEach(List.copyOf(open), Task::expireIfDue);
    }
  }

  static boolean isOwnThread() {
    return Thread.currentThread() instanceof Worker;
  }

  /** Runs work on one of the plugin's threads, and completes on {@code back}. */
  <T> CompletableFuture<T> call(Executor back, Callable<T> work) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    CompletableFuture<T> result = submit(() -> run(work), timeoutMs);
    Stages.whenDone(result, (_, _) -> back.execute(() -> Stages.forward(result, answer)));
    return answer;
  }

  /**
   * Runs work on the current thread, which must be some plugin's worker. A failure counts against
   * this plugin.
   */
  <T> T run(Callable<T> work) {
    Worker worker = (Worker) Thread.currentThread();
    if (worker.isOverdue()) {
      throw unavailable();
    }
    Plugin outer = worker.running;
    worker.running = this;
    try {
      return work.call();
    } catch (RefusedException e) {
      throw e;
    } catch (Throwable e) {
      if (worker.isOverdue()) {
        throw unavailable();
      }
      note(e);
      throw new RefusedException(
          ErrorCode.UNKNOWN_SERVER_ERROR,
          "The plugin " + name + " failed; see the broker's log for details");
    } finally {
      worker.running = outer;
    }
  }

  private <T> CompletableFuture<T> submit(Callable<T> work, long limitMs) {
    Task<T> task = new Task<>(work, limitMs);
    open.add(task);
    threads.execute(task);
    return task.result;
  }

  /**
   * Runs a startup step, which has a longer timeout and fails with {@link InvalidConfigException}.
   */
  <T> CompletableFuture<T> starting(Callable<T> work) {
    // Wrap the plugin's exceptions, so that they are not reported as bugs in the broker.
    Callable<T> wrapped =
        () -> {
          try {
            return work.call();
          } catch (Throwable e) {
            throw new InvocationTargetException(e);
          }
        };
    return submit(wrapped, Math.max(timeoutMs, MIN_START_MS))
        .exceptionally(
            recovery(
                failure -> {
                  Throwable cause =
                      failure instanceof InvocationTargetException it
                          ? it.getTargetException()
                          : failure;
                  throw new InvalidConfigException(
                      "The plugin " + name + " " + obstacle(cause), cause);
                }));
  }

  /** Runs a startup step and waits for it. */
  <T> T start(Callable<T> work) {
    return Plugins.await(starting(work));
  }

  /** Returns the chain of causes, starting with the failure itself. */
  static List<Throwable> causesOf(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(10).toList();
  }

  private String obstacle(Throwable failure) {
    List<Throwable> causes = causesOf(failure);
    if (causes.getLast() instanceof ClassNotFoundException missing) {
      return name.equals(missing.getMessage())
          ? "was not found: put its jar into the plugins folder, plugin.path or CLASSPATH"
          : "needs the class "
              + missing.getMessage()
              + ", which is missing. Add the plugin's libraries; Kafka's internal classes are not available";
    }
    return "failed: " + failure + (causes.size() > 1 ? ", caused by " + causes.getLast() : "");
  }

  <T> Class<? extends T> load(Class<T> kind) throws ClassNotFoundException, IOException {
    Class<?> type = loader.loadPlugin(name);
    if (!kind.isAssignableFrom(type)) {
      throw new ClassCastException("it does not implement " + kind.getName());
    }
    return type.asSubclass(kind);
  }

  /** A new instance, which is closed with the plugin. To be called while starting. */
  <T> T create(Class<T> kind) throws ReflectiveOperationException, IOException {
    T instance = load(kind).getConstructor().newInstance();
    if (instance instanceof AutoCloseable closeable) {
      instances.add(closeable);
    } else if (instance instanceof AuthenticateCallbackHandler handler) {
      instances.add(handler::close);
    }
    return instance;
  }

  /** Makes and configures an instance. Its own metrics go to JMX (KIP-877). Blocks. */
  <T extends Configurable> T configured(Class<T> kind, String setting, Map<String, ?> configs) {
    return start(
        () -> {
          T instance = create(kind);
          instance.configure(new HashMap<>(configs));
          if (instance instanceof Monitorable monitorable) {
            Metrics metrics =
                new Metrics(
                    new MetricConfig(),
                    List.of(new JmxReporter()),
                    Time.SYSTEM,
                    new KafkaMetricsContext("kafka.server"));
            instances.add(metrics);
            monitorable.withPluginMetrics(
                new PluginMetricsImpl(
                    metrics,
                    Map.of("config", setting, "class", instance.getClass().getSimpleName())));
          }
          return instance;
        });
  }

  RefusedException unavailable() {
    return new RefusedException(
        ErrorCode.REQUEST_TIMED_OUT, "The plugin " + name + " did not respond in time");
  }

  synchronized void note(Throwable failure) {
    if (++failures == 1 || System.nanoTime() - loggedNs > LOG_INTERVAL_NS) {
      loggedNs = System.nanoTime();
      log.error("The plugin {} failed (failure {})", name, failures, failure);
    }
  }

  synchronized long failures() {
    return failures;
  }

  /** Closes each instance, waiting up to {@code plugin.timeout.ms} for each. */
  @Override
  public void close() {
    for (AutoCloseable instance : instances) {
      call(
              Runnable::run,
              () -> {
                instance.close();
                return true;
              })
          .exceptionally(recovery(_ -> false))
          .join();
    }
    threads.shutdown();
  }
}
