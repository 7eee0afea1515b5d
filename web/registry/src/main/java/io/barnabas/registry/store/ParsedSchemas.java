package io.barnabas.registry.store;

import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaParser;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.LruCache;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Parses schemas with limited concurrency, and caches the most recently used. Thread-safe. */
public final class ParsedSchemas {
  private static final int PATIENCE_SECONDS = 15;
  private static final int ENTRY_BYTES = 300;

  /**
   * A parsed schema.
   *
   * @param resolved the texts that its references resolved to; a deleted version may later be
   *     registered with a different text
   */
  private record Entry(
      ParsedSchema parsed, Map<SchemaReference, SchemaText> resolved, long bytes) {}

  private final LruCache<SchemaText, Entry> cache;
  private final long limitBytes;
  private final long maxCharacters;
  private final Semaphore turns;

  public ParsedSchemas(StoreConfig config) {
    this.limitBytes = config.parsedCacheBytes();
    this.cache = new LruCache<>(limitBytes, Entry::bytes);
    this.maxCharacters = config.parsedCharacters();
    this.turns = new Semaphore(config.concurrentParses(), true);
  }

  /**
   * A stored schema's text in the API's {@code format}; unchanged if the schema type has no such
   * format.
   */
  public String formatted(RegistryState state, StoredVersion stored, String format) {
    SchemaText text = stored.content().text();
    boolean isKnown =
        switch (text.type()) {
          case AVRO -> format.equalsIgnoreCase("resolved");
          case PROTOBUF -> format.equalsIgnoreCase("serialized");
          case JSON -> false;
        };
    return isKnown ? inTurn(() -> parse(state, stored).formatted(format)) : text.schema();
  }

  /**
   * Runs parsing or comparison work within the concurrency limit. The work must not block or call
   * this method again.
   */
  <R> R inTurn(Supplier<R> work) {
    try {
      if (!turns.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
        throw RegistryError.UNAVAILABLE.because("Too many schemas are being parsed, try again");
      }
    } catch (InterruptedException _) {
      throw Deadline.interrupted();
    }
    try {
      return work.get();
    } finally {
      turns.release();
    }
  }

  /**
   * Parsing a stored schema can fail, because another registry may have accepted a schema that is
   * invalid here.
   */
  ParsedSchema parse(RegistryState state, StoredVersion stored) {
    try {
      return parse(state, stored.parsable());
    } catch (InvalidSchemaException e) {
      throw RegistryError.INVALID_SCHEMA.because(
          "The stored version %d of '%s' can't be parsed: %s"
              .formatted(stored.version(), stored.subject(), e.getMessage()));
    }
  }

  ParsedSchema parse(RegistryState state, SchemaText text) throws InvalidSchemaException {
    Entry known = cache.get(text);
    if (known != null
        && known.resolved().entrySet().stream()
            .allMatch(it -> resolve(state, it.getKey()).equals(Optional.of(it.getValue())))) {
      return known.parsed();
    }
    Map<SchemaReference, SchemaText> resolved = new HashMap<>();
    ParsedSchema parsed = parseWithinHeap(state, text, resolved);
    long size =
        ENTRY_BYTES * (1L + resolved.size()) + 2L * text.schema().length() + parsed.heapBytes();
    if (size <= limitBytes) {
      cache.put(text, new Entry(parsed, resolved, size));
    }
    return parsed;
  }

  /**
   * Enforces the size limit by refusing to resolve a reference. The parser collects all references
   * first, so it fails before it parses anything.
   */
  private ParsedSchema parseWithinHeap(
      RegistryState state, SchemaText text, Map<SchemaReference, SchemaText> resolved)
      throws InvalidSchemaException {
    requireFits(text, resolved);
    try {
      return SchemaParser.parseRegistered(
          text,
          reference -> {
            Optional<SchemaText> found = resolve(state, reference);
            found.ifPresent(it -> resolved.put(reference, it));
            return found.filter(_ -> fits(text, resolved));
          });
    } catch (InvalidSchemaException e) {
      requireFits(text, resolved);
      throw e;
    }
  }

  private boolean fits(SchemaText text, Map<SchemaReference, SchemaText> resolved) {
    long referenced = resolved.values().stream().mapToLong(it -> it.schema().length()).sum();
    return text.schema().length() + referenced <= maxCharacters;
  }

  private void requireFits(SchemaText text, Map<SchemaReference, SchemaText> resolved)
      throws InvalidSchemaException {
    if (!fits(text, resolved)) {
      throw new InvalidSchemaException(
          "The schema exceeds the limit of %d characters with its references, which this node's heap allows"
              .formatted(maxCharacters));
    }
  }

  /** Parses strictly: a new schema must not have the flaws that are tolerated in stored schemas. */
  static void validate(RegistryState state, SchemaText text) throws InvalidSchemaException {
    SchemaParser.parse(text, reference -> resolve(state, reference));
  }

  private static Optional<SchemaText> resolve(RegistryState state, SchemaReference reference) {
    return state
        .version(reference.subject(), reference.version())
        .map(StoredVersion::qualifiedText);
  }
}
