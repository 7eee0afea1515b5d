package io.barnabas.broker;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache, which keeps an address for 30 s and a failure for 10 s: a restarted
 * pod has a new address. What the operator has set stays.
 */
final class AddressCache {
  private static final String SECURITY = "networkaddress.cache.";
  private static final String SYSTEM = "sun.net.inetaddr.";

  private AddressCache() {}

  /** The JVM reads these once, at its first lookup. */
  static void shorten() {
    if (isUnset("ttl")) {
      Security.setProperty(SECURITY + "ttl", "1");
      if (isUnset("stale.ttl")) {
        // An outage of the name server is bridged for as long as by the default.
        Security.setProperty(SECURITY + "stale.ttl", "30");
      }
    }
    // The JDK's own java.security sets this one, and so hides the system property.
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
