package io.barnabas.registry.proxy;

import io.barnabas.config.quota.QuotaKey;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.registry.http.Caller;
import io.barnabas.registry.http.HttpError;

/**
 * Enforces callers' byte-rate quotas. A request over quota is rejected rather than delayed, because
 * waiting would hold memory.
 */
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

  /** Charges bytes to the quota, and returns the throttle time in milliseconds. */
  int charge(Caller caller, QuotaKey quota, long bytes) {
    return access.charge(caller.requester(), ListenerAccess.PROXY_CLIENT_ID, quota, (double) bytes);
  }
}
