package io.barnabas.objectstore;

import io.barnabas.environment.ObjectStore;
import io.barnabas.metadata.config.BrokerConfig;
import java.util.Optional;

/** Opens the store that {@code remote.storage.url} names. */
public final class ObjectStores {
  private ObjectStores() {}

  /**
   * Returns at once, and empty where no store is set. Threads, the SDK, the disk and the network
   * wait for the first request, so only that shows whether the store works.
   */
  public static Optional<ObjectStore> open(BrokerConfig config) {
    return config.objectStore().map(ThreadedStore::new);
  }
}
