package io.barnabas.observability.status;

import java.util.Optional;
import java.util.Properties;

/** Finds a JMX port that other machines can use without authentication. */
public final class OpenJmxPort {
  private static final String JMX = "com.sun.management.jmxremote.";

  private OpenJmxPort() {}

  /**
   * Returns a warning if these system properties allow remote JMX access without authentication.
   */
  public static Optional<String> warning(Properties system) {
    String port = system.getProperty(JMX + "port");
    boolean needsPassword = Boolean.parseBoolean(system.getProperty(JMX + "authenticate", "true"));
    boolean needsCertificate =
        Boolean.parseBoolean(system.getProperty(JMX + "ssl", "true"))
            && Boolean.parseBoolean(system.getProperty(JMX + "ssl.need.client.auth"));
    boolean isLocal = system.getProperty(JMX + "host", "").matches("localhost|127\\.[\\d.]+|::1");
    return port == null || needsPassword || needsCertificate || isLocal
        ? Optional.empty()
        : Optional.of(
            ("JMX port %s has no authentication: whoever reaches it controls this process."
                    + " Set up a login in KAFKA_JMX_OPTS.")
                .formatted(port));
  }
}
