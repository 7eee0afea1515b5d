package io.barnabas.registry.validation;

import io.barnabas.client.ClientException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.registry.store.RegistryException;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.SchemaLog;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Looks up schema ids in the registry without blocking a shard, and caches the verdicts.
 * Thread-safe.
 */
final class SchemaLookups {
  private static final int MAX_ACCEPTED = 100_000;
  private static final int MAX_REFUSED = 2_000;
  private static final int MAX_WAITING = 10_000;
  private static final long REFUSAL_NS = TimeUnit.SECONDS.toNanos(1);

  private static final long WARNING_NS = TimeUnit.MINUTES.toNanos(1);

  private record Remembered(SchemaUse.Verdict verdict, Object generation, long atNs) {}

  private final Supplier<SchemaLog> opener;
  private final Map<SchemaUse, Remembered> accepted = new ConcurrentHashMap<>();

  /**
   * Rejections are cached separately, so that binary data that looks like ids can't evict valid
   * ids.
   */
  private final Map<SchemaUse, Remembered> refused = new ConcurrentHashMap<>();

  private final Semaphore waiting = new Semaphore(MAX_WAITING);
  private volatile @Nullable SchemaLog log;
  private volatile long warnedNs = System.nanoTime() - WARNING_NS;

  /**
   * @param opener may block, and throws a {@link RegistryException} while there is no registry
   */
  SchemaLookups(Supplier<SchemaLog> opener) {
    this.opener = opener;
  }

  /**
   * Returns the cached verdict without blocking, or null if a lookup is needed.
   *
   * @param mayRefuse whether to return a rejection from the last second, although another node may
   *     have registered the schema since
   */
  SchemaUse.@Nullable Verdict remembered(SchemaUse use, boolean mayRefuse) {
    Remembered found = accepted.get(use);
    SchemaLog open = log;
    if (found != null
        && open != null
        && open.known().filter(it -> it.generation().equals(found.generation())).isPresent()) {
      return found.verdict();
    }
    Remembered refusal = mayRefuse ? refused.get(use) : null;
    return refusal != null && System.nanoTime() - refusal.atNs() < REFUSAL_NS
        ? refusal.verdict()
        : null;
  }

  /** Rejects an id only after reading every schema that was registered before this call. */
  CompletionStage<Map<SchemaUse, SchemaUse.Verdict>> lookUp(Set<SchemaUse> uses) {
    if (!waiting.tryAcquire(uses.size())) {
      return CompletableFuture.failedStage(unavailable("too many look-ups are waiting"));
    }
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return verdicts(uses);
          } catch (RegistryException | ClientException e) {
            if (!uses.isEmpty() && System.nanoTime() - warnedNs > WARNING_NS) {
              warnedNs = System.nanoTime();
              LoggerFactory.getLogger(SchemaLookups.class)
                  .warn(
                      "Records of {} can't be validated: {}",
                      uses.iterator().next().topic(),
                      e.getMessage());
            }
            throw unavailable(e.getMessage());
          } finally {
            waiting.release(uses.size());
          }
        },
        Thread.ofVirtual().name("schema-validation")::start);
  }

  /**
   * Schemas that are already in this node's state are accepted even while {@code _schemas} has no
   * leader.
   */
  private Map<SchemaUse, SchemaUse.Verdict> verdicts(Set<SchemaUse> uses) {
    SchemaLog open = opener.get();
    log = open;
    return open.known()
        .map(it -> verdictsIn(it, uses, false))
        .filter(it -> it.values().stream().noneMatch(SchemaUse.Verdict::refuses))
        .orElseGet(() -> verdictsIn(currentOf(open), uses, true));
  }

  /**
   * Fails fast during a known outage, because waiting would block the connection's requests for
   * other topics.
   */
  private static RegistryState currentOf(SchemaLog open) {
    if (open.isCutOff()) {
      throw new ClientException("the topic _schemas is unavailable");
    }
    return open.current();
  }

  private Map<SchemaUse, SchemaUse.Verdict> verdictsIn(
      RegistryState state, Set<SchemaUse> uses, boolean isCurrent) {
    Object generation = state.generation();
    Map<SchemaUse, SchemaUse.Verdict> verdicts = new HashMap<>();
    for (SchemaUse use : uses) {
      SchemaUse.Verdict verdict = use.verdictIn(state);
      verdicts.put(use, verdict);
      if (isCurrent || !verdict.refuses()) {
        (verdict.refuses() ? refused : accepted)
            .put(use, new Remembered(verdict, generation, System.nanoTime()));
      }
    }
    if (accepted.size() > MAX_ACCEPTED) {
      accepted.clear();
    }
    if (refused.size() > MAX_REFUSED) {
      refused.clear();
    }
    return verdicts;
  }

  /**
   * Uses NOT_ENOUGH_REPLICAS, which every client retries and takes to mean that nothing was stored.
   */
  private static RefusedException unavailable(@Nullable String why) {
    return new RefusedException(
        ErrorCode.NOT_ENOUGH_REPLICAS, "Schema validation can't read the schema registry: " + why);
  }
}
