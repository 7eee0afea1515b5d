package io.barnabas.server;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache TTLs (30 s for an address, 10 s for a failure), because a restarted
 * pod has a new address. Values that the operator has set are kept.
 */
final class AddressCache {
  private static final String SECURITY = "networkaddress.cache.";
  private static final String SYSTEM = "sun.net.inetaddr.";

  private AddressCache() {}

  /** Must run before the first DNS lookup, which is when the JVM reads these properties. */
  static void shorten() {
    if (isUnset("ttl")) {
      Security.setProperty(SECURITY + "ttl", "1");
      if (isUnset("stale.ttl")) {
        // During a DNS outage, keep using stale addresses for as long as the default TTL would.
        Security.setProperty(SECURITY + "stale.ttl", "30");
      }
    }
    // The JDK's own java.security sets negative.ttl, which overrides the system property.
    if ("10".equals(Security.getProperty(SECURITY + "negative.ttl"))) {
      Security.setProperty(
          SECURITY + "negative.ttl", System.getProperty(SYSTEM + "negative.ttl", "1"));
    }
  }

  private static boolean isUnset(String name) {
    return Security.getProperty(SECURITY + name) == null
        && System.getProperty(SYSTEM + name) == null;
  }
}
