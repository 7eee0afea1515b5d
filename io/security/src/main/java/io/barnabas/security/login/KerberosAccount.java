package io.barnabas.security.login;

import com.sun.security.auth.module.Krb5LoginModule;
import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.LoginRefusedException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;
import org.jspecify.annotations.Nullable;

/** Gets tickets for brokers from a KDC, by a keytab or by the ticket that kinit has left. */
final class KerberosAccount implements FetchedLogins {
  /** The share of a ticket's time after which a new one is fetched. */
  private static final double RENEW_AFTER = 0.8;

  private final Map<String, String> options;
  private final String service;
  private @Nullable Subject subject;

  /**
   * @param options of the JDK's Krb5LoginModule
   * @param service the first part of the brokers' principals
   */
  KerberosAccount(Map<String, String> options, String service) {
    this.options = options;
    this.service = service;
  }

  /** Always by the JDK's own module: a class that a setting names is never loaded. */
  static Subject logIn(Map<String, String> options) throws LoginException {
    Map<String, String> silent = new HashMap<>(options);
    silent.put("doNotPrompt", "true");
    Subject subject = new Subject();
    Krb5LoginModule module = new Krb5LoginModule();
    module.initialize(subject, null, new HashMap<>(), silent);
    module.login();
    module.commit();
    return subject;
  }

  /** One at a time, so that many new connections ask the KDC once. */
  @Override
  public synchronized ClientExchange fetch(String host) throws LoginRefusedException {
    try {
      return Subject.callAs(current(), () -> new KerberosClient(service, host));
    } catch (LoginException e) {
      throw new LoginRefusedException(
          "Kerberos gives no ticket; look at keyTab, principal and krb5.conf, or run kinit: "
              + String.valueOf(e.getMessage()).strip(),
          e);
    } catch (CompletionException e) {
      throw new LoginRefusedException(
          "Kerberos gives no ticket for %s/%s: %s".formatted(service, host, e.getCause()), e);
    }
  }

  /** While the KDC is away, the old ticket serves until its end. */
  private Subject current() throws LoginException {
    Subject old = subject;
    if (old != null && isYoungerThan(old, RENEW_AFTER)) {
      return old;
    }
    try {
      subject = logIn(options);
      return subject;
    } catch (LoginException e) {
      if (old != null && isYoungerThan(old, 1)) {
        return old;
      }
      throw e;
    }
  }

  @SuppressWarnings("JavaUtilDate") // tickets tell their times so
  private static boolean isYoungerThan(Subject subject, double share) {
    for (KerberosTicket ticket : subject.getPrivateCredentials(KerberosTicket.class)) {
      if (ticket.isCurrent() && ticket.getServer().getName().startsWith("krbtgt/")) {
        long startMs = ticket.getStartTime().getTime();
        return System.currentTimeMillis() - startMs
            < share * (ticket.getEndTime().getTime() - startMs);
      }
    }
    return false;
  }
}
