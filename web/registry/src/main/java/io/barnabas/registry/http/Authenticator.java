package io.barnabas.registry.http;

import io.barnabas.config.HttpEndpoint;
import io.barnabas.config.acl.Requester;
import io.barnabas.http.Credentials;
import io.barnabas.http.Exchange;
import io.barnabas.http.PasswordCheck;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.observability.http.PluginLogins;
import io.barnabas.observability.http.PluginLogins.Login;
import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.CertificateNames;
import io.barnabas.protocol.login.LoginRefusedException;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Authenticates a request, using the security settings of the endpoint's listener. */
final class Authenticator {
  private final String server;
  private final HttpEndpoint endpoint;
  private final ListenerAccess access;
  private final InstantSource clock;
  private final PasswordCheck<Login> passwords;
  private final CertificateNames names;
  private final boolean isKeptOpen;

  Authenticator(String server, HttpEndpoint endpoint, ListenerAccess access, InstantSource clock) {
    this.server = server;
    this.endpoint = endpoint;
    this.access = access;
    this.clock = clock;
    isKeptOpen = endpoint.isKeptOpen(access.config());
    passwords = new PasswordCheck<>(clock);
    String rules =
        endpoint.listener().protocol().hasLogin() || !endpoint.listener().protocol().isEncrypted()
            ? null
            : endpoint.tlsSetting(access.config(), "ssl.principal.mapping.rules");
    names = CertificateNames.parse(Objects.requireNonNullElse(rules, "DEFAULT"));
  }

  /**
   * @throws HttpError 40101 if authentication fails, or 42901 after too many wrong passwords
   */
  Caller callerOf(Exchange exchange) {
    InetAddress address = exchange.sender().address();
    Optional<String> certified = exchange.sender().certifiedName();
    if (certified.isEmpty() && endpoint.needsCertificate(access.config())) {
      throw refused(address, "A client certificate is required");
    }
    Optional<PluginLogins> plugins = access.pluginLogins(address, exchange.tlsSession());
    if (endpoint.listener().protocol().hasLogin()) {
      String header = exchange.head().header("Authorization");
      if (isKeptOpen
          && exchange.tlsSession().isEmpty()
          && (header.isEmpty() || endpoint.hasTls())) {
        access.noteOpenClient(address, server);
        return caller(Principal.ANONYMOUS.name(), address, () -> true);
      }
      return byHeader(address, header, plugins);
    }
    if (plugins.isPresent()) {
      return loggedIn(caller(plugins.get().byConnection(), address, () -> true));
    }
    if (certified.isEmpty()) {
      return new Caller(Requester.of(Principal.ANONYMOUS, address), access, server, () -> true);
    }
    String user =
        names
            .nameOf(certified.get())
            .orElseThrow(
                () ->
                    refused(
                        address,
                        "No rule in ssl.principal.mapping.rules matches the certificate of "
                            + certified.get()));
    return loggedIn(caller(user, address, () -> true));
  }

  private Caller byHeader(InetAddress address, String header, Optional<PluginLogins> plugins) {
    return switch (Credentials.parse(header)) {
      case Credentials.Basic(String user, String password) ->
          byPassword(address, user, password, plugins);
      case Credentials.Bearer(String token) -> byToken(address, token, plugins);
      case Credentials.Malformed() ->
          throw refused(address, "Basic credentials must be user:password in base64");
      // Not audited, because many clients wait for this challenge before they send a password.
      case Credentials.None() -> throw new HttpError(40101, "Authentication is required");
    };
  }

  /** Failures count by user and address, so a client with an old password locks out only itself. */
  private Caller byPassword(
      InetAddress address, String user, String password, Optional<PluginLogins> plugins) {
    Object stamp = access.stampOf(user);
    String from = address.getHostAddress();
    Login claimed = new Login(Principal.ofUser(user), Long.MAX_VALUE);
    PasswordCheck.Verdict<Login> verdict =
        plugins.isPresent()
            ? passwords.checkAnew(from, user, () -> plugins.get().byPassword(user, password))
            : passwords.check(
                from,
                user,
                password,
                stamp,
                () -> Optional.of(claimed).filter(_ -> access.accepts(user, password)));
    Caller caller =
        caller(verdict.user().orElse(claimed), address, () -> stamp.equals(access.stampOf(user)))
            .inGroups(access.groupsOfPasswordLogin());
    return switch (verdict.result()) {
      case REMEMBERED -> caller;
      case ACCEPTED -> loggedIn(caller);
      case WRONG -> {
        caller.audit(Kind.NOT_LOGGED_IN, "wrong user name or password");
        throw new HttpError(40101, "Authentication failed: wrong user name or password");
      }
      case THROTTLED ->
          throw new HttpError(42901, "Too many wrong passwords; try again in a minute", 60);
    };
  }

  private Caller byToken(InetAddress address, String text, Optional<PluginLogins> plugins) {
    try {
      if (plugins.isPresent()) {
        Login login =
            plugins
                .get()
                .byToken(text)
                .orElseThrow(() -> new LoginRefusedException("invalid token"));
        return withGroups(text, caller(login, address, () -> true));
      }
      var token = access.tokens().verify(text);
      return withGroups(
          text, caller(token.subject(), address, () -> clock.millis() < token.expiresAtMs()));
    } catch (LoginRefusedException e) {
      audit(address, String.valueOf(e.getMessage()));
      throw new HttpError(40101, "Authentication failed: invalid token");
    }
  }

  private Caller withGroups(String token, Caller caller) {
    return loggedIn(caller.inGroups(access.groupsOf(token)));
  }

  private Caller caller(String user, InetAddress address, BooleanSupplier isCurrent) {
    return new Caller(Requester.of(Principal.ofUser(user), address), access, server, isCurrent);
  }

  private Caller caller(Login login, InetAddress address, BooleanSupplier isCurrent) {
    return new Caller(
        Requester.of(login.principal(), address),
        access,
        server,
        () -> clock.millis() < login.expiresAtMs() && isCurrent.getAsBoolean());
  }

  private static Caller loggedIn(Caller caller) {
    caller.audit(Kind.LOGGED_IN, "login");
    return caller;
  }

  private HttpError refused(InetAddress address, String why) {
    audit(address, why);
    return new HttpError(40101, why);
  }

  private void audit(InetAddress address, String why) {
    caller(Principal.ANONYMOUS.name(), address, () -> false).audit(Kind.NOT_LOGGED_IN, why);
  }
}
