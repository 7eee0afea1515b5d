package io.barnabas.schema.decode;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.limit.LruCache;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps the decoders of the schemas that were used last. It checks no permission, and does not
 * remember which ids are unknown. Any thread but a shard's.
 */
public final class DecoderCache {
  /** A registry that was set up anew gives the same ids to other schemas. */
  private static final Duration FRESH = Duration.ofMinutes(1);

  private static final int ENTRY_BYTES = 1024;

  private final SchemaCatalog catalog;
  private final InstantSource clock;
  private final LruCache<SchemaId, Entry> entries;

  /** One at a time: a small request can name a schema that takes many megabytes. */
  private final ReentrantLock parsing = new ReentrantLock(true);

  private record Entry(PayloadDecoder decoder, long bytes, Instant readAt) {}

  /**
   * @param maxBytes of heap; the last schema is kept even if it alone is larger
   */
  public DecoderCache(SchemaCatalog catalog, long maxBytes, InstantSource clock) {
    this.catalog = catalog;
    this.entries = new LruCache<>(maxBytes, Entry::bytes);
    this.clock = clock;
  }

  /** What is here already, however old. It never waits for the registry. */
  public Optional<PayloadDecoder> cached(SchemaId id) {
    return Optional.ofNullable(entries.get(id)).map(Entry::decoder);
  }

  /**
   * Empty if the registry does not know the id.
   *
   * @throws IOException if the registry can't answer, and the schema is not here from before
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
