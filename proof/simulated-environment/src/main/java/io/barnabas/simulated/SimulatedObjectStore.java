package io.barnabas.simulated;

import io.barnabas.environment.ObjectKeys;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A simulated bucket that outlives the processes that {@linkplain #connect use} it. It has no
 * faults until they are enabled.
 */
public final class SimulatedObjectStore {
  /** The time after which a request without a response fails. */
  public static final long TIMEOUT_NS = 2_000_000_000L;

  /** A failed request takes effect within this time of the call, or never. */
  public static final long LATE_MAX_NS = 5 * TIMEOUT_NS;

  /** The kinds of request, as they are billed. */
  public enum Request {
    PUT,
    GET,
    LIST,
    DELETE
  }

  private enum Fault {
    THROTTLED,
    SLOW,
    REQUEST_LOST,
    ANSWER_LOST,
    LATE,
    REPEATED
  }

  private record Stored(ByteBuffer content, long modifiedMs) {}

  private final SimulatedWorld world;
  private final SeededRandomness randomness;
  private final NavigableMap<String, Stored> objects = new TreeMap<>();
  private final Map<Request, Long> counts = new EnumMap<>(Request.class);
  private long minDelayNs = 1_000_000;
  private long maxDelayNs = 30_000_000;
  private int faultsPerMille;
  private Reason refusal = Reason.UNAVAILABLE;
  private long refusesUntilNs;
  private boolean ignoresConditions;
  private BiConsumer<Request, String> observer = (_, _) -> {};

  public SimulatedObjectStore(SimulatedWorld world) {
    this.world = world;
    randomness = world.randomness().fork();
  }

  /**
   * Returns a client whose responses are held while the process is paused, and dropped when it
   * ends. Requests already sent still take effect.
   */
  public ObjectStore connect(SimulatedProcess process) {
    return new Client(process);
  }

  /** Returns a client that belongs to no simulated process. */
  public ObjectStore connect() {
    return new Client(null);
  }

  /** Sets the range of round-trip times. The default is 1 to 30 ms. */
  public void delay(long minNs, long maxNs) {
    minDelayNs = minNs;
    maxDelayNs = maxNs;
  }

  /**
   * Sets how many requests in a thousand get a fault. A faulty request is throttled, slow, lost,
   * executed without a response, executed after it failed, or executed twice.
   */
  public void misbehave(int perMille) {
    faultsPerMille = perMille;
  }

  /** Fails all requests for a time: an outage, throttling, or refused credentials. */
  public void refuse(Reason reason, long durationNs) {
    refusal = reason;
    refusesUntilNs = world.nowNs() + Math.min(durationNs, Long.MAX_VALUE / 2);
  }

  /** Makes {@code putIfAbsent} overwrite existing objects, as some stores do. */
  public void ignoreConditions() {
    ignoresConditions = true;
  }

  /**
   * Disables faults for new requests. Delayed requests may still take effect within {@link
   * #LATE_MAX_NS}.
   */
  public void calm() {
    faultsPerMille = 0;
    refusesUntilNs = 0;
    ignoresConditions = false;
  }

  /** Simulates the loss of an existing object. */
  public void remove(String key) {
    Objects.requireNonNull(objects.remove(key), key);
  }

  /** Flips one bit of an object. Reads return the corrupt data without an error. */
  public void corrupt(String key) {
    Stored stored = find(key);
    ByteBuffer changed = copy(stored.content());
    int at = randomness.nextInt(changed.limit());
    changed.put(at, (byte) (changed.get(at) ^ (1 << randomness.nextInt(8))));
    objects.put(key, new Stored(changed, stored.modifiedMs()));
  }

  /** Returns a read-only snapshot of all objects. Not counted as a request. */
  public NavigableMap<String, ByteBuffer> content() {
    NavigableMap<String, ByteBuffer> all = new TreeMap<>();
    objects.forEach((key, stored) -> all.put(key, stored.content().asReadOnlyBuffer()));
    return all;
  }

  /** Returns a read-only view of one object. Not counted as a request. */
  public Optional<ByteBuffer> content(String key) {
    return Optional.ofNullable(objects.get(key)).map(it -> it.content().asReadOnlyBuffer());
  }

  /**
   * Sets a listener that is called with the key or prefix of each request, right after it is
   * executed.
   */
  public void observe(BiConsumer<Request, String> next) {
    observer = next;
  }

  /** Returns the number of requests so far, including failed requests. */
  public long requests(Request kind) {
    return counts.getOrDefault(kind, 0L);
  }

  public long requests() {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  private Stored find(String key) {
    Stored stored = objects.get(ObjectKeys.checked(key));
    if (stored == null) {
      throw new ObjectStoreException(Reason.MISSING, key + ": no such object");
    }
    return stored;
  }

  private boolean write(String key, ByteBuffer content, boolean overwrites) {
    if (!overwrites && objects.containsKey(key)) {
      return false;
    }
    objects.put(ObjectKeys.checked(key), new Stored(copy(content), world.wallMs()));
    return true;
  }

  private static ByteBuffer copy(ByteBuffer content) {
    return ByteBuffer.allocate(content.remaining()).put(content.duplicate()).flip();
  }

  private final class Client implements ObjectStore {
    private final @Nullable SimulatedProcess process;

    @SuppressWarnings("UndefinedEquals") // by identity, in a reproducible order
    private final Set<CompletableFuture<?>> pending = new LinkedHashSet<>();

    private boolean closed;

    Client(@Nullable SimulatedProcess process) {
      this.process = process;
    }

    @Override
    public CompletionStage<Void> put(String key, ByteBuffer content) {
      ByteBuffer bytes = content.slice();
      return send(Request.PUT, key, () -> write(key, bytes, true)).thenAccept(_ -> {});
    }

    @Override
    public CompletionStage<Boolean> putIfAbsent(String key, ByteBuffer content) {
      ByteBuffer bytes = content.slice();
      return send(Request.PUT, key, () -> write(key, bytes, ignoresConditions));
    }

    @Override
    public CompletionStage<ByteBuffer> get(String key, int maxBytes) {
      return send(
          Request.GET,
          key,
          () -> {
            ByteBuffer content = find(key).content();
            if (content.limit() > maxBytes) {
              throw new ObjectStoreException(Reason.CORRUPT, key + " is larger than " + maxBytes);
            }
            return copy(content);
          });
    }

    @Override
    public CompletionStage<ByteBuffer> getRange(String key, long position, int sizeBytes) {
      if (sizeBytes == 0) {
        return CompletableFuture.completedFuture(ByteBuffer.allocate(0));
      }
      return send(
          Request.GET,
          key,
          () -> {
            ByteBuffer content = find(key).content();
            if (position > content.limit() - sizeBytes) {
              throw new ObjectStoreException(
                  Reason.CORRUPT, key + " is shorter than the requested range");
            }
            return copy(content.slice((int) position, sizeBytes));
          });
    }

    @Override
    public CompletionStage<List<Entry>> list(String prefix, String after, int limit) {
      Objects.checkIndex(limit - 1, MAX_LISTED);
      return send(
          Request.LIST,
          prefix,
          () ->
              objects.tailMap(prefix).entrySet().stream()
                  .takeWhile(it -> it.getKey().startsWith(prefix))
                  .filter(it -> it.getKey().compareTo(after) > 0)
                  .limit(limit)
                  .map(
                      it ->
                          new Entry(
                              it.getKey(),
                              it.getValue().content().limit(),
                              it.getValue().modifiedMs()))
                  .toList());
    }

    @Override
    public CompletionStage<Void> delete(String key) {
      return send(Request.DELETE, key, () -> objects.remove(ObjectKeys.checked(key)) != null)
          .thenAccept(_ -> {});
    }

    @Override
    public void close() {
      closed = true;
      List.copyOf(pending).forEach(it -> it.completeExceptionally(closedFailure()));
    }

    private static ObjectStoreException closedFailure() {
      return new ObjectStoreException(Reason.UNAVAILABLE, "the store is closed");
    }

    private <T> CompletionStage<T> send(Request kind, String key, Supplier<T> work) {
      Supplier<T> effect =
          () -> {
            T value = work.get();
            observer.accept(kind, key);
            return value;
          };
      if (closed) {
        return CompletableFuture.failedFuture(closedFailure());
      }
      counts.merge(kind, 1L, Long::sum);
      CompletableFuture<T> result = new CompletableFuture<>();
      pending.add(result);
      long wayNs = (minDelayNs + randomness.nextLong(maxDelayNs - minDelayNs + 1)) / 2;
      if (world.nowNs() < refusesUntilNs) {
        fail(2 * wayNs, refusal, result);
      } else if (randomness.chance(faultsPerMille)) {
        disturb(wayNs, effect, result);
      } else {
        deliver(wayNs, effect, result);
      }
      return result;
    }

    private <T> void disturb(long wayNs, Supplier<T> effect, CompletableFuture<T> result) {
      Fault fault = randomness.oneOf(List.of(Fault.values()));
      switch (fault) {
        case THROTTLED -> fail(2 * wayNs, Reason.THROTTLED, result);
        case SLOW -> deliver(randomness.nextLong(TIMEOUT_NS / 2), effect, result);
        case REQUEST_LOST -> fail(TIMEOUT_NS, Reason.UNAVAILABLE, result);
        case ANSWER_LOST, LATE -> {
          deliver(
              fault == Fault.LATE ? randomness.nextLong(LATE_MAX_NS) : wayNs,
              effect,
              new CompletableFuture<>());
          fail(randomness.chance(500) ? 2 * wayNs : TIMEOUT_NS, Reason.UNAVAILABLE, result);
        }
        case REPEATED -> {
          deliver(wayNs, effect, new CompletableFuture<>());
          deliver(2 * wayNs, effect, result);
        }
      }
    }

    private <T> void deliver(long wayNs, Supplier<T> effect, CompletableFuture<T> result) {
      if (2 * wayNs > TIMEOUT_NS) {
        fail(TIMEOUT_NS, Reason.UNAVAILABLE, result);
      }
      world.schedule(
          wayNs,
          "object request",
          () -> {
            try {
              T value = effect.get();
              answer(wayNs, result, () -> result.complete(value));
            } catch (ObjectStoreException e) {
              answer(wayNs, result, () -> result.completeExceptionally(e));
            }
          });
    }

    private void fail(long delayNs, Reason reason, CompletableFuture<?> result) {
      var failure = new ObjectStoreException(reason, "the simulated store fails: " + reason);
      answer(Math.min(delayNs, TIMEOUT_NS), result, () -> result.completeExceptionally(failure));
    }

    @SuppressWarnings("CollectionUndefinedEquality") // by identity, in a repeatable order
    private void answer(long delayNs, CompletableFuture<?> result, Runnable completion) {
      world.add(
          world.nowNs() + delayNs,
          process,
          "object answer",
          () -> {
            pending.remove(result);
            completion.run();
          });
    }
  }
}
