package io.barnabas.config;

import io.barnabas.config.acl.Authorizer;
import io.barnabas.protocol.Principal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Warns of listeners at which everybody on the network may do everything. */
public final class OpenListeners {
  public static final String KEEP_OPEN = "security.keep.open";

  private OpenListeners() {}

  /** Whether a secured listener also serves plaintext without a login. */
  public static boolean isKeptOpen(BrokerConfig config, Listener.SecurityProtocol protocol) {
    return protocol == Listener.SecurityProtocol.SASL_SSL
        && "true".equalsIgnoreCase(config.layers().statics().getOrDefault(KEEP_OPEN, "").strip());
  }

  private static boolean encrypts(BrokerConfig config, Listener listener) {
    return listener.protocol().isEncrypted() && !isKeptOpen(config, listener.protocol());
  }

  /** A line for each; none where an authorizer keeps the nameless out. */
  static List<String> warnings(BrokerConfig config) {
    return config.authorizer().filter(OpenListeners::keepsOut).isPresent()
        ? List.of()
        : all(config)
            .filter(listener -> !asksWho(config, listener) && !isLoopback(listener.host()))
            .map(
                listener ->
                    "Everybody who reaches %s may read, change and delete everything. To let in only those you know: bin/barnabas secure%s"
                        .formatted(
                            listener, isKeptOpen(config, listener.protocol()) ? " --finish" : ""))
            .toList();
  }

  /** The parts of security that at least one listener has. */
  static Set<LastRun.Protection> protections(BrokerConfig config) {
    Set<LastRun.Protection> found = EnumSet.noneOf(LastRun.Protection.class);
    if (all(config).anyMatch(it -> asksWho(config, it))) {
      found.add(LastRun.Protection.LOGINS);
    }
    if (!config.layers().statics().getOrDefault("authorizer.class.name", "").isBlank()) {
      found.add(LastRun.Protection.ACLS);
    }
    if (all(config).anyMatch(it -> encrypts(config, it))) {
      found.add(LastRun.Protection.TLS);
    }
    return found;
  }

  /** The listeners without TLS that other machines can reach. */
  public static List<Listener> unencrypted(BrokerConfig config) {
    return all(config).filter(it -> !encrypts(config, it) && !isLoopback(it.host())).toList();
  }

  private static Stream<Listener> all(BrokerConfig config) {
    return Stream.concat(
        config.listeners().bound().stream(), config.listeners().controllers().stream());
  }

  static boolean keepsOut(Authorizer authorizer) {
    return !authorizer.allowsWithoutAcls()
        && !authorizer.superUsers().contains(Principal.ANONYMOUS.toString());
  }

  /** TLS alone asks nobody who it is. */
  private static boolean asksWho(BrokerConfig config, Listener listener) {
    boolean wantsCertificate =
        listener.protocol().isEncrypted()
            && "required".equalsIgnoreCase(config.textOf(listener.name(), "ssl.client.auth"));
    return (listener.protocol().hasLogin() || wantsCertificate)
        && !isKeptOpen(config, listener.protocol());
  }

  /** Only this machine reaches these. */
  public static boolean isLoopback(String host) {
    return host.equalsIgnoreCase("localhost") || host.equals("::1") || host.startsWith("127.");
  }
}
