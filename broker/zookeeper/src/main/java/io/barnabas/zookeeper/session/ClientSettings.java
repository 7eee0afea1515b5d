package io.barnabas.zookeeper.session;

import io.barnabas.config.ZooKeeperSettings;
import org.apache.zookeeper.client.ZKClientConfig;

/** Translates Kafka's settings into those of ZooKeeper's client (KIP-515). */
final class ClientSettings {
  /** The list of all topics may be longer than any znode. Kafka allows as much. */
  private static final int MAX_ANSWER_BYTES = 4 << 20;

  private ClientSettings() {}

  static ZKClientConfig of(ZooKeeperSettings settings) {
    ZKClientConfig config = new ZKClientConfig();
    if (config.getProperty(ZKClientConfig.JUTE_MAXBUFFER) == null) {
      config.setProperty(ZKClientConfig.JUTE_MAXBUFFER, Integer.toString(MAX_ANSWER_BYTES));
    }
    // Else the client refuses to log in by DIGEST-MD5, which is what Kafka's guides set up.
    config.setProperty("zookeeper.fips-mode", System.getProperty("zookeeper.fips-mode", "false"));
    // As before ZooKeeper 3.10: a Kerberos principal has the server's name, not its IP address.
    String reverseDns = ZKClientConfig.ZK_SASL_CLIENT_ALLOW_REVERSE_DNS;
    config.setProperty(reverseDns, System.getProperty(reverseDns, "true"));
    if (!settings.tls().isEmpty()) {
      config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
      config.setProperty(
          ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET,
          "org.apache.zookeeper.ClientCnxnSocketNetty");
      settings
          .tls()
          .forEach((name, value) -> config.setProperty("zookeeper.ssl." + nameOf(name), value));
      // Since ZooKeeper 3.10, ocsp only chooses how to check, and crl turns the check on.
      if (Boolean.parseBoolean(settings.tls().get("ocsp.enable"))) {
        config.setProperty("zookeeper.ssl.crl", "true");
      }
      boolean checksName =
          "HTTPS".equalsIgnoreCase(settings.tls().get("endpoint.identification.algorithm"));
      config.setProperty("zookeeper.ssl.hostnameVerification", Boolean.toString(checksName));
    }
    return config;
  }

  private static String nameOf(String kafkas) {
    return switch (kafkas) {
      case "cipher.suites" -> "ciphersuites";
      case "enabled.protocols" -> "enabledProtocols";
      case "crl.enable" -> "crl";
      case "ocsp.enable" -> "ocsp";
      default -> kafkas.replace("store.", "Store.");
    };
  }
}
