package io.barnabas.security.login;

import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.LoginRefusedException;
import java.util.Map;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** Shows a ticket to a server: the client's side of GSSAPI (RFC 4752), by the JDK. */
final class KerberosClient implements ClientExchange {
  private final SaslClient sasl;
  private final byte[] first;
  private boolean complete;

  /** Gets the ticket for the current subject, and so blocks. Nothing after it does. */
  KerberosClient(String service, String host) throws SaslException {
    sasl =
        Sasl.createSaslClient(
            new String[] {KerberosService.MECHANISM},
            null,
            service,
            host,
            Map.of(Sasl.SERVER_AUTH, "true"),
            null);
    first = sasl.evaluateChallenge(new byte[0]);
  }

  @Override
  public String mechanism() {
    return KerberosService.MECHANISM;
  }

  @Override
  public byte[] first() {
    return first;
  }

  /** The client has the last word, but is in only when the server has taken that. */
  @Override
  public byte[] answer(byte[] token) throws LoginRefusedException {
    complete = sasl.isComplete();
    try {
      byte[] next = complete ? null : sasl.evaluateChallenge(token);
      return next == null ? new byte[0] : next;
    } catch (SaslException e) {
      throw new LoginRefusedException("The server is not the one that the ticket is for: " + e);
    }
  }

  @Override
  public boolean isComplete() {
    return complete;
  }
}
