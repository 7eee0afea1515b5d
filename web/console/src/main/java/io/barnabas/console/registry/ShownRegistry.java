package io.barnabas.console.registry;

import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.observability.status.Permit;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.decode.DecoderCache;
import java.time.Duration;
import java.time.InstantSource;

/**
 * The schema registry of a cluster in the console, with a decoder cache that all users share.
 * Thread-safe.
 */
public final class ShownRegistry implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofSeconds(5);
  private static final long CACHE_BYTES = Math.clamp(ConsoleMemory.SHARE / 16, 2 << 20, 32 << 20);

  private final SchemaCatalog catalog;
  private final String url;
  private final DecoderCache decoders;

  public ShownRegistry(RegistrySource source) {
    this.catalog =
        switch (source) {
          case RegistrySource.Own own -> own.catalog();
          case RegistrySource.Outside outside ->
              new RegistryClient(new RegistryConnection(outside, DEADLINE, InstantSource.system()));
        };
    this.url = source instanceof RegistrySource.Outside outside ? outside.toString() : "";
    this.decoders = new DecoderCache(catalog, CACHE_BYTES, InstantSource.system());
  }

  /** Creates the lookups for either the keys or the values of one request. */
  public SchemaLookups lookups(Permit permit) {
    return new SchemaLookups(catalog, decoders, permit, InstantSource.system());
  }

  SchemaCatalog catalog() {
    return catalog;
  }

  /** Empty for the registry of this process. */
  String url() {
    return url;
  }

  @Override
  public void close() {
    if (catalog instanceof RegistryClient client) {
      client.connection().close();
    }
  }
}
