package io.barnabas.broker.security;

import io.barnabas.config.BrokerConfig;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.ScramCredential;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.security.login.Nonces;
import org.jspecify.annotations.Nullable;

/**
 * The account that nodes use among themselves, as the settings have it. It counts where the cluster
 * knows no such user: a new cluster knows none, and a node has to log in before it can read of any.
 * It counts only where nodes log in, or where its login module says {@code bootstrapUser=true}.
 *
 * @param user null where the settings have none
 */
record OwnAccount(@Nullable String user, @Nullable ScramCredential credential) {
  private static final int SALT_BYTES = 18;

  static OwnAccount of(BrokerConfig config, String listener, ScramMechanism mechanism) {
    JaasText.Entry entry = Mechanisms.find(config, listener, mechanism.saslName()).orElse(null);
    String user = entry == null ? null : entry.options().get("username");
    String password = entry == null ? null : entry.options().get("password");
    return entry == null
            || user == null
            || password == null
            || password.isEmpty()
            || !(isForNodes(config, listener, mechanism)
                || Boolean.parseBoolean(entry.options().get("bootstrapUser")))
        ? new OwnAccount(null, null)
        : new OwnAccount(
            user,
            ScramCredential.of(
                mechanism, password, Nonces.nextBytes(SALT_BYTES), ScramMechanism.MIN_ITERATIONS));
  }

  private static boolean isForNodes(
      BrokerConfig config, String listener, ScramMechanism mechanism) {
    return Mechanisms.ofNodes(config, listener)
        .filter(
            used ->
                used.equals(mechanism.saslName())
                    || !Mechanisms.enabled(config, listener).contains(used))
        .isPresent();
  }

  @Nullable ScramCredential find(String name) {
    return name.equals(user) ? credential : null;
  }
}
