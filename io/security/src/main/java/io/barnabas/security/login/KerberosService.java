package io.barnabas.security.login;

import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.KerberosNames;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.ServerExchange;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.LoginException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/**
 * Checks clients' tickets with the keys of a keytab: the server's side of GSSAPI (RFC 4752), by the
 * JDK. It asks neither the KDC nor DNS. The JDK reads the keytab again when that changes. Any
 * shard.
 */
public final class KerberosService {
  public static final String MECHANISM = "GSSAPI";

  private final Subject subject;
  private final String service;
  private final KerberosNames names;

  /**
   * Reads the keytab.
   *
   * @param options of the JDK's Krb5LoginModule
   * @param rules as {@link KerberosNames} reads them
   * @throws InvalidLoginException if there is no key, or a rule is wrong
   */
  public KerberosService(Map<String, String> options, String rules) {
    // The JDK takes an overheard login for a new one when the server's name in it is changed, which
    // nothing protects. With a fresh key of ours for each login, its last token is good only once.
    System.getProperties().putIfAbsent("sun.security.krb5.acceptor.subkey", "true");
    subject = acceptor(options);
    KerberosPrincipal own =
        subject.getPrincipals(KerberosPrincipal.class).stream()
            .findFirst()
            .orElseThrow(
                () ->
                    new InvalidLoginException("GSSAPI needs a principal such as kafka/host@REALM"));
    if (subject.getPrivateCredentials(KeyTab.class).stream()
        .allMatch(keytab -> keytab.getKeys(own).length == 0)) {
      throw new InvalidLoginException(
          "The keytab %s can't be read, or has no key of %s; klist -k shows what it has"
              .formatted(options.get("keyTab"), own));
    }
    service = own.getName().split("[/@]", -1)[0];
    try {
      names = new KerberosNames(rules, defaultRealm(own));
    } catch (IllegalArgumentException e) {
      throw new InvalidLoginException(
          "sasl.kerberos.principal.to.local.rules can't be read: " + e.getMessage());
    }
  }

  private static Subject acceptor(Map<String, String> options) {
    Map<String, String> accepting = new HashMap<>(options);
    accepting.keySet().retainAll(Set.of("principal", "keyTab", "refreshKrb5Config", "debug"));
    accepting.putAll(Map.of("isInitiator", "false", "useKeyTab", "true", "storeKey", "true"));
    try {
      return KerberosAccount.logIn(accepting);
    } catch (LoginException e) {
      throw new InvalidLoginException(
          "GSSAPI needs the options principal and keyTab: "
              + String.valueOf(e.getMessage()).strip());
    }
  }

  /** That of krb5.conf, which the JDK adds to a bare name; the broker's own where it names none. */
  private static String defaultRealm(KerberosPrincipal own) {
    try {
      return new KerberosPrincipal("anybody").getRealm();
    } catch (IllegalArgumentException none) {
      return own.getRealm();
    }
  }

  /** A new login. */
  public ServerExchange begin() {
    return new Login();
  }

  /** A client is who its ticket says, whoever it wishes to act as. So it is in Kafka. */
  private static void authorize(Callback[] callbacks) {
    for (Callback callback : callbacks) {
      if (callback instanceof AuthorizeCallback wish) {
        wish.setAuthorized(true);
        wish.setAuthorizedID(wish.getAuthenticationID());
      }
    }
  }

  private final class Login implements ServerExchange {
    private @Nullable SaslServer sasl;
    private @Nullable String client;
    private @Nullable Principal principal;

    @Override
    public byte[] answer(byte[] token) throws LoginRefusedException {
      try {
        byte[] answer = Subject.callAs(subject, () -> step(token));
        if (client != null) {
          principal =
              Principal.ofUser(
                  names
                      .nameOf(client)
                      .orElseThrow(
                          () ->
                              LoginRefusedException.ofMechanism(
                                  MECHANISM,
                                  "no rule of sasl.kerberos.principal.to.local.rules fits "
                                      + client)));
        }
        return answer;
      } catch (CompletionException e) {
        throw LoginRefusedException.ofMechanism(MECHANISM, String.valueOf(e.getCause()));
      }
    }

    private byte[] step(byte[] token) throws SaslException {
      if (sasl == null) {
        // The JDK would look a host name up. The subject has the keys of one principal anyway.
        sasl =
            Sasl.createSaslServer(MECHANISM, service, null, Map.of(), KerberosService::authorize);
      }
      byte[] answer = sasl.evaluateResponse(token);
      client = sasl.isComplete() ? sasl.getAuthorizationID() : null;
      return answer == null ? new byte[0] : answer;
    }

    @Override
    public @Nullable Principal principal() {
      return principal;
    }

    @Override
    public String authorizationId() {
      return Objects.requireNonNull(client);
    }

    @Override
    public boolean endsSilently() {
      return true;
    }
  }
}
