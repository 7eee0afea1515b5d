package io.barnabas.registry.proxy;

import io.barnabas.metadata.quota.QuotaKey;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.registry.http.Caller;
import io.barnabas.registry.http.HttpError;

/** Keeps callers to their byte rates. A request over them is refused: waiting would hold memory. */
record ProxyQuotas(ListenerAccess access) {
  /**
   * @throws HttpError 42902 while earlier requests exceed the quota
   */
  void admit(Caller caller, QuotaKey quota) {
    int waitMs = charge(caller, quota, 0);
    if (waitMs > 0) {
      String name = quota == QuotaKey.PRODUCED_BYTES ? "producer_byte_rate" : "consumer_byte_rate";
      throw new HttpError(
          42902,
          "The quota %s of %s is exceeded; retry in %d ms"
              .formatted(name, caller.requester().principal(), waitMs),
          Math.ceilDiv(waitMs, 1000));
    }
  }

  /** Gives how long the caller is to wait, in milliseconds. */
  int charge(Caller caller, QuotaKey quota, long bytes) {
    return access.charge(caller.requester(), ListenerAccess.PROXY_CLIENT_ID, quota, (double) bytes);
  }
}
