package io.barnabas.console.remote;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.security.login.ClientCredentials;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Says how another cluster is reached.
 *
 * @param where what visitors see of it
 * @param servers asked for each client, as brokers may have to be looked up
 * @param security the other settings of a client
 */
public record ClusterAddress(
    String name, String where, Supplier<String> servers, ClientProperties security) {
  /** The name becomes a part of paths and of file names. */
  public ClusterAddress {
    if (!name.matches("\\w[\\w.-]{0,59}")) {
      throw new ClientException(
          "'"
              + name
              + "' is not a valid cluster name: use up to 60 letters, digits, dots and dashes");
    }
  }

  public ClientProperties settings() {
    return security.overriddenBy(Map.of("bootstrap.servers", servers.get()));
  }

  /** Whether the console logs in there, by SASL or with a certificate. */
  public boolean hasCredentials() {
    return hasLogin() || hasCertificate();
  }

  private boolean hasLogin() {
    return security.text("security.protocol", "").toUpperCase(Locale.ROOT).contains("SASL");
  }

  private boolean hasCertificate() {
    return security.values().containsKey("ssl.keystore.location")
        || security.values().containsKey("ssl.keystore.key");
  }

  /** The user as whom the console connects, where the settings tell. */
  public Optional<String> account() {
    Map<String, String> values = security.resolvedValues();
    if (hasLogin()) {
      return Optional.ofNullable(values.get("sasl.jaas.config"))
          .map(it -> ClientCredentials.parse(it).options().get("username"));
    }
    return hasCertificate()
        ? JdkTls.load(TlsSettings.from(values::get)).certificates().stream()
            .map(it -> it.getSubjectX500Principal().getName())
            .findFirst()
        : Optional.empty();
  }
}
