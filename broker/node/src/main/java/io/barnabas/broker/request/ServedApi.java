package io.barnabas.broker.request;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;

/**
 * One API as a listener serves it.
 *
 * @param lowestVersion the lowest version that is advertised and served
 * @param highestVersion the highest version that is advertised and served
 */
public record ServedApi<Q extends Message>(
    ApiKey key, int lowestVersion, int highestVersion, ApiHandler<Q> handler) {

  /** Serves an API in all stable versions. */
  public static <Q extends Message> ServedApi<Q> of(ApiKey key, ApiHandler<Q> handler) {
    return since(key.lowestVersion(), key, handler);
  }

  /**
   * Serves an API from a version on. Like Kafka, it leaves out the last one if that is unstable.
   */
  public static <Q extends Message> ServedApi<Q> since(
      int lowestVersion, ApiKey key, ApiHandler<Q> handler) {
    int highest = key.highestVersion() - (key.latestVersionUnstable() ? 1 : 0);
    return new ServedApi<>(key, lowestVersion, highest, handler);
  }

  boolean serves(short version) {
    return version >= lowestVersion && version <= highestVersion;
  }
}
