package io.barnabas.schema.decode;

import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.LruCache;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Caches the decoders of recently used schemas. It does no authorization, and does not cache
 * unknown ids. Thread-safe, but must not be called on a shard.
 */
public final class DecoderCache {
  /** Entries expire, because a recreated registry assigns the same ids to different schemas. */
  private static final Duration FRESH = Duration.ofMinutes(1);

  private static final int ENTRY_BYTES = 1024;

  private final SchemaCatalog catalog;
  private final InstantSource clock;
  private final LruCache<SchemaId, Entry> entries;

  /**
   * Allows one parse at a time, because even a small request can refer to a schema that takes many
   * megabytes.
   */
  private final ReentrantLock parsing = new ReentrantLock(true);

  private record Entry(PayloadDecoder decoder, long bytes, Instant readAt) {}

  /**
   * @param maxBytes the heap limit; the latest schema is kept even if it alone is larger
   */
  public DecoderCache(SchemaCatalog catalog, long maxBytes, InstantSource clock) {
    this.catalog = catalog;
    this.entries = new LruCache<>(maxBytes, Entry::bytes);
    this.clock = clock;
  }

  /** Returns the cached decoder, even if it has expired. Never waits for the registry. */
  public Optional<PayloadDecoder> cached(SchemaId id) {
    return Optional.ofNullable(entries.get(id)).map(Entry::decoder);
  }

  /**
   * Empty if the registry does not know the id.
   *
   * @throws IOException if the registry is unavailable and the schema is not cached
   */
  public Optional<PayloadDecoder> find(SchemaId id) throws IOException, InvalidSchemaException {
    Entry known = entries.get(id);
    if (known != null && isFresh(known)) {
      return Optional.of(known.decoder());
    }
    try {
      return load(id);
    } catch (IOException e) {
      if (known == null) {
        throw e;
      }
      entries.put(id, new Entry(known.decoder(), known.bytes(), clock.instant()));
      return Optional.of(known.decoder());
    }
  }

  private boolean isFresh(Entry entry) {
    return clock.instant().isBefore(entry.readAt().plus(FRESH));
  }

  private Optional<PayloadDecoder> load(SchemaId id) throws IOException, InvalidSchemaException {
    Optional<SchemaText> text = id.textIn(catalog);
    if (text.isEmpty()) {
      entries.remove(id);
      return Optional.empty();
    }
    parsing.lock();
    try {
      Entry known = entries.get(id);
      return Optional.of(known != null && isFresh(known) ? known.decoder() : parse(id, text.get()));
    } finally {
      parsing.unlock();
    }
  }

  private PayloadDecoder parse(SchemaId id, SchemaText text)
      throws IOException, InvalidSchemaException {
    ParsedSchema schema = catalog.parse(text);
    PayloadDecoder decoder = PayloadDecoder.of(schema);
    entries.put(id, new Entry(decoder, ENTRY_BYTES + schema.heapBytes(), clock.instant()));
    return decoder;
  }
}
