package io.barnabas.console.registry;

import io.barnabas.observability.status.Permit;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.decode.DecoderCache;
import io.barnabas.schema.decode.PayloadDecoder;
import io.barnabas.schema.decode.SchemaId;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Looks up schemas by id for one request. Failures and waiting time are limited, because binary
 * data can look like countless ids and a registry can hang. Not thread-safe.
 */
public final class SchemaLookups {
  static final int MAX_FAILURES = 32;
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);
  private static final int MAX_PERMITTED = 4_096;

  private final SchemaCatalog catalog;
  private final DecoderCache decoders;
  private final Permit permit;
  private final InstantSource clock;
  private final Map<SchemaId, Missing> failures = new HashMap<>();
  private final Set<SchemaId> permitted = new HashSet<>();
  private Duration waited = Duration.ZERO;

  /** The result of a lookup. */
  public sealed interface Outcome {}

  public record Found(PayloadDecoder decoder) implements Outcome {}

  public record Missing(String reason) implements Outcome {}

  SchemaLookups(SchemaCatalog catalog, DecoderCache decoders, Permit permit, InstantSource clock) {
    this.catalog = catalog;
    this.decoders = decoders;
    this.permit = permit;
    this.clock = clock;
  }

  public Outcome find(SchemaId id) {
    Optional<PayloadDecoder> cached =
        permitted.contains(id) ? decoders.cached(id) : Optional.empty();
    if (cached.isPresent()) {
      return new Found(cached.get());
    }
    Missing known = failures.get(id);
    if (known != null) {
      return known;
    }
    if (failures.size() >= MAX_FAILURES) {
      return skipped(id, MAX_FAILURES + " other ids have failed");
    }
    if (waited.compareTo(MAX_WAIT) >= 0) {
      return skipped(id, "the registry has taken " + MAX_WAIT.toSeconds() + " s already");
    }
    Instant start = clock.instant();
    Outcome outcome = ask(id);
    // Cap each lookup's share, so that one slow lookup or process pause does not use up the whole
    // time limit.
    long tookMs = Duration.between(start, clock.instant()).toMillis();
    waited = waited.plusMillis(Math.clamp(tookMs, 0, MAX_WAIT.toMillis() / 2));
    remember(id, outcome);
    return outcome;
  }

  /** Forgets failed lookups and granted permissions, so that both are checked again. */
  public void renew() {
    failures.clear();
    permitted.clear();
    waited = Duration.ZERO;
  }

  private static Missing skipped(SchemaId id, String why) {
    return new Missing("schema " + id + " was not looked up: " + why);
  }

  private void remember(SchemaId id, Outcome outcome) {
    if (permitted.size() >= MAX_PERMITTED) {
      permitted.clear();
    }
    switch (outcome) {
      case Found _ -> permitted.add(id);
      case Missing missing -> failures.put(id, missing);
    }
  }

  private Outcome ask(SchemaId id) {
    Missing unknown = new Missing("schema " + id + " is not in the registry");
    try {
      // Without this check, anyone who can write to a topic could learn any schema's fields by
      // using its id.
      if (!permit.isOfAdministrator()) {
        List<String> subjects = id.subjectsIn(catalog);
        if (subjects.stream().noneMatch(subject -> Subjects.isSeen(subject, permit))) {
          return subjects.isEmpty()
              ? unknown
              : new Missing("schema " + id + " is in no subject that you may describe");
        }
      }
      return decoders.find(id).<Outcome>map(Found::new).orElse(unknown);
    } catch (IOException e) {
      return new Missing("schema " + id + " is unavailable: " + e.getMessage());
    } catch (InvalidSchemaException e) {
      return new Missing("schema " + id + " is invalid: " + e.getMessage());
    }
  }
}
