package io.barnabas.objectstore;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.ObjectStore;
import java.util.Optional;

/** Opens the store that {@code remote.storage.url} names. */
public final class ObjectStores {
  private ObjectStores() {}

  /**
   * Returns at once; empty if no store is configured. Threads, the SDK, the disk and the network
   * are not touched until the first request, so only a request shows whether the store works.
   */
  public static Optional<ObjectStore> open(BrokerConfig config) {
    return config.objectStore().map(ThreadedStore::new);
  }
}
