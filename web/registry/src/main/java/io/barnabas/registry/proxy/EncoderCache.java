package io.barnabas.registry.proxy;

import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.encode.PayloadEncoder;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.LruCache;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;

/** Caches recently used encoders, so that a client's schema is not parsed for every request. */
final class EncoderCache {
  private final SchemaCatalog catalog;
  private final LruCache<SchemaText, Entry> entries;

  /**
   * Allows one parse at a time, because even a small request can refer to a schema that takes many
   * megabytes.
   */
  private final ReentrantLock parsing = new ReentrantLock(true);

  private record Entry(PayloadEncoder encoder, long bytes) {}

  EncoderCache(SchemaCatalog catalog, long maxBytes) {
    this.catalog = catalog;
    this.entries = new LruCache<>(maxBytes, Entry::bytes);
  }

  PayloadEncoder of(SchemaText text) throws IOException, InvalidSchemaException {
    Entry known = entries.get(text);
    if (known != null) {
      return known.encoder();
    }
    parsing.lock();
    try {
      known = entries.get(text);
      return known == null ? parse(text) : known.encoder();
    } finally {
      parsing.unlock();
    }
  }

  private PayloadEncoder parse(SchemaText text) throws IOException, InvalidSchemaException {
    ParsedSchema schema = catalog.parse(text);
    // Ignore fields that are not in the schema, as Confluent's proxy does.
    PayloadEncoder encoder = new PayloadEncoder(schema, true);
    entries.put(text, new Entry(encoder, schema.heapBytes() + 2L * text.schema().length()));
    return encoder;
  }
}
